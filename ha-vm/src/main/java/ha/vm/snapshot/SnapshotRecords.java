package ha.vm.snapshot;

import ha.jobs.JobContext;
import ha.jobs.LeaderHandlers;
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
          .on(
              JobAction.UNLOCK_VM,
              s -> List.of(new LedgerEntry.VmOperationEnded(s.context.at(), s.lock())))
          .on(JobAction.RECORD_SNAPSHOT, s -> List.of(s.recorded(true)))
          .on(JobAction.FORGET_SNAPSHOT, s -> List.of(s.recorded(false)));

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
