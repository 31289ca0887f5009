package ha.policy.whatif;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Constraint;
import ha.model.definition.Definitions;
import ha.model.snapshot.NodeState;
import ha.model.snapshot.NodeState.FailureCount;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.PromotionScore;
import ha.model.snapshot.Snapshot;
import ha.model.snapshot.Standing;
import ha.model.snapshot.TicketState;
import ha.policy.facts.HistoryReader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Applies injections to a snapshot in order. */
public final class WhatIf {
  private final Definitions definitions;
  private final Instant now;
  private final SortedMap<NodeName, NodeState> nodes;
  private final SortedMap<String, TicketState> tickets;
  private final List<UnknownName> unknown = new ArrayList<>();
  private boolean quorate;

  private WhatIf(Definitions definitions, Snapshot snapshot, Instant now) {
    this.definitions = definitions;
    this.now = now;
    this.nodes = new TreeMap<>(snapshot.nodes());
    this.tickets = new TreeMap<>(snapshot.tickets());
    this.quorate = snapshot.quorate();
  }

  /**
   * The result of the injections.
   *
   * @param snapshot includes every injection whose names are known
   * @param unknown the names that could not be resolved
   */
  public record Outcome(Snapshot snapshot, List<UnknownName> unknown) {
    public Outcome {
      unknown = List.copyOf(unknown);
    }
  }

  public static Outcome apply(
      Definitions definitions, Snapshot snapshot, Instant now, List<Injection> injections) {
    WhatIf whatIf = new WhatIf(definitions, snapshot, now);
    injections.forEach(whatIf::inject);
    return new Outcome(
        new Snapshot(
            whatIf.quorate,
            whatIf.nodes,
            whatIf.tickets,
            snapshot.formerConfigurations(),
            snapshot.operations()),
        whatIf.unknown);
  }

  /** A snapshot with all nodes online, no active resources and all tickets granted. */
  public static Snapshot allUp(Definitions definitions) {
    SortedMap<NodeName, NodeState> nodes = new TreeMap<>();
    definitions.nodes().keySet().forEach(name -> nodes.put(name, fresh(name, Standing.MEMBER)));
    SortedMap<String, TicketState> tickets = new TreeMap<>();
    for (String name : tickets(definitions)) {
      tickets.put(name, new TicketState(name, true, false, Optional.empty(), new TreeMap<>()));
    }
    return new Snapshot(true, nodes, tickets);
  }

  /** The tickets that resources need, by name. */
  public static SortedSet<String> tickets(Definitions definitions) {
    SortedSet<String> names = new TreeSet<>();
    for (Constraint constraint : definitions.constraints()) {
      if (constraint instanceof Constraint.Ticket ticket) {
        names.add(ticket.ticket());
      }
    }
    return names;
  }

  static NodeState fresh(NodeName name, Standing standing) {
    return new NodeState(name, standing, new TreeMap<>(), List.of(), List.of(), false);
  }

  private void inject(Injection injection) {
    switch (injection) {
      case Injection.NodeDown(NodeName node) ->
          change(node, state -> with(state, Standing.LOST, state.attributes()));
      case Injection.NodeUp(NodeName node) -> change(node, WhatIf::up);
      case Injection.Standby(NodeName node) ->
          inject(new Injection.Attribute(node, "standby", "on"));
      case Injection.Quorum(boolean held) -> quorate = held;
      case Injection.Ticket ticket -> ticket(ticket);
      case Injection.Attribute(NodeName node, String name, String value) ->
          change(node, state -> with(state, attributes -> attributes.put(name, value)));
      case Injection.Suitable suitable -> suitable(suitable);
      case Injection.RunsHere(ResourceId resource, NodeName node) -> move(resource, node);
      case Injection.Result result -> result(result);
    }
  }

  private void change(NodeName name, UnaryOperator<NodeState> how) {
    if (nodes.containsKey(name) || definitions.nodes().containsKey(name)) {
      nodes.put(name, how.apply(nodes.getOrDefault(name, fresh(name, Standing.UNSEEN))));
      return;
    }
    SortedSet<NodeName> known = new TreeSet<>(definitions.nodes().keySet());
    known.addAll(nodes.keySet());
    unknown.add(
        new UnknownName("node", name.value(), known.stream().map(NodeName::value).toList()));
  }

