package ha.core.api.status;

import ha.api.Replica;
import ha.api.ResourceStatus.State;
import ha.api.StatusProblem;
import ha.core.api.status.DeviceProblems.FenceDiskUnreadable;
import ha.core.api.status.DeviceProblems.FenceDiskUnwritable;
import ha.core.api.status.DeviceProblems.WatchdogTimeoutTooShort;
import ha.core.api.status.NodeProblems.NodeNeverJoined;
import ha.core.api.status.NodeProblems.NodeOffline;
import ha.core.api.status.NodeProblems.OfflineState;
import ha.core.api.status.ServiceProblems.FailoverNodeUnsuitable;
import ha.core.api.status.ServiceProblems.ResourceDegraded;
import ha.core.api.status.ServiceProblems.ResourceNotPromoted;
import ha.core.api.view.ApiView;
import ha.core.api.view.ForbiddenNodes;
import ha.core.api.view.InstanceStates;
import ha.core.controller.state.DaemonAbsence;
import ha.core.controller.state.WatchdogReport;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.history.OperationOutcome;
import ha.model.ledger.FenceDiskAccess;
import ha.model.ledger.NodeFact;
import ha.model.ledger.OwedPower;
import ha.model.message.ProblemKind;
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
 * Warnings about reduced redundancy, such as a degraded resource or an offline node. The services
 * run, but may not survive the next failure.
 */
