package ha.core.evacuation;

import ha.api.Order;
import ha.api.PlanSummary;
import ha.api.Refusal;
import ha.core.api.status.EvacuationStatus;
import ha.core.api.status.EvacuationStatus.EvacuationBlocked;
import ha.core.api.status.EvacuationStatus.EvacuationHold;
import ha.core.api.status.EvacuationStatus.EvacuationNoTarget;
import ha.core.api.status.EvacuationStatus.EvacuationPending;
import ha.core.api.status.VmUnreachable;
import ha.core.api.view.ApiView;
import ha.core.api.view.PlanSummaries;
import ha.core.controller.plan.Decider;
import ha.core.controller.plan.EvacuationGuard;
import ha.core.controller.state.FenceShutdowns;
import ha.core.controller.state.IndexedDefinitions;
import ha.core.controller.state.Priorities;
import ha.model.Durations;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.definition.AgentTrait;
import ha.model.definition.Definitions;
import ha.model.definition.HangingDiskTimeout;
import ha.model.definition.UplinkSettings;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.ClusterUplinks;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride.Move;
import ha.model.message.Described;
import ha.model.message.Fix;
import ha.model.outage.Outage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One check of the {@link Evacuator}. It starts at most one migration. */
final class EvacuationRound {
  private final ApiView view;
  private final Definitions definitions;
  private final HealthComparison health;
  private final HealthTimers timers;
  private final EvacuationHistory history;
  private final ClusterUplinks uplinks;
  private final UplinkSettings uplinkSettings;
  private final Decider decider;
  private final Evacuator.Preview preview;
  private final List<MigrationCheck> vms;
  private final List<LedgerEntry> entries = new ArrayList<>();
  private final List<EvacuationPending> pending = new ArrayList<>();
  private final List<EvacuationNoTarget> stranded = new ArrayList<>();
  private final List<EvacuationBlocked> blocked = new ArrayList<>();
  private final List<EvacuationHold> holds = new ArrayList<>();
  private final List<VmUnreachable> unreachable = new ArrayList<>();

  EvacuationRound(
      ApiView view,
      HealthComparison health,
      HealthTimers timers,
      Decider decider,
      Evacuator.Preview preview) {
    this.view = view;
    this.definitions = view.definitions().orElseThrow();
    this.health = health;
    this.timers = timers;
    this.history = new EvacuationHistory(view.record(), health.settings());
    this.uplinks = ClusterUplinks.of(view.record());
    this.uplinkSettings = UplinkSettings.of(definitions);
    this.decider = decider;
    this.preview = preview;
    Priorities priorities = new IndexedDefinitions(definitions).priorities();
    this.vms =
        definitions.primitives().stream()
            .filter(resource -> resource.agent().has(AgentTrait.VIRTUAL_MACHINE))
            .sorted(Comparator.comparingLong(vm -> -priorities.of(vm.id())))
            .map(vm -> new MigrationCheck(view, definitions, decider, vm))
            .toList();
  }

  List<LedgerEntry> entries() {
    return entries;
  }

  /**
   * While the cluster is busy, the findings in {@code previous} cannot be checked, and are kept.
   */
  EvacuationStatus run(EvacuationStatus previous) {
    health.nodes().keySet().forEach(this::recordChange);
    for (OverrideFact fact : view.record().overrides()) {
      if (fact.override() instanceof Move move && move.evacuates() && !isInMaintenance(move)) {
        review(move, previous);
      }
    }
    // An unreachable VM is more urgent than one whose hardware may fail.
    for (MigrationCheck vm : vms) {
      uplinks
          .nodes()
          .forEach((node, report) -> {
            List<String> lost = report.lost(vm.vm().id());
            if (!lost.isEmpty() && vm.runsOn(node)) {
              unreachable.add(
                  new VmUnreachable(
                      vm.vm().id(), node, lost, followNetwork(vm, node, lost, previous)));
            }
          });
    }
    HangingDisks disks = new HangingDisks(view, definitions);
    HangingDiskTimeout.of(definitions)
        .ifPresent(
            timeout -> disks.nodes().forEach(node -> leaveHangingDisk(disks, node, timeout)));
    for (NodeName node : health.nodes().keySet()) {
      if (health.settings().evacuation()
          && !health.faults(node).isEmpty()
          && vms.stream().anyMatch(vm -> vm.runsOn(node))) {
        evacuate(node, previous);
      }
    }
    return new EvacuationStatus(pending, stranded, blocked, holds, unreachable);
  }

