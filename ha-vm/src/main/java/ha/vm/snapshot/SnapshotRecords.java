package ha.vm.snapshot;

import ha.api.Refusal;
import ha.api.ResourceStatus;
import ha.jobs.JobContext;
import ha.jobs.LeaderHandlers;
import ha.jobs.LeaderStep;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.SnapshotFindings;
import ha.model.ledger.LedgerEntry;
import ha.model.vm.VmOperation;
import ha.model.volume.ManagedVolume;
import ha.model.volume.SnapshotSpec;
import ha.model.volume.VolumeSnapshot;
import java.util.ArrayList;
import java.util.List;

/** The leader's steps for a snapshot. */
public record SnapshotRecords(JobContext context, Job job) {
  public static final LeaderHandlers<SnapshotRecords> HANDLERS =
      new LeaderHandlers<SnapshotRecords>(step -> new SnapshotRecords(step.context(), step.job()))
          .on(
              JobAction.LOCK_VM,
              s -> List.of(new LedgerEntry.VmOperationChanged(s.context.at(), s.lock())))
          .on(JobAction.UNLOCK_VM, SnapshotRecords::unlock)
          .on(JobAction.RECORD_SNAPSHOT, s -> List.of(s.recorded(true)))
          .on(JobAction.FORGET_SNAPSHOT, s -> List.of(s.recorded(false)));

  /** Any node can write to files, also one that was offline when the job was planned. */
  private List<LedgerEntry> unlock() throws Refusal {
    ResourceId vm = job.step().orElseThrow().vm();
    List<NodeName> asked =
        job.plan().steps().stream()
            .filter(step -> step.action() == JobAction.FREEZE_GUEST)
            .flatMap(step -> step.nodes().stream())
            .toList();
    for (NodeName node : context.members()) {
      if (!asked.contains(node)
          && context.state().apply(vm, node) != ResourceStatus.State.STOPPED
          && job.plan().volumes().getLast().hasFiles()) {
        throw LeaderStep.failure(
            vm + " has moved to " + node + " since the job was planned; repeat the command");
      }
    }
    return List.of(new LedgerEntry.VmOperationEnded(context.at(), lock()));
  }

  private VmOperation lock() {
    return new VmOperation.JobLock(job.step().orElseThrow().vm(), job.id());
  }

  private LedgerEntry recorded(boolean exists) {
    SnapshotSpec spec = job.plan().snapshot().orElseThrow();
    ManagedVolume volume = context.record().volume(spec.volume()).orElseThrow();
    List<VolumeSnapshot> all = new ArrayList<>(volume.snapshots());
    all.removeIf(other -> other.spec().id().equals(spec.id()));
    if (exists) {
      all.add(SnapshotFindings.taken(job));
    }
    return context.recorded(volume.withSnapshots(all));
  }
}
