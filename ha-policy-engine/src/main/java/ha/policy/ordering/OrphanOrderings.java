package ha.policy.ordering;

import ha.model.ResourceId;
import ha.model.plan.Reason;
import ha.policy.actions.Action;
import ha.policy.actions.ActionGraph;
import ha.policy.actions.Ordering;
import ha.policy.actions.Ordering.Flag;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Phase: removed resources stop in the order of their former configuration (safety rule S7). The
 * order is copied from that configuration's action graph, so it covers every kind of constraint.
 */
public final class OrphanOrderings {
  private static final Set<String> DOWN =
      Set.of("stop", "stopped", "stopped-told", "demote", "demoted", "demoted-told");

  /** Two operations of the former graph, at least one of them of a removed resource. */
  private record FormerWait(Action first, Action then, boolean mandatory) {}

  private final ActionGraph graph;
  private final ActionGraph former;
  private final ImplicitDependencies implicit;
  private final Map<ResourceId, List<Resource>> instances;
  private final Set<FormerWait> waits = new LinkedHashSet<>();

  /**
   * @param former the actions and orderings of a former configuration, for the same snapshot
   */
  public OrphanOrderings(ActionGraph graph, ActionGraph former) {
    this.graph = graph;
    this.former = former;
    instances = graph.facts.primitives.stream().collect(Collectors.groupingBy(Resource::base));
    implicit = new ImplicitDependencies(former);
    implicit.order();
    for (Action action : former.actions()) {
      if (DOWN.contains(action.operation) && isRemoved(action)) {
        for (boolean mandatory : List.of(true, false)) {
          neighbors(action, true, mandatory)
              .forEach(then -> waits.add(new FormerWait(action, then, mandatory)));
          neighbors(action, false, mandatory)
              .forEach(first -> waits.add(new FormerWait(first, action, mandatory)));
        }
      }
    }
  }

  /** The search ends at the stop of a removed resource, which has its own search. */
  private List<Action> neighbors(Action from, boolean later, boolean onlyMandatory) {
    Set<Action> seen = new LinkedHashSet<>();
    Deque<Action> open = new ArrayDeque<>(List.of(from));
    while (!open.isEmpty()) {
      Action action = open.remove();
      for (Ordering ordering : later ? action.outgoing : action.incoming) {
        Action next = later ? ordering.then : ordering.first;
        boolean follows =
            DOWN.contains(next.operation) && !(onlyMandatory && ordering.has(Flag.GIVES_WAY));
        if (follows && seen.add(next) && !(next.operation.equals("stop") && isRemoved(next))) {
          open.add(next);
        }
      }
    }
    return seen.stream()
        .filter(a -> a.kind == Action.Kind.OPERATION && a.resource != from.resource)
        .toList();
  }

  private boolean isRemoved(Action old) {
    return subject(old)
        .flatMap(r -> r.removedFrom)
        .filter(former.facts.definitions::equals)
        .isPresent();
  }

  /** The instance of the current graph that an operation of the former graph acts on. */
  private Optional<Resource> subject(Action old) {
    if (old.resource == null || old.node == null) {
      return Optional.empty();
    }
    Resource was = old.resource;
    Node node = graph.facts.node(old.node.name);
    return instances.getOrDefault(was.base(), List.of()).stream()
        .filter(r -> r.active.contains(node) || r.dangling.contains(node))
        .filter(r -> !r.unique || !was.unique || r.id.equals(was.id))
        .findFirst();
  }

  private Optional<Action> current(Action old) {
    return Optional.ofNullable(old.node)
        .flatMap(node ->
            subject(old).map(r -> graph.action(r, old.operation, graph.facts.node(node.name))));
  }

  /** Restarts the remaining resources that still use a removed one, whose stop would fail. */
  public void restartUsers() {
    for (FormerWait wait : waits) {
      Resource user = subject(wait.first).orElse(null);
      Resource used = subject(wait.then).orElse(null);
      if (wait.mandatory
          && wait.first.node == wait.then.node
          && user != null
          && used != null
          && stillUses(user, used)) {
        graph.restart(
            user,
            Reason.of(
                "order",
                user.base()
                    + " uses "
                    + used.base()
                    + ", which was removed from the configuration"));
      }
    }
  }

  private boolean stillUses(Resource user, Resource used) {
    return !user.orphan
        && used.orphan
        && used.managed
        && implicit.users(used.base()).contains(user.base());
  }

  /** Adds the orderings. They are dropped if they contradict the current configuration. */
  public void apply() {
    for (FormerWait wait : waits) {
      current(wait.first)
          .ifPresent(
              first -> current(wait.then).ifPresent(then -> order(first, then, wait.mandatory)));
    }
    List<Resource> removed =
        graph.facts.primitives.stream()
            .filter(r -> r.removedFrom.filter(former.facts.definitions::equals).isPresent())
            .toList();
    removed.stream().filter(r -> r.managed).forEach(this::holdUsers);
    awaitProbes(removed);
  }

  /** A user that started before the removed resource has stopped would be restarted endlessly. */
  private void holdUsers(Resource used) {
    for (ResourceId user : implicit.users(used.base())) {
      for (Action start : graph.actions(instances.getOrDefault(user, List.of()), "start")) {
        graph.actions(used, "stop").stream()
            .filter(stop -> stop.node == start.node)
            .forEach(stop -> graph.order(stop, start, Flag.GIVES_WAY, Flag.NEEDS_FIRST_DONE));
      }
    }
  }

  private void order(Action first, Action then, boolean mandatory) {
    List<Flag> flags = new ArrayList<>(List.of(Flag.GIVES_WAY));
    Resource before = first.resource;
    if (mandatory && !ConstraintOrderings.leftAlone(first)) {
      flags.add(Flag.NEEDS_FIRST_DONE);
      if (before != null && before.orphan && before.blocked) {
        flags.add(Flag.FIRST_TOO); // Nothing else requires the stop of a blocked resource.
      }
    }
    graph.order(first, then, flags.toArray(Flag[]::new));
  }

  /** After a daemon restart, a probe may still find a resource that has to stop first. */
  private void awaitProbes(List<Resource> removed) {
    Action probed = graph.make(Action.Kind.MILESTONE, null, "probed", Duration.ZERO, null);
    probed.always = true;
    for (Resource r : graph.facts.primitives) {
      if (former.facts.named(r.base().value()).filter(old -> !old.orphan).isPresent()) {
        graph.order(graph.probes(r), List.of(probed), Flag.GIVES_WAY);
      }
    }
    graph.order(List.of(probed), graph.actions(removed, "demote"), Flag.GIVES_WAY);
    graph.order(List.of(probed), graph.actions(removed, "stop"), Flag.GIVES_WAY);
  }

  /** All primitives. During a removal, those that stop come first, in the order of their stops. */
  public static List<Resource> inStopOrder(ActionGraph graph) {
    List<Resource> all = graph.facts.primitives;
    if (all.stream().allMatch(r -> r.removedFrom.isEmpty())) {
      return all;
    }
    int[] waiting = new int[graph.facts.all.size()];
    for (Resource r : all) {
      waiting[r.index] =
          graph.actions(r, "stop").stream()
              .filter(Action::planned)
              .mapToInt(stop -> ActionReachability.after(stop).size())
              .max()
              .orElse(0);
    }
    return all.stream().sorted(Comparator.comparingInt(r -> -waiting[r.index])).toList();
  }
}
