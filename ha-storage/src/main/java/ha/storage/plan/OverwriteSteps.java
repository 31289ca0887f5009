package ha.storage.plan;

import ha.api.Refusal;
import ha.api.ResourceStatus.State;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.job.JobAction;
import ha.model.job.JobStep;
import ha.model.message.Fix;
import ha.model.volume.ManagedVolume;
import ha.storage.job.JobContext;
import java.util.Comparator;
import java.util.List;

/**
 * The steps around the one in which a node overwrites a volume. They stop and start the job's VM,
 * or the volume's file system if the job has no VM. The volume is {@linkplain
 * ManagedVolume#halfWritten half written} in between, and stays so if the job ends there.
 */
record OverwriteSteps(ManagedVolume volume, NodeName writer) {
  /** Chooses the Primary if it is a candidate, and otherwise one that can be promoted. */
  static OverwriteSteps of(Preflight preflight, ManagedVolume volume, List<NodeName> candidates)
      throws Refusal {
    JobContext context = preflight.context();
    NodeName writer =
        candidates.stream()
            .filter(node ->
                context.replica(volume.name(), node).isPresent()
                    && !context.isOnStandby(node)
                    && !context.isMarked(volume.name(), node))
            .min(
                Comparator.comparing(
                    node -> context.state().apply(volume.name(), node) != State.PROMOTED))
            .orElseThrow(() ->
                JobPlanner.notReady(
                    "the job must write to '%s' on %s, but the volume cannot be promoted there"
                        .formatted(volume.name(), Phrases.any(candidates)),
                    Fix.hactl("volume", "show", volume.name())));
    preflight.host(writer);
    return new OverwriteSteps(volume, writer);
  }

  /** These can be undone without a rollback step. The next step must be {@link #write}. */
  List<JobStep> begin() {
    return List.of(byLeader(JobAction.STOP_USER), byLeader(JobAction.BEGIN_OVERWRITE));
  }

  JobStep write(JobAction action) {
    return new JobStep(action, volume.name(), List.of(writer));
  }

  /** Record the VM's settings before this step, because the VM may start immediately. */
  JobStep end() {
    return byLeader(JobAction.END_OVERWRITE);
  }

  /** True if the VM is running, or would run if its volume were not half written. */
  boolean restarts(JobContext context, ResourceId vm) {
    return !context.isStopRequested(vm)
        && (context.states(vm).contains(State.STARTED)
            || (volume.halfWritten().isPresent() && !VmRequests.isStoppedByOption(context, vm)));
  }

  private JobStep byLeader(JobAction action) {
    return new JobStep(action, volume.name(), List.of());
  }
}