  private boolean isIdle() {
    return view.isSettled() && entries.isEmpty();
  }

  private boolean isInMaintenance(Move move) {
    return Stream.concat(move.from().stream(), move.to().stream())
        .anyMatch(node -> view.isHandsOff(node, definitions));
  }

  private void recordChange(NodeName node) {
    boolean degraded = history.degradedSince(node).isPresent();
    if (degraded ? timers.staysHealthy(node) : timers.staysFaulty(node)) {
      Described event =
          degraded
              ? new EvacuationHistory.HardwareRecovered(node)
              : new EvacuationHistory.HardwareDegraded(node, health.faultLabels(node));
      entries.add(LedgerEntry.Noted.of(view.at(), event, Optional.empty(), Optional.of(node)));
    }
  }

  /** Removes the override of an earlier evacuation if it has no purpose anymore. */
  private void review(Move move, EvacuationStatus previous) {
    NodeName source = move.from().orElseThrow();
    Optional<String> obsolete = whyObsolete(move);
    if (obsolete.isPresent()) {
      entries.add(lift(move, obsolete.get()));
    } else if (!isIdle()) {
      previous.holds().stream()
          .filter(hold -> hold.vm().equals(move.resource()))
          .forEach(holds::add);
    } else if (isRepaired(move.resource(), source) || !definitions.nodes().containsKey(source)) {
      LedgerEntry lift = lift(move, "the evacuation of " + source + " is over");
      if (PlanSummaries.planAfter(List.of(lift), definitions, view, decider).actions().isEmpty()) {
        entries.add(lift);
      } else {
        holds.add(new EvacuationHold(move.resource(), move.to().orElseThrow(), move.key()));
      }
    }
  }

  private boolean isRepaired(ResourceId vm, NodeName node) {
    return !HangingDisks.areReportedIn(view.record())
        && uplinks.on(node).lost(vm).isEmpty()
        && (!health.settings().evacuation() || timers.staysHealthy(node));
  }

  private Optional<String> whyObsolete(Move move) {
    NodeName target = move.to().orElseThrow();
    MigrationCheck vm =
        vms.stream()
            .filter(check -> check.vm().id().equals(move.resource()))
            .findFirst()
            .orElse(null);
    if (vm == null) {
      return Optional.of("the VM is no longer in the configuration");
    }
    if (failure(move).isPresent()) {
      return Optional.of("the live migration failed");
    }
    // After a failover, the override would pull the VM to the returning node without any check.
    boolean elsewhere =
        view.reports().keySet().stream().anyMatch(node -> !node.equals(target) && vm.runsOn(node));
    if (elsewhere && (view.isSettled() || !view.reports().containsKey(target))) {
      return Optional.of("the VM does not run on " + target);
    }
    return isIdle() && vm.runsOn(target) && vm.hasStaleReplicaOn(target)
        ? Optional.of("the replica on " + target + " is not up to date")
        : Optional.empty();
  }

  private LedgerEntry lift(Move move, String why) {
    return new LedgerEntry.OverrideLifted(view.at(), move.key(), LedgerEntry.CLUSTER, why);
  }

