package ha.core.controller.leader;

import ha.core.controller.plan.Transition;
import ha.core.controller.plan.Transition.Progress;
import ha.core.controller.state.ControllerView;
import ha.core.controller.state.DaemonAbsence;
import ha.core.controller.state.DeferredAction;
import ha.core.controller.state.InFlight;
import ha.core.controller.state.IncomingMigration;
import ha.core.controller.state.IndexedDefinitions;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AgentTrait;
import ha.model.definition.MigrationVolumes;
import ha.model.definition.ResourceDefinition.Clone;
import ha.model.ledger.ClusterRecord;
import ha.model.message.Fix;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.Standing;
import ha.model.vm.VmOperation.VmMigration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The final safety checks before an operation is dispatched. The plan's orderings should already
 * guarantee these conditions, but this class verifies them independently (safety rules S1, S3, S7).
 */
final class StartPreconditions {
  private final IndexedDefinitions indexed;
  private final ClusterRecord record;
  private final Transition transition;
  private final RemovedResources removed;
  private final SortedMap<NodeName, MemberState> members;

  private final List<VmMigration> awaited;

  /** By node; computed once per step, because only actions of the plan begin meanwhile. */
  private final Map<NodeName, Predicate<ResourceId>> unsettled = new HashMap<>();

  StartPreconditions(
      ControllerView view,
      Transition transition,
      SortedMap<NodeName, MemberState> members,
      List<VmMigration> awaited) {
    this.awaited = awaited;
    this.indexed = view.indexed().orElseThrow();
    this.removed = new RemovedResources(view, members);
    this.record = view.record();
    this.transition = transition;
    this.members = members;
  }

  /** Why the operation must not start yet; empty if it may. */
  Optional<DeferredAction> objection(PlannedAction.Operation action) {
    // A stop or a demotion only waits for another operation, which a cleanup would not end.
    Fix remedy =
        action.operation().equals("stop") || action.operation().equals("demote")
            ? Fix.hactl("status")
            : Fix.hactl("cleanup", action.base().base());
    return why(action)
        .map(why -> new DeferredAction(action, why, remedy))
        .or(() -> failedProbeOnSameNode(action))
        .or(() -> removed.objection(action));
  }

  private Optional<String> why(PlannedAction.Operation action) {
    return switch (action.operation()) {
      case "start" ->
          unplanned(action)
              .or(() -> isCloneInstance(action) ? Optional.empty() : elsewhere(action));
      case "promote" ->
          unplanned(action)
              .or(() -> unseen(action))
              .or(() -> tooMany(action))
              .or(() -> awaitsMonitor(action));
      case "migrate_to" -> unplanned(action);
      case "stop" ->
          stillArriving(action.resource(), action.node())
              .or(() -> awaitsProbe(action))
              .or(() -> awaitsVmStop(action));
      case "demote" -> carriesMigration(action).or(() -> awaitsProbe(action));
      case "monitor" ->
          isStill(action)
              ? Optional.empty()
              : Optional.of("another operation on it is in progress");
      case String ignored -> Optional.empty();
    };
  }

  private Stream<Map.Entry<NodeName, MemberState>> others(PlannedAction.Operation action) {
    return members.entrySet().stream().filter(e -> !e.getKey().equals(action.node()));
  }

  /** The plan is unreliable for resources related to an operation whose outcome it ignores. */
  private Optional<String> unplanned(PlannedAction.Operation action) {
    ResourceId resource = new ResourceId(action.resource().base());
    return members.entrySet().stream()
        .filter(e ->
            unsettled
                .computeIfAbsent(e.getKey(), node -> unsettledBy(node, e.getValue()))
                .test(resource))
        .findFirst()
        .map(e -> "an operation of an earlier plan is still running on " + e.getKey());
  }