public record RedundancyWarnings(ApiView situation, Definitions definitions) {
  private static final Duration NEW_TERM = Duration.ofSeconds(2);
  private static final Duration MAX_BOOT_TIME = Duration.ofMinutes(15);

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
      situation.reports().keySet().forEach(node -> fenceDisk(node).ifPresent(found::add));
      found.addAll(NodeStateUnknown.in(situation));
      found.addAll(DrbdadmFails.in(situation));
      found.addAll(ReplicationLinkStalls.in(situation));
      found.addAll(VolumeHeldOpen.problems(situation, definitions));
      found.addAll(MaintenanceWithoutEnd.problems(situation.record(), definitions, situation.at()));
      found.addAll(VmCheckStalled.in(situation));
      found.addAll(unsuitableNodes());
      found.addAll(DuplicateHostUuid.in(situation));
    }
    return found;
  }

  private Optional<StatusProblem> fenceDisk(NodeName node) {
    if (FenceDiskAccess.UNWRITABLE.isReportedBy(node, situation.record())) {
      return Optional.of(StatusProblem.of(Severity.WARNING, node, new FenceDiskUnwritable(node)));
    }
    return FenceDiskAccess.UNREADABLE.isReportedBy(node, situation.record())
        ? Optional.of(StatusProblem.of(Severity.WARNING, node, new FenceDiskUnreadable(node)))
        : Optional.empty();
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
            warning(
                new ResourceId(r.resource()),
                Optional.of(r.node()),
                new FailoverNodeUnsuitable(new ResourceId(r.resource()), r.node(), r.why())))
        .toList();
  }

  /** A failed start is reported as a problem of its own. */
  private boolean hasFailed(CannotRun report) {
    return situation.record().failures().stream()
        .anyMatch(
            f -> f.node().equals(report.node()) && f.resource().base().equals(report.resource()));
  }

  /** The latest monitor result of each instance that has not been stopped since. */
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

  private static StatusProblem warning(
      ResourceId resource, Optional<NodeName> node, ProblemKind kind) {
    return StatusProblem.of(Severity.WARNING, Optional.of(resource), node, kind);
  }

  private StatusProblem degraded(NodeName node, OperationRecord look) {
    ResourceId base = new ResourceId(look.resource().base());
    String resync =
        Replica.of(
                node.equals(situation.self()) && situation.leader().isEmpty()
                    ? Map.of(node, situation.own().attributes())
                    : situation.record().attributes(),
                base,
                node)
            .flatMap(Replica::resync)
            .map(r -> "; " + r.text())
            .orElse("");
    var kind = new ResourceDegraded(base, node, look.agent().type(), look.exitReason() + resync);
    return warning(base, Optional.of(node), kind).withTimes(look.lastChange(), Optional.empty());
  }

  /** When the leader fails, no member may feed its watchdog until the next term opens. */
  private Optional<StatusProblem> shortWatchdog(NodeName node) {
    Duration needed = definitions.cluster().range().most().plus(NEW_TERM);
    Optional<Duration> reported =
        Optional.ofNullable(situation.record().attributes().get(node))
            .flatMap(attributes -> Optional.ofNullable(attributes.get(WatchdogReport.TIMEOUT)))
            .flatMap(WatchdogReport::read);
    return situation
        .record()
        .node(node)
        .resetWithin()
        .map(resetTime -> reported.orElse(resetTime))
        .filter(timeout -> timeout.compareTo(needed) < 0)
        .map(timeout ->
            StatusProblem.of(
                Severity.WARNING, node, new WatchdogTimeoutTooShort(node, timeout, needed)));
  }

  /** A promotable clone that runs without a promoted instance. */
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
    ResourceId id = new ResourceId(name);
    boolean unknown =
        states.contains(State.UNKNOWN)
            || situation.record().nodes().values().stream()
                .filter(DaemonAbsence::is)
                .anyMatch(absent -> absent.keeps().contains(id) && !absent.keepsSecondary(id));
    return !runs || states.contains(State.PROMOTED) || unknown
        ? Optional.empty()
        : Optional.of(warning(id, Optional.empty(), new ResourceNotPromoted(id, why(name))));
  }

  private static Optional<String> said(ResourceDefinition resource, String option) {
    return AttributeSet.first(resource.options(), option);
  }

  private Optional<String> why(String name) {
    return situation.plan().decisions().stream()
        .filter(d -> d.resource().base().equals(name))
        .flatMap(d -> d.reasons().stream())
        .findFirst()
        .map(reason -> reason.text());
  }

  /** A node in maintenance or on standby is offline on purpose. */
  private Optional<StatusProblem> off(NodeDefinition node) {
    NodeName name = node.name();
    NodeFact fact = situation.record().node(name);
    boolean member = situation.reports().containsKey(name);
    boolean alive = situation.diagnosis().oneWay(name).isPresent();
    boolean witness = node.kind() == NodeDefinition.Kind.WITNESS;
    if (!member
        && Optional.ofNullable(situation.programs().get(name))
            .filter(ApiView.Program::slowWitness)
            .isPresent()) {
      return Optional.of(
          StatusProblem.of(Severity.WARNING, name, new NodeProblems.WitnessSlow(name)));
    }
    // A witness is never fenced, so it stays lost.
    boolean off =
        fact.standing() == Standing.FENCED
            || fact.standing() == Standing.LEFT
            || (witness && fact.standing() == Standing.LOST);
    boolean meant =
        situation.record().maintenance(name).isPresent()
            || situation.record().override("standby/" + name).isPresent();
    if (member || alive || !(fact.isNewcomer() || (node.hasLinks() && off && !meant))) {
      return Optional.empty();
    }
    ProblemKind kind =
        fact.isNewcomer()
            ? new NodeNeverJoined(name)
            : new NodeOffline(
                name, offlineState(name), witness, OwedPower.staysOff(situation.record(), name));
    return Optional.of(
        StatusProblem.of(Severity.WARNING, name, kind)
            .withTimes(Optional.of(fact.since()), Optional.empty()));
  }

  private OfflineState offlineState(NodeName node) {
    if (situation.record().node(node).standing() == Standing.LEFT) {
      return OfflineState.SHUT_DOWN;
    }
    if (situation.record().node(node).standing() == Standing.LOST) {
      return OfflineState.UNREACHABLE;
    }
    if (OwedPower.isOwed(situation.record(), node) || situation.poweringOn().contains(node)) {
      return OfflineState.POWERING_ON;
    }
    if (!situation.isBooting(node)) {
      return OfflineState.FENCED;
    }
    boolean overdue =
        situation.record().node(node).since().plus(MAX_BOOT_TIME).isBefore(situation.at());
    return overdue ? OfflineState.OVERDUE : OfflineState.BOOTING;
  }
}
