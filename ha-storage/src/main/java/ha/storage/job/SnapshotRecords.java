package ha.storage.job;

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
import java.util.Optional;

/** The leader's steps for a snapshot. */
record SnapshotRecords(JobContext context, Job job) {
  List<LedgerEntry> entries(JobAction action) {
    return List.of(
        switch (action) {
          case LOCK_VM -> new LedgerEntry.VmOperationChanged(context.at(), lock());
          case UNLOCK_VM -> new LedgerEntry.VmOperationEnded(context.at(), lock());
          case JobAction _ -> recorded(action == JobAction.RECORD_SNAPSHOT);
        });
  }

  private VmOperation lock() {
    return new VmOperation.JobLock(job.step().orElseThrow().volume(), job.id());
  }

  private LedgerEntry recorded(boolean exists) {
    SnapshotSpec spec = job.plan().snapshot().orElseThrow();
    ManagedVolume volume = context.record().volume(spec.volume()).orElseThrow();
    List<VolumeSnapshot> all = new ArrayList<>(volume.snapshots());
    all.removeIf(other -> other.spec().id().equals(spec.id()));
    if (exists) {
      all.add(SnapshotFindings.taken(job));
    }
    return new LedgerEntry.VolumeChanged(
        context.at(), volume.name(), Optional.of(volume.withSnapshots(all)));
  }
}