  private Predicate<ResourceId> unsettledBy(NodeName node, MemberState member) {
    List<ResourceId> changing =
        Stream.concat(
                member.inFlight().stream()
                    .filter(f -> changesState(f) && !transition.isRunning(node, f.key()))
                    .map(InFlight::resource),
                awaited.stream().filter(m -> m.source().equals(node)).map(VmMigration::resource))
            .toList();
    // The configuration no longer shows the relations of a removed resource.
    return changing.stream().anyMatch(id -> indexed.primitive(id).isEmpty())
        ? _ -> true
        : indexed.related().of(changing)::contains;
  }

  /** A monitor that runs while the resource changes state would return a misleading result. */
  private boolean isStill(PlannedAction.Operation action) {
    MemberState member = members.get(action.node());
    return member == null
        || member.inFlight().stream()
            .filter(f -> f.resource().equals(action.resource()))
            .allMatch(f -> !changesState(f) || transition.isRunning(action.node(), f.key()));
  }

  private static boolean changesState(InFlight operation) {
    return switch (operation.operation()) {
      case "start", "stop", "promote", "demote", "migrate_to", "migrate_from" -> true;
      case String ignored -> false;
    };
  }

  // ---- stop ----------------------------------------------------------------------------------

  /** A stop on the target proves nothing while a live migration can still bring the resource. */
  private Optional<String> stillArriving(ResourceId resource, NodeName node) {
    return Optional.ofNullable(members.get(node))
        .flatMap(target -> target.arrivals().of(resource))
        .filter(this::maySend)
        .map(arrival -> "a live migration from " + arrival.source() + " may still be running");
  }

  /**
   * After a daemon restart, the plan treats unprobed resources as stopped. Without this check, it
   * would stop a VM whose volume has not been probed yet (safety rule S16), or a volume whose VM
   * has not been probed yet (S7).
   */
  private Optional<String> awaitsProbe(PlannedAction.Operation action) {
    Set<ResourceId> related = indexed.related().of(List.of(action.resource()));
    if (related.stream()
        .flatMap(id -> indexed.primitive(id).stream())
        .noneMatch(resource -> resource.agent().has(AgentTrait.VIRTUAL_MACHINE))) {
      return Optional.empty();
    }
    return related.stream()
        .sorted()
        .filter(id -> isBeingProbed(id, action.node()))
        .findFirst()
        .map(id -> id + " has not been probed on " + action.node() + " yet");
  }

  /** Ignores a probe that waits for other actions, because the stop may be one of them. */
  private boolean isBeingProbed(ResourceId resource, NodeName node) {
    for (int i : transition.prepared().operationsOn(resource)) {
      if (transition.isReady(i)
          && transition.action(i) instanceof PlannedAction.Operation o
          && o.key().probes()
          && o.node().equals(node)) {
        return true;
      }
    }
    return Optional.ofNullable(members.get(node)).stream()
        .flatMap(member -> member.inFlight().stream())
        .anyMatch(f -> f.key().probes() && f.resource().base().equals(resource.value()));
  }

  /** A volume whose probe failed is stopped without the demotion that would wait for its VM. */
  private Optional<String> awaitsVmStop(PlannedAction.Operation action) {
    for (ResourceId vm : indexed.vmOf(action.resource()).stream().toList()) {
      for (int i : transition.prepared().operationsOn(vm)) {
        if (transition.action(i) instanceof PlannedAction.Operation o
            && o.operation().equals("stop")
            && o.node().equals(action.node())
            && (transition.isReady(i) || transition.progress(i) == Progress.RUNNING)) {
          return Optional.of(vm + " has not stopped yet");
        }
      }
    }
    return Optional.empty();
  }

  private boolean maySend(IncomingMigration arrival) {
    MemberState source = members.get(arrival.source());
    return source == null
        ? record.node(arrival.source()).standing() == Standing.LOST
        : source.isSending(arrival.resource());
  }

