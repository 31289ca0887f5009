package ha.vm.copy;

import ha.api.Refusal;
import ha.model.NodeName;
import ha.model.job.JobAction;
import ha.model.job.JobStep;
import ha.model.volume.ManagedVolume;
import ha.storage.plan.DiskChanges;
import ha.storage.plan.NewVolumes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Plans new disks that get every byte of other disks. */
public final class DiskCopies {
  private static final long MIB = 1 << 20;

  private DiskCopies() {}

  /** A guest sees the whole device, which can be larger than the disk's nominal size. */
  public static DiskChanges.NewDisk sized(
      NewVolumes place, int number, long nominal, long deviceBytes) throws Refusal {
    boolean fits = ManagedVolume.deviceBytes(place.backingBytes(nominal)) >= deviceBytes;
    return new DiskChanges.NewDisk(
        number, fits ? nominal : Math.ceilDiv(deviceBytes, MIB) * MIB, Optional.empty());
  }

  /** The copy overwrites every block through DRBD, so it replaces the zeros and the mkfs. */
  public static List<JobStep> filled(
      List<JobStep> creation, JobAction copy, Optional<NodeName> writer) {
    List<JobStep> steps = new ArrayList<>();
    for (JobStep step : creation) {
      JobAction action = step.action();
      if (action != JobAction.ZERO && action != JobAction.CREATE_FILE_SYSTEM) {
        steps.add(step);
      }
      if (action == JobAction.INITIALIZE || action == JobAction.INITIALIZE_SINGLE) {
        steps.add(new JobStep(copy, step.volume(), writer.map(List::of).orElse(step.nodes())));
      }
    }
    return steps;
  }
}
