package ha.vm.reboot;

import ha.api.Refusal;
import ha.jobs.JobContext;
import ha.jobs.LeaderHandlers;
import ha.jobs.LeaderStep;
import ha.jobs.LockScope;
import ha.model.Durations;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobState;
import ha.model.job.PatchDetail;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.vm.VmOperation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The waits and the migrations of a job that takes servers down. */
public record ServerWaits(JobContext context, Job job) {
  /** A server that has just rejoined needs this long to probe, start and check its resources. */
  private static final Duration SETTLING = Duration.ofMinutes(5);

  static final Duration BOOT = Duration.ofMinutes(45);

  /** Scheduled jobs continue during manual work and a reinstallation, which can take days. */
  public static final LockScope LOCK =
      new LockScope.AllServers(
          Set.of(
              JobAction.DRAIN_NODE,
              JobAction.WAIT_FOR_MIGRATIONS,
              JobAction.WAIT_UNTIL_DRAINED,
              JobAction.WAIT_UNTIL_HEALTHY,
              JobAction.PREPARE_FENCE_TEST,
              JobAction.RETURN_VMS,
              JobAction.WAIT_UNTIL_RETURNED,
              JobAction.DRILL_PLACE,
              JobAction.DRILL_READY),
          ServerWaits::isManual,
          job ->
              job.plan().kind() != JobPlan.JobKind.REPLACE_SERVER
                  || job.hasAhead(JobAction.RETIRE_NODE));

  public static final LeaderHandlers<ServerWaits> HANDLERS =
      new LeaderHandlers<ServerWaits>(ServerWaits::of)
          // A step of its own, so that long migrations do not use up the time for settling.
          .until(JobAction.WAIT_FOR_MIGRATIONS, waits -> !waits.mustWait())
          .until(JobAction.WAIT_FOR_NODE, ServerWaits::hasRejoined)
          .until(JobAction.WAIT_FOR_REDUNDANCY, ServerWaits::isInSync);

  /** Refuses while its condition is false. */
  @FunctionalInterface
  public interface ClusterCondition {
    void require() throws Refusal;
  }

  public static ServerWaits of(LeaderStep step) {
    return new ServerWaits(step.context(), step.job());
  }

  /** The server of the current step. */
  public NodeName server() {
    return job.step().orElseThrow().server();
  }

  public ClusterRedundancy redundancy() {
    return new ClusterRedundancy(context);
  }

  /**
   * True if the cluster is idle and redundant, and meets the condition. Migrations and other jobs
   * may take any time. Any other obstacle makes the step fail unless it is over soon.
   */
  public boolean isReady(ClusterCondition condition) throws Refusal {
    return isIdleAnd(() -> {
      redundancy().require();
      condition.require();
    });
  }

  /** Like {@link #isReady}, but the cluster need not be redundant. */
  boolean isIdleAnd(ClusterCondition condition) throws Refusal {
    if (mustWait()) {
      return false;
    }
    try {
      condition.require();
      return true;
    } catch (Refusal e) {
      if (hasWaited(SETTLING)) {
        throw e;
      }
      return false;
    }
  }

  /** True while the verdict lacks evidence, but not for so long that the step would fail. */
  public boolean awaitsChecks() {
    return !hasWaited(SETTLING.dividedBy(2)) && context.moves().hasPendingChecks();
  }

  /** Without one of the servers, a migration or another job may never end. */
  private boolean mustWait() throws Refusal {
    requireNoFailedMigration(_ -> true, job.started());
    return context.members().containsAll(context.definitions().servers())
        && (!context.settled() || context.locks().blocker(job).isPresent());
  }

  /** The VMs stay where they are if a migration fails. The overrides end with the job. */
  public List<LedgerEntry> migrations(Map<ResourceId, NodeName> targets) throws Refusal {
    List<LedgerEntry> entries = new ArrayList<>();
    Map<ResourceId, NodeName> now = redundancy().placement();
    Map<ResourceId, NodeName> moving = new TreeMap<>(targets);
    moving
        .entrySet()
        .removeIf(vm -> now.getOrDefault(vm.getKey(), vm.getValue()).equals(vm.getValue()));
    context
        .moves()
        .checked(moving)
        .forEach((vm, target) -> {
          NodeName source = now.getOrDefault(vm, target);
          if (!source.equals(target)) {
            entries.add(
                new LedgerEntry.VmOperationChanged(
                    context.at(),
                    new VmOperation.VmMigration(
                        vm, source, target, VmOperation.MigrationPhase.QUEUED, true)));
          }
          var move =
              new OperatorOverride.Move(
                  vm, Optional.of(source), Optional.of(target), Optional.empty());
          entries.add(
              new LedgerEntry.OverrideSet(
                  context.at(), move, job.author(), job.label(), Optional.of(job.id())));
        });
    return entries;
  }

  /** A VM that has been stopped is not awaited. */
  public void requireArrived(Map<ResourceId, NodeName> targets) throws Refusal {
    for (Map.Entry<ResourceId, NodeName> vm : redundancy().placement().entrySet()) {
      if (!targets.getOrDefault(vm.getKey(), vm.getValue()).equals(vm.getValue())) {
        throw LeaderStep.failure(
            "%s is still on %s; run: hactl explain %1$s".formatted(vm.getKey(), vm.getValue()));
      }
    }
  }

  /** The engine lifts the overrides of a job that has failed. */
  public static List<LedgerEntry> liftMoves(LeaderStep end) {
    return end.job().state() == JobState.DONE ? end.liftOwnOverrides() : List.of();
  }

  /** Refuses if a migration of one of these VMs has failed since then. */
  public void requireNoFailedMigration(Predicate<ResourceId> vms, Instant since) throws Refusal {
    for (ClusterRecord.FailureFact failure : context.record().failures()) {
      if (failure.operation().startsWith("migrate_")
          && vms.test(failure.resource())
          && !failure.last().isBefore(since)) {
        throw LeaderStep.failure(
            "the migration of %s failed on %s: %s"
                .formatted(failure.resource(), failure.node(), failure.exitReason()));
      }
    }
  }

  private boolean hasRejoined() throws Refusal {
    boolean online = context.members().contains(server());
    if (!online && !isManual(job.plan()) && hasWaited(BOOT)) {
      throw LeaderStep.failure(
          "%s has not rejoined within %s; check its console"
              .formatted(server(), Durations.text(BOOT)));
    }
    return online;
  }

  private static boolean isManual(JobPlan plan) {
    return plan.detail(PatchDetail.class)
        .filter(patch -> patch.mode() == PatchDetail.PatchMode.MANUAL)
        .isPresent();
  }

  /** The next step reports a volume that has not caught up. */
  private boolean isInSync() {
    return redundancy().degraded().isEmpty()
        || (!redundancy().isResyncing() && hasWaited(SETTLING));
  }

  boolean hasWaited(Duration time) {
    return job.changed().plus(time).isBefore(context.at());
  }
}
