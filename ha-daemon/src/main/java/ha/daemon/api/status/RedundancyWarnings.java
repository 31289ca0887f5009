package ha.daemon.api.status;
import ha.daemon.api.view.InstanceStates;
import ha.daemon.api.view.ForbiddenNodes;
import ha.daemon.api.view.ApiView;

import ha.api.ResourceStatus.State;
import ha.api.StatusProblem;
import ha.model.Durations;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.history.OperationOutcome;
import ha.model.ledger.NodeFact;
import ha.model.ledger.OwedPower;
import ha.model.plan.Decision;
import ha.model.plan.Problem.Severity;
import ha.model.snapshot.CannotRun;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.Standing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What still works and would not survive the next blow: a resource whose agent finds it degraded,
 * and a node that is off.
 */
public record RedundancyWarnings(ApiView situation, Definitions definitions) {
  private static final Duration NEW_TERM = Duration.ofSeconds(2);

  public List<StatusProblem> problems() {
    List<StatusProblem> found = new ArrayList<>();
    situation
        .reports()
        .forEach((node, report) ->
            newestLooks(report.history()).values().stream()
                .filter(OperationOutcome::isDegraded)
                .forEach(look -> found.add(degraded(node, look))));
    if (situation.leading().isPresent()) {
      definitions.nodes().values().stream().flatMap(n -> off(n).stream()).forEach(found::add);
      situation.reports().keySet().forEach(node -> shortWatchdog(node).ifPresent(found::add));
      definitions.resources().values().stream()
          .flatMap(r -> unpromoted(r).stream())
          .forEach(found::add);
      found.addAll(unsuitableNodes());
    }
    return found;
  }

  /** Running resources that could not fail over to a node where they are allowed to run. */
  private List<StatusProblem> unsuitableNodes() {
    List<CannotRun> reports = new ArrayList<>();
    situation
        .record()
        .attributes()
        .forEach((node, attributes) -> {
          if (situation.reports().containsKey(node)) {
            reports.addAll(CannotRun.in(node, attributes));
          }
        });
    if (reports.isEmpty()) {
      return List.of();
    }
    Map<String, Set<NodeName>> active = new TreeMap<>();
    for (Decision decision : situation.plan().decisions()) {
      decision
          .activeOn()
          .forEach(node ->
              active.computeIfAbsent(decision.base().value(), _ -> new TreeSet<>()).add(node));
    }
    ForbiddenNodes forbidden = new ForbiddenNodes(definitions, situation.plan());
    return reports.stream()
        .filter(r -> active.containsKey(r.resource()))
        .filter(r -> !active.getOrDefault(r.resource(), Set.of()).contains(r.node()))
        .filter(r -> !forbidden.contain(new ResourceId(r.resource()), r.node()) && !hasFailed(r))
        .map(r ->
            new StatusProblem(
                Severity.WARNING,
                Optional.of(new ResourceId(r.resource())),
                Optional.of(r.node()),
                r.text(),
                Optional.empty(),
                "other nodes are preferred; " + r.node() + " checks again every 30 s",
                Optional.empty(),
                "fix this on %s, or add avoids: {%s: never} to the resource"
                    .formatted(r.node(), r.node())))
        .toList();
  }

  /** A failed start is reported as a problem of its own. */
  private boolean hasFailed(CannotRun report) {
    return situation.record().failures().stream()
        .anyMatch(
            f -> f.node().equals(report.node()) && f.resource().base().equals(report.resource()));
  }

  /** Of each instance the newest answer to whether it runs; what was stopped since says nothing. */
  private static SortedMap<ResourceId, OperationRecord> newestLooks(List<OperationRecord> history) {
    SortedMap<ResourceId, OperationRecord> looks = new TreeMap<>();
    for (OperationRecord record : history) {
      switch (record.operation()) {
        case "monitor" -> looks.put(record.resource(), record);
        case "stop", "start", "migrate_to" -> looks.remove(record.resource());
        case String ignored -> {}
      }
    }
    return looks;
  }

  private static StatusProblem degraded(NodeName node, OperationRecord look) {
    String base = look.resource().base();
    boolean replica = look.agent().type().equals("drbd");
    return new StatusProblem(
        Severity.WARNING,
        Optional.of(new ResourceId(base)),
        Optional.of(node),
        // Told once, when it began: the agent may have other reasons by now.
        base + " on " + node + " is degraded; at first: " + look.exitReason(),
        look.lastChange(),
        "it goes on as it is",
        Optional.empty(),
        replica ? "hactl drbd status" : "mend what it says");
  }

