package ha.core.controller.member;

import ha.core.controller.event.ControllerEffect;
import ha.core.controller.event.PendingPlans;
import ha.core.controller.event.Step;
import ha.core.controller.plan.EffectiveConfig;
import ha.core.controller.plan.NoQuorumPolicy;
import ha.core.controller.plan.PlanInputs;
import ha.core.controller.plan.PreparedPlan;
import ha.core.controller.plan.SnapshotBuilder;
import ha.core.controller.plan.UnfinishedVms;
import ha.core.controller.state.ControllerView;
import ha.core.controller.state.Now;
import ha.core.controller.state.OrphanedResource;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.MigrationVolumes;
import ha.model.detection.Detection;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.NodeState;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.Snapshot;
import ha.model.snapshot.Standing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Manages resources while this node has no leader and has made no promise to a candidate. If the
 * no-quorum policy or a shutdown requires it, the node probes, demotes and stops its resources in
 * order. Only these operations are always safe.
 *
 * <p>This must not run while there is a leader, whose commands would conflict with it. Resources in
 * maintenance are not touched (safety rule S11).
 */
public final class StopWithoutLeader {
  /**
   * The time allowed for an election or for fencing the peer before the no-quorum policy applies,
   * in failure detection timeouts.
   */
  private static final int GRACE = 10;

  /** The delay after a plan that found nothing to stop. */
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final LocalShutdown shutdown;
  private Optional<MonoTime> since = Optional.empty();
  private MonoTime nextLook = new MonoTime(0);
  private boolean left;
  private boolean disowned;

  public StopWithoutLeader(LocalShutdown shutdown) {
    this.shutdown = shutdown;
  }

  public void begin(MonoTime now) {
    since = Optional.of(now);
  }

  public void end() {
    since = Optional.empty();
  }

  /** The leader has released this node, and the clean shutdown is in progress. */
  public void released() {
    left = true;
  }

  /** Local resources may also be running elsewhere, so they must stop even in maintenance. */
  public void evicted() {
    disowned = true;
  }

  /** The resources that prevent this node from leaving while it has no leader. */
  public SortedSet<ResourceId> keptResources(LocalNode local) {
    return left ? Collections.emptySortedSet() : local.activeOrExpected();
  }

  public void advance(
      LocalNode local, ControllerView view, NodeName self, PendingPlans pendingPlans, Step step) {
    boolean wanted =
        leavesNow(local, step)
            || (isOverdue(view, step.mono())
                && (local.isLeaving()
                    || (!step.now().tieBreakerSuspended()
                        && NoQuorumPolicy.releasesResources(view.definitions()))));
    if (!wanted || left || !local.isIdle() || step.mono().before(nextLook)) {
      return;
    }
    if (!view.isConfigured()) {
      nothingToDo(local, step);
    } else if (!pendingPlans.isWaiting(this)) {
      long known = local.version();
      PlanInputs inputs = inputs(local, view, self, step.now());
      pendingPlans.request(
          this,
          () -> inputs.withFormer(view.former(), view.record()),
          (plan, _, then) -> {
            // Discard an outdated plan. A new one will be requested.
            if (known == local.version() && local.isIdle() && !then.now().pledged()) {
              continuePlan(local, view, self, plan, then);
            }
          },
          step);
    }
  }

  private boolean leavesNow(LocalNode local, Step step) {
    return local.isLeaving()
        && (disowned || !shutdown.awaitsLeader(since.orElse(step.mono()), step.mono()));
  }

  private void nothingToDo(LocalNode local, Step step) {
    nextLook = step.mono().plus(PAUSE);
    if (keptResources(local).isEmpty() && leavesNow(local, step)) {
      left = true;
      step.log("no resource runs here, and this node has no quorum, so the daemon is exiting");
      step.add(new ControllerEffect.Leave());
    }
  }

  /** Whether an election or a fence would have ended by now. */
  public boolean isOverdue(ControllerView view, MonoTime now) {
    if (since.isEmpty() || !view.isConfigured()) {
      return false;
    }
    Duration grace =
        new Detection(view.definitions().cluster(), view.record().experience())
            .inForce()
            .multipliedBy(GRACE);
    return now.since(since.get()).compareTo(grace) >= 0;
  }

  /**
   * The inputs for the next local plan. A daemon that has just started must probe before it reports
   * that nothing runs here (S3).
   */
  private PlanInputs inputs(LocalNode local, ControllerView view, NodeName self, Now now) {
    Definitions definitions = view.definitions();
    SortedMap<String, String> attributes = new TreeMap<>();
    if (!disowned) {
      definitions = EffectiveConfig.apply(definitions, view.record().overrides(), now.wall());
      attributes = new SnapshotBuilder(definitions, view.record(), now.wall()).attributes(self);
    }
    definitions =
        UnfinishedVms.apply(definitions, view.record(), local.activeOrExpected().stream());
    boolean onlyDemotes = !local.isLeaving() && NoQuorumPolicy.onlyDemotes(view.definitions());
    // The demote policy selects the resources to demote. Otherwise, all resources must stop.
    Definitions meant = NoQuorumPolicy.withoutQuorum(definitions, !onlyDemotes);
    Snapshot alone = alone(evidence(local, view), self, attributes, !onlyDemotes);
    return new PlanInputs(meant, alone, now.wall());
  }

  private void continuePlan(
      LocalNode local, ControllerView view, NodeName self, PreparedPlan plan, Step step) {
    List<PlannedAction.Operation> next =
        plan.firstOperations(self).stream()
            .filter(action -> isSafe(action) && !isNeededByArrivingVm(action, local, view))
            .toList();
    next.forEach(action -> {
      step.log("without quorum: " + action.operation() + " " + action.resource());
      local.runWithoutLeader(action, step);
    });
    if (next.isEmpty()) {
      nothingToDo(local, step);
    }
  }

  /** The VM can arrive just after the probe that has not found it (S7). */
  private static boolean isNeededByArrivingVm(
      PlannedAction.Operation action, LocalNode local, ControllerView view) {
    ResourceId vm =
        MigrationVolumes.of(view.definitions()).get(new ResourceId(action.resource().base()));
    return vm != null
        && action.operation().equals("demote")
        && local.activeOrExpected().contains(vm)
        && !local.active().contains(vm);
  }

  private static boolean isSafe(PlannedAction.Operation action) {
    return switch (action.operation()) {
      case "stop", "demote" -> true;
      case "monitor" -> action.interval().isZero();
      case String ignored -> false;
    };
  }

  /** No probe finds a removed resource that an earlier daemon started, so it is assumed to run. */
  private static List<OperationRecord> evidence(LocalNode local, ControllerView view) {
    List<OperationRecord> all = new ArrayList<>(local.evidence());
    SortedSet<ResourceId> active = local.active();
    for (OrphanedResource leftover : local.nodeReport().leftovers()) {
      if (view.indexed().orElseThrow().primitive(leftover.resource()).isEmpty()
          && !active.contains(leftover.resource())) {
        all.add(leftover.asRunning());
      }
    }
    return all;
  }

  private static Snapshot alone(
      List<OperationRecord> history,
      NodeName self,
      SortedMap<String, String> attributes,
      boolean quorate) {
    NodeState state = new NodeState(self, Standing.MEMBER, attributes, history, List.of(), false);
    return new Snapshot(quorate, new TreeMap<>(Map.of(self, state)), new TreeMap<>());
  }
}