  /** Starts the migration of an unreachable VM when it is due. Returns why the VM must stay. */
  private Optional<String> followNetwork(
      MigrationCheck check, NodeName source, List<String> lost, EvacuationStatus previous) {
    ResourceId vm = check.vm().id();
    List<NodeName> better =
        uplinks.nodes().keySet().stream()
            .filter(node -> uplinks.isBetter(vm, source, node))
            .toList();
    if (better.isEmpty()) {
      return Optional.of("no other node has a better connection");
    }
    if (!uplinkSettings.failover()) {
      return Optional.of("'uplink-failover' is false");
    }
    if (view.isHandsOff(source, definitions)) {
      return Optional.of("maintenance mode is on");
    }
    List<NodeName> targets =
        better.stream().filter(node -> timers.staysConnected(source, node, lost)).toList();
    if (targets.isEmpty()) {
      return Optional.empty();
    }
    if (!isIdle()) {
      return previous.unreachable().stream()
          .filter(known -> known.vm().equals(vm) && known.node().equals(source))
          .findFirst()
          .flatMap(VmUnreachable::obstacle);
    }
    Instant since =
        lost.stream()
            .flatMap(network -> uplinks.on(source).lostSince(network).stream())
            .max(Comparator.naturalOrder())
            .orElse(view.at());
    String why = Outage.why(Outage.Cause.UPLINK_LOST, source, Phrases.list(lost));
    return tryToMove(
            check, source, targets, new EvacuationCause(why, since, uplinkSettings.cooldown()))
        .map(EvacuationBlocked::reason);
  }

  /** Migrates or shuts down the VMs that still work, and then fences to restart the others. */
  private void leaveHangingDisk(HangingDisks disks, NodeName source, Duration timeout) {
    SortedMap<ResourceId, Instant> shutdowns = disks.shutdowns();
    boolean overdue =
        shutdowns.values().stream().anyMatch(at -> at.plus(timeout).isBefore(view.at()));
    Optional<String> objection = disks.objection(source, decider);
    if (objection.isPresent()) {
      stranded.add(new EvacuationNoTarget(source, objection.get()));
      // A brief obstacle must not boot the VMs only to shut them down again.
      if (overdue) {
        String why = source + " is not fenced: " + objection.get();
        shutdowns.keySet().forEach(vm -> entries.add(disks.endShutdown(vm, why)));
      }
      return;
    }
    pending.add(
        new EvacuationPending(
            source,
            "when its disk has hung for "
                + Durations.text(timeout)
                + ", the VMs that still work are migrated or shut down, and the server is fenced"));
    List<MigrationCheck> working =
        vms.stream()
            .filter(vm -> vm.runsOn(source) && !disks.isFrozen(vm.vm().id(), source))
            .collect(Collectors.toCollection(ArrayList::new));
    boolean stopping = working.removeIf(vm -> shutdowns.containsKey(vm.vm().id()));
    if (!timers.keepsHanging(source, timeout) || (stopping && !overdue)) {
      return;
    }
    if (working.isEmpty() && !shutdowns.isEmpty()) {
      entries.addAll(disks.fence(source));
    } else {
      migrateOrShutDown(working, disks, source, timeout);
    }
  }

  private void migrateOrShutDown(
      List<MigrationCheck> working, HangingDisks disks, NodeName source, Duration timeout) {
    List<NodeName> targets =
        view.reports().keySet().stream()
            .filter(node -> !node.equals(source) && !definitions.witnesses().contains(node))
            .toList();
    var cause =
        new EvacuationCause(
            "a disk of " + source + " hangs",
            view.at().minus(timeout),
            health.settings().cooldown());
    List<LedgerEntry> shutdowns = new ArrayList<>();
    for (MigrationCheck vm : working) {
      Optional<EvacuationBlocked> obstacle =
          isIdle() ? tryToMove(vm, source, targets, cause) : Optional.empty();
      if (!disks.isMigrating(vm.vm().id())) {
        String reason = cause.text() + obstacle.map(why -> "; " + why.text()).orElse("");
        shutdowns.add(FenceShutdowns.request(vm.vm().id(), view.at(), timeout, reason));
      }
    }
    // A VM that was merely idle can hang during its migration.
    boolean stuck =
        timers.keepsHanging(source, timeout.multipliedBy(2))
            && timers.isStuck(disks.migrationProgress(source), timeout);
    if (isIdle() || stuck) {
      entries.addAll(shutdowns.isEmpty() ? disks.fence(source) : shutdowns);
    }
  }

