package ha.storage.job;

import ha.jobs.JobContext;
import ha.model.job.Job;
import ha.model.job.JobStep;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.LedgerEntry.VolumeChanged;
import ha.model.volume.ManagedVolume;
import java.util.List;
import java.util.Optional;

/** Records the change of one disk. A disk always belongs to exactly one recorded volume. */
final class DiskRecords {
  private DiskRecords() {}

  /** The entries for the job's current step. Later steps may change the volume's other disks. */
  static List<LedgerEntry> entries(JobContext context, Job job) {
    JobStep step = job.step().orElseThrow();
    int number = step.disk().orElse(0);
    ManagedVolume planned = job.plan().volume(step);
    ManagedVolume current = context.record().volume(planned.name()).orElseThrow();
    if (!planned.numbers().contains(number)) {
      return List.of(
          context.recorded(current.keepingDisks(other -> other != number)),
          context.recorded(current.disk(number).withComplete(false)));
    }
    LedgerEntry changed = context.recorded(current.withDisk(number, planned.disk(number)));
    return current.numbers().contains(number)
        ? List.of(changed)
        : List.of(
            changed, new VolumeChanged(context.at(), planned.diskName(number), Optional.empty()));
  }
}