  /** A plan that no longer wants a migration does not wait for it, but the VM needs its disk. */
  private Optional<String> carriesMigration(PlannedAction.Operation action) {
    return indexed
        .vmOf(action.resource())
        .filter(vm ->
            members.values().stream().anyMatch(member -> member.isSending(vm))
                || stillArriving(vm, action.node()).isPresent())
        .map(vm -> "the live migration of " + vm + " is still running");
  }

  // ---- start ---------------------------------------------------------------------------------

  /**
   * A resource that runs on a node whose daemon is down is unmanaged. If its probe fails on another
   * node, it cannot be stopped there, and the plan mistakes it for a dependency that is running.
   */
  private Optional<DeferredAction> failedProbeOnSameNode(PlannedAction.Operation action) {
    MemberState member = members.get(action.node());
    if (member == null || !action.operation().equals("start")) {
      return Optional.empty();
    }
    return record.nodes().values().stream()
        .filter(DaemonAbsence::is)
        .flatMap(absent -> absent.keeps().stream())
        .filter(kept -> indexed.topLevel(kept).filter(top -> !(top instanceof Clone)).isPresent())
        .filter(
            kept -> member.history().states(kept).stream().anyMatch(s -> s.failure().isPresent()))
        .findFirst()
        .map(kept ->
            new DeferredAction(
                action,
                "the state of %s on %s is unknown".formatted(kept, action.node()),
                Fix.hactl("cleanup", kept)));
  }

  private boolean isCloneInstance(PlannedAction.Operation action) {
    return transition.prepared().isOfCopies(action.resource());
  }

  private Optional<String> elsewhere(PlannedAction.Operation action) {
    return others(action)
        .filter(e -> !isClear(action, e.getValue()))
        .findFirst()
        .map(e -> "it may still run on " + e.getKey());
  }

  private static boolean isClear(PlannedAction.Operation action, MemberState other) {
    boolean active = other.history().active().contains(action.resource());
    boolean inFlight =
        other.inFlight().stream()
            .anyMatch(f ->
                f.resource().equals(action.resource())
                    && f.interval().isZero()
                    && !f.operation().equals("monitor"));
    return !active && !inFlight;
  }

  // ---- promote -------------------------------------------------------------------------------

  /** Waits for probes that may find another instance promoted. */
  private Optional<String> unseen(PlannedAction.Operation action) {
    for (int i : transition.prepared().operationsOn(action.base())) {
      boolean probe =
          transition.action(i) instanceof PlannedAction.Operation o
              && o.key().probes()
              && o.base().base().equals(action.base().base())
              && !o.node().equals(action.node());
      if (probe && transition.progress(i) != Progress.DONE) {
        return Optional.of("another instance has not been probed yet");
      }
    }
    return Optional.empty();
  }

  /**
   * A plan can cancel the monitor of the unpromoted role only after that monitor's first result.
   */
  private Optional<String> awaitsMonitor(PlannedAction.Operation action) {
    return Optional.ofNullable(members.get(action.node())).stream()
        .flatMap(member -> member.inFlight().stream())
        .filter(f -> f.key().recurs() && f.resource().equals(action.resource()))
        .filter(f -> !transition.isRunning(action.node(), f.key()))
        .findFirst()
        .map(_ -> "a monitor of an earlier plan is still running on " + action.node());
  }

  private Optional<String> tooMany(PlannedAction.Operation action) {
    List<String> promoted =
        others(action)
            .filter(e -> isPromoted(action, e.getValue()))
            .map(e -> e.getKey().value())
            .toList();
    int forMigration = action.environment().containsKey(MigrationVolumes.BESIDE_SOURCE) ? 1 : 0;
    return promoted.size() < indexed.promotedMax(action.base().base()) + forMigration
        ? Optional.empty()
        : Optional.of("it may still be promoted on " + String.join(", ", promoted));
  }

  private static boolean isPromoted(PlannedAction.Operation action, MemberState other) {
    return other.history().isPromoted(action.resource())
        || other.inFlight().stream()
            .anyMatch(
                f -> f.operation().equals("promote") && f.resource().equals(action.resource()));
  }
}