  private static StatusProblem awaited(NodeName name, NodeFact fact) {
    return new StatusProblem(
        Severity.WARNING,
        Optional.empty(),
        Optional.of(name),
        name + " is not there yet: it was added to the definitions, and has never taken part",
        Optional.of(fact.since()),
        "it takes part once its daemon runs",
        Optional.empty(),
        "hactl init, which shows the hactl join to type on "
            + name
            + "; or take it out of the definitions");
  }

  /** When the leader fails, no member may feed its watchdog until the next term opens. */
  private Optional<StatusProblem> shortWatchdog(NodeName node) {
    Duration needed = definitions.cluster().range().most().plus(NEW_TERM);
    return situation
        .record()
        .node(node)
        .resetWithin()
        .filter(timeout -> timeout.compareTo(needed) < 0)
        .map(timeout ->
            new StatusProblem(
                Severity.WARNING,
                Optional.empty(),
                Optional.of(node),
                "watchdog-timeout %s of %s is too short for the failure detection timeout"
                    .formatted(Durations.text(timeout), node),
                Optional.empty(),
                "a failure of the leader may reset this node too",
                Optional.empty(),
                "set watchdog-timeout to at least %s in had.yaml on %s, then restart had there"
                    .formatted(Durations.text(needed), node)));
  }

  /** Copies run, and none of them does what they are there for. */
  private Optional<StatusProblem> unpromoted(ResourceDefinition resource) {
    boolean promotable =
        resource instanceof ResourceDefinition.Clone
            && said(resource, OptionNames.Resource.PROMOTABLE).equals(Optional.of("true"))
            && !said(resource, OptionNames.Resource.PROMOTED_MAX).equals(Optional.of("0"))
            && said(resource, OptionNames.Resource.TARGET_ROLE)
                .filter(role -> !role.equalsIgnoreCase("promoted"))
                .filter(role -> !role.equalsIgnoreCase("started"))
                .isEmpty();
    if (!promotable || !situation.isSettled()) {
      return Optional.empty();
    }
    String name = resource.primitives().getFirst().id().value();
    List<State> states =
        situation.reports().values().stream().map(r -> InstanceStates.of(r, name)).toList();
    boolean runs = states.contains(State.STARTED) || states.contains(State.UNPROMOTED);
    return !runs || states.contains(State.PROMOTED) || states.contains(State.UNKNOWN)
        ? Optional.empty()
        : Optional.of(
            new StatusProblem(
                Severity.WARNING,
                Optional.of(new ResourceId(name)),
                Optional.empty(),
                name + " runs, but is promoted nowhere" + why(name),
                Optional.empty(),
                "it is promoted as soon as one of its copies may be",
                Optional.empty(),
                "hactl explain " + name));
  }

  private static Optional<String> said(ResourceDefinition resource, String option) {
    return AttributeSet.first(resource.options(), option);
  }

  private String why(String name) {
    return situation.plan().decisions().stream()
        .filter(d -> d.resource().base().equals(name))
        .flatMap(d -> d.reasons().stream())
        .findFirst()
        .map(reason -> ": " + reason.text())
        .orElse("");
  }

  /** Who is away for maintenance, or on standby, is so by somebody's wish. */
  private Optional<StatusProblem> off(NodeDefinition node) {
    NodeName name = node.name();
    NodeFact fact = situation.record().node(name);
    boolean member = situation.reports().containsKey(name);
    boolean lives = situation.diagnosis().oneWay(name).isPresent();
    boolean off = fact.standing() == Standing.FENCED || fact.standing() == Standing.LEFT;
    boolean meant =
        situation.record().override("maintenance/" + name).isPresent()
            || situation.record().override("standby/" + name).isPresent();
    if (fact.isNewcomer() && !member && !lives) {
      return Optional.of(awaited(name, fact));
    }
    return node.hasLinks() && off && !member && !meant && !lives
        ? Optional.of(
            new StatusProblem(
                Severity.WARNING,
                Optional.empty(),
                Optional.of(name),
                name
                    + (fact.standing() == Standing.LEFT ? " has left" : " is off")
                    + (node.kind() == NodeDefinition.Kind.WITNESS
                        ? ": with another node the majority would be lost"
                        : ": nothing can run there if another node fails")
                    + OwedPower.staysOff(situation.record(), name)
                        .map(why -> "; it was not switched on again: " + why)
                        .orElse(""),
                Optional.of(fact.since()),
                OwedPower.isOwed(situation.record(), name)
                    ? "it is being switched on again"
                    : "it takes part again once its daemon runs",
                Optional.empty(),
                "if it does not come back by itself: switch it on, or start had there"))
        : Optional.empty();
  }
}
