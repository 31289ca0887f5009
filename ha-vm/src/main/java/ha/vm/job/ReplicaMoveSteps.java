package ha.vm.job;

import ha.api.Refusal;
import ha.api.ResourceStatus;
import ha.jobs.JobContext;
import ha.jobs.LeaderHandlers;
import ha.jobs.LeaderStep;
import ha.jobs.LockScope;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobState;
import ha.model.job.ReplicaMove;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.storage.job.ReplicaRecords;
import ha.storage.plan.SnapshotConflicts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The leader's steps that free the replica which a move gives up. */
public record ReplicaMoveSteps(LeaderStep step, JobContext context, ReplicaMove move) {
  /** One VM at a time gives up its second replica, and has the whole link for its copy. */
  public static final LockScope QUEUE =
      new LockScope.Queueing(
          job -> givesUpRedundancy(job) ? List.of("moves") : List.of(), JobAction.LEAVE_REPLICA);

  public static final LeaderHandlers<ReplicaMoveSteps> HANDLERS =
      new LeaderHandlers<ReplicaMoveSteps>(step ->
          new ReplicaMoveSteps(
              step,
              step.context(),
              ReplicaMove.of(step.job().plan(), step.context().record().volumes())))
          .when(JobAction.LEAVE_REPLICA, ReplicaMoveSteps::mayLeave, ReplicaMoveSteps::leave)
          .when(JobAction.RELEASE_REPLICA, ReplicaMoveSteps::hasStopped, ReplicaMoveSteps::release);

  /** Only replicas that are in sync are compared. */
  private static boolean givesUpRedundancy(Job job) {
    return job.state() == JobState.RUNNING
        && job.plan().steps().stream().anyMatch(one -> one.action() == JobAction.RELEASE_REPLICA)
        && job.result().differentBytes().isPresent();
  }

  private boolean mayLeave() throws Refusal {
    if (step.job().result().differentBytes().orElse(0L) > 0) {
      throw LeaderStep.failure(
          "the replicas differ, so neither is given up; run: hactl volume repair " + volume());
    }
    return context.members().contains(move.to())
        && (context.replicas(volume()).isRedundant() || isKeptCurrent());
  }

  private List<LedgerEntry> leave() throws Refusal {
    if (!context.isPromoted(volume(), from())) {
      return List.of();
    }
    Job job = step.job();
    Map<ResourceId, NodeName> targets =
        context.isStopped(vm())
            ? Map.of(volume(), move.kept())
            : context.moves().checked(Map.of(vm(), move.kept()));
    return targets.entrySet().stream()
        .map(target ->
            new OperatorOverride.Move(
                target.getKey(),
                Optional.empty(),
                Optional.of(target.getValue()),
                Optional.empty()))
        .<LedgerEntry>map(one ->
            new LedgerEntry.OverrideSet(
                context.at(), one, job.author(), job.label(), Optional.of(job.id())))
        .toList();
  }

  /** The scheduler stops the replica as soon as the kept one is the only Primary. */
  private boolean hasStopped() throws Refusal {
    if (context.isPromoted(volume(), from()) && step.hasGivenUp()) {
      throw LeaderStep.failure(
          "%s still uses the replica on %s; run: hactl explain %1$s".formatted(vm(), from()));
    }
    boolean stopped =
        context.members().contains(from())
            ? context.state().apply(volume(), from()) == ResourceStatus.State.STOPPED
            : context.isConfirmedOff(from());
    return stopped && isKeptCurrent();
  }

  private List<LedgerEntry> release() throws Refusal {
    // The kept server may have lost its copy of a snapshot since the job was planned.
    new SnapshotConflicts(context, context.record().volume(volume()).orElseThrow())
        .requireCopiesBesides(from());
    List<LedgerEntry> entries = new ArrayList<>(step.liftOwnOverrides());
    entries.addAll(new ReplicaRecords(context).release(step.job(), move));
    return entries;
  }

  private boolean isKeptCurrent() {
    return new ReplicaRecords(context).isCurrent(volume(), move.kept());
  }

  private NodeName from() {
    return move.from().orElseThrow();
  }

  private ResourceId volume() {
    return step.job().plan().volumes().getFirst().name();
  }

  private ResourceId vm() {
    return step.job().plan().vmName().orElseThrow();
  }
}
