package ha.storage.plan;

import ha.model.NodeName;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobStep;
import ha.model.job.VmTarget;
import ha.model.vm.PlannedVm;
import ha.model.volume.ManagedVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds the plan of a job for a VM. Its own steps name the VM instead of a volume. */
final class VmSteps {
  final List<JobStep> steps = new ArrayList<>();
  private final VmTarget target;
  private List<JobStep> rollback = List.of();
  private int pointOfNoReturn;

  VmSteps(VmTarget target) {
    this.target = target;
  }

  VmSteps on(List<NodeName> nodes, JobAction action) {
    steps.add(new JobStep(action, target.name(), nodes));
    return this;
  }

  VmSteps byLeader(JobAction... actions) {
    List.of(actions).forEach(action -> on(List.of(), action));
    return this;
  }

  /** The steps so far can be undone. A job that fails also lifts its own overrides. */
  VmSteps undoneBy(List<JobStep> undo) {
    rollback = undo;
    pointOfNoReturn = steps.size();
    return this;
  }

  JobPlan plan(JobKind kind, List<ManagedVolume> volumes, Optional<PlannedVm> created) {
    return new JobPlan(
        kind,
        volumes,
        steps,
        rollback,
        pointOfNoReturn,
        Optional.empty(),
        Optional.empty(),
        created,
        Optional.of(target));
  }
}