  private void evacuate(NodeName source, EvacuationStatus previous) {
    List<NodeName> others =
        health.nodes().keySet().stream().filter(node -> !node.equals(source)).toList();
    List<String> objections =
        others.stream().flatMap(node -> health.objection(source, node).stream()).toList();
    List<NodeName> targets =
        others.stream().filter(node -> timers.staysBetter(source, node)).toList();
    if (objections.size() == others.size()) {
      stranded.add(
          new EvacuationNoTarget(
              source,
              others.isEmpty() ? "no other node is online" : Phrases.few(objections, 3, "; ")));
    } else if (view.isHandsOff(source, definitions)) {
      pending.add(
          new EvacuationPending(source, "the evacuation starts after maintenance mode ends"));
    } else if (targets.isEmpty()) {
      pending.add(
          new EvacuationPending(
              source,
              "the evacuation starts when another node has been healthier for "
                  + Durations.text(health.settings().delay())));
    } else {
      moveNextVm(source, targets, previous);
    }
  }

  private void moveNextVm(NodeName source, List<NodeName> targets, EvacuationStatus previous) {
    EvacuationCause cause =
        new EvacuationCause(
            "hardware fault on " + source + " (" + Phrases.list(health.faultLabels(source)) + ")",
            history.degradedSince(source).orElse(view.at()),
            health.settings().cooldown());
    boolean moving = false;
    for (MigrationCheck vm : vms.stream().filter(check -> check.runsOn(source)).toList()) {
      Optional<EvacuationBlocked> obstacle =
          isIdle()
              ? tryToMove(vm, source, targets, cause)
              : previous.blocked().stream()
                  .filter(known -> known.vm().equals(vm.vm().id()) && known.node().equals(source))
                  .findFirst();
      obstacle.ifPresent(blocked::add);
      moving |= obstacle.isEmpty();
    }
    if (moving) {
      pending.add(
          new EvacuationPending(
              source, "the VMs are migrated one at a time, when no other action is in progress"));
    }
  }

  private Optional<EvacuationBlocked> tryToMove(
      MigrationCheck check, NodeName source, List<NodeName> targets, EvacuationCause cause) {
    ResourceId vm = check.vm().id();
    Set<String> objections = new TreeSet<>();
    for (NodeName target : targets) {
      Move move = Move.evacuating(vm, source, target);
      Optional<String> objection =
          failure(move)
              .or(check::objection)
              .or(() -> manualMove(move))
              .or(() -> history.objection(move, cause, view.at()))
              .or(() -> check.objection(source, target))
              .or(() -> refusal(move));
      if (objection.isEmpty()) {
        entries.add(
            new LedgerEntry.OverrideSet(view.at(), move, LedgerEntry.CLUSTER, cause.text()));
        return Optional.empty();
      }
      objections.add(objection.get());
    }
    return Optional.of(new EvacuationBlocked(vm, source, String.join("; ", objections)));
  }

  private Optional<String> failure(Move move) {
    return EvacuationGuard.failure(move, definitions, view.record())
        .map(failure ->
            "%s of %s failed on %s; to allow another attempt, run: %s"
                .formatted(
                    failure.operation(),
                    failure.resource(),
                    failure.node(),
                    Fix.hactl("cleanup", failure.resource().base()).text()));
  }

  private Optional<String> manualMove(Move move) {
    return view.record()
        .override(move.key())
        .filter(fact -> fact.override() instanceof Move active && !active.evacuates())
        .map(fact -> "a move request of " + fact.author() + " is active");
  }

  private Optional<String> refusal(Move move) {
    try {
      PlanSummary summary =
          preview.of(new Order.MigrateOrder(move.resource(), move.to(), Optional.empty(), ""));
      return Stream.concat(summary.risks().stream(), summary.failures().stream()).findFirst();
    } catch (Refusal e) {
      return Optional.of(e.error().message());
    }
  }
}
