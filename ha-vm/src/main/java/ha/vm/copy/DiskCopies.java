package ha.vm.copy;

import ha.model.NodeName;
import ha.model.job.JobAction;
import ha.model.job.JobStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Plans new disks that get every byte of other disks. */
public final class DiskCopies {

  private DiskCopies() {}

  /** The copy overwrites every block, so it replaces the zeros and the mkfs. */
  public static List<JobStep> filled(
      List<JobStep> creation, JobAction copy, Optional<NodeName> writer) {
    List<JobStep> steps = new ArrayList<>();
    for (JobStep step : creation) {
      JobAction action = step.action();
      if (action != JobAction.ZERO && action != JobAction.CREATE_FILE_SYSTEM) {
        steps.add(step);
      }
      if (action == JobAction.INITIALIZE
          || action == JobAction.INITIALIZE_SINGLE
          || action == JobAction.CREATE_FILE) {
        steps.add(new JobStep(copy, step.volume(), writer.map(List::of).orElse(step.nodes())));
      }
    }
    return steps;
  }
}