  private static NodeState with(
      NodeState state, Standing standing, SortedMap<String, String> attributes) {
    return new NodeState(
        state.name(), standing, attributes, state.history(), state.failures(), state.fenceWanted());
  }

  /** An online node is unchanged. Any other node has just booted and keeps its overrides. */
  private static NodeState up(NodeState state) {
    return switch (state.standing()) {
      case MEMBER, LEAVING -> with(state, Standing.MEMBER, state.attributes());
      case JOINING, LEFT, LOST, FENCED, UNSEEN -> {
        // A Pacemaker node loses its transient attributes, including overrides.
        boolean forgets = HistoryReader.isPacemakers(state.attributes());
        SortedMap<String, String> kept = forgets ? new TreeMap<>() : state.attributes();
        yield new NodeState(state.name(), Standing.MEMBER, kept, List.of(), List.of(), false);
      }
    };
  }

  /** Returns a copy with modified attributes. */
  static NodeState with(NodeState state, Consumer<SortedMap<String, String>> how) {
    SortedMap<String, String> attributes = new TreeMap<>(state.attributes());
    how.accept(attributes);
    return with(state, state.standing(), attributes);
  }

  /** Returns a copy with another history and other failures. */
  static NodeState with(
      NodeState state, List<OperationRecord> history, List<FailureCount> failures) {
    return new NodeState(
        state.name(), state.standing(), state.attributes(), history, failures, state.fenceWanted());
  }

  /** Swaps the resource's history between its current node and the target. */
  private void move(ResourceId resource, NodeName to) {
    NodeState here = nodes.get(to);
    if (here == null || runs(here, resource)) {
      return;
    }
    nodes.values().stream()
        .filter(state -> runs(state, resource))
        .findFirst()
        .ifPresent(there -> {
          nodes.put(to, knowing(here, resource, there));
          nodes.put(there.name(), knowing(there, resource, here));
        });
  }

  private static boolean runs(NodeState state, ResourceId resource) {
    return state.history().stream()
        .filter(op -> op.operation().equals("start"))
        .anyMatch(op -> op.resource().base().equals(resource.base()));
  }

  private static NodeState knowing(NodeState state, ResourceId resource, NodeState other) {
    List<OperationRecord> history = new ArrayList<>(state.history());
    history.removeIf(op -> op.resource().base().equals(resource.base()));
    other.history().stream()
        .filter(op -> op.resource().base().equals(resource.base()))
        .forEach(history::add);
    return with(state, history, state.failures());
  }

  private void suitable(Injection.Suitable injection) {
    String name = injection.resource().base();
    List<String> known = definitions.primitives().stream().map(p -> p.id().value()).toList();
    if (!known.contains(name)) {
      unknown.add(new UnknownName("resource", name, known));
      return;
    }
    Consumer<SortedMap<String, String>> rated =
        attributes -> {
          PromotionScore.PREFIXES.forEach(prefix -> attributes.remove(prefix + name));
          attributes.put(
              PromotionScore.attribute(injection.resource()), injection.score().toString());
        };
    change(injection.node(), state -> with(state, rated));
  }

  private void ticket(Injection.Ticket injection) {
    SortedSet<String> known = tickets(definitions);
    known.addAll(tickets.keySet());
    String name = injection.ticket();
    if (!known.contains(name)) {
      unknown.add(new UnknownName("ticket", name, List.copyOf(known)));
      return;
    }
    Optional<TicketState> before = Optional.ofNullable(tickets.get(name));
    boolean granted = injection.state() != Injection.Ticket.State.REVOKED;
    boolean standby = injection.state() == Injection.Ticket.State.STANDBY;
    if (before.filter(t -> t.granted() == granted && t.standby() == standby).isPresent()) {
      return;
    }
    tickets.put(
        name,
        new TicketState(
            name,
            granted,
            standby,
            granted ? Optional.of(now) : before.flatMap(TicketState::lastGranted),
            before.map(TicketState::attributes).orElseGet(TreeMap::new)));
  }

  private void result(Injection.Result result) {
    Optional<InjectedResult> imagined = InjectedResult.of(definitions, result, unknown);
    imagined.ifPresent(made -> change(result.node(), state -> made.addedTo(state, now)));
  }
}
