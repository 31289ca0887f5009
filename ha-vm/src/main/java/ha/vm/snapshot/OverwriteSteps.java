package ha.vm.snapshot;

import ha.api.Refusal;
import ha.api.ResourceStatus.State;
import ha.jobs.JobContext;
import ha.jobs.JobDraft;
import ha.jobs.NodeHandlers;
import ha.jobs.PlanBuilder;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.job.JobAction;
import ha.model.job.JobStep;
import ha.model.job.VmTarget;
import ha.model.message.Fix;
import ha.model.vm.CloudInitSeed;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import ha.storage.plan.Preflight;
import ha.vm.plan.PlannedSeed;
import ha.vm.plan.VmRequests;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The steps around the one in which a node overwrites a volume. They stop and start the job's VM,
 * or else the {@link VolumeUsers}. The volume is {@linkplain ManagedVolume#halfWritten half
 * written} in between, and stays so if the job ends there.
 */
public record OverwriteSteps(ManagedVolume volume, NodeName writer, List<JobStep> preparation) {
  /** Chooses the Primary if it is a candidate, and otherwise one that can be promoted. */
  public static OverwriteSteps of(
      Preflight preflight, ManagedVolume volume, List<NodeName> candidates) throws Refusal {
    JobContext context = preflight.context();
    NodeName writer =
        candidates.stream()
            .filter(node ->
                (volume.hasFiles()
                        ? context.isWritable(volume, node)
                        : context
                            .replicas(volume.name())
                            .on(node)
                            .filter(own -> own.stale().isEmpty() && !own.marked())
                            .isPresent())
                    && !context.isOnStandby(node))
            .min(Comparator.comparing(node -> !context.isPromoted(volume.name(), node)))
            .orElseThrow(() ->
                Preflight.notReady(
                    "the job must write to '%s' on %s, but %s there"
                        .formatted(
                            volume.name(),
                            Phrases.any(candidates),
                            volume.hasFiles()
                                ? "its files are not mounted"
                                : "the volume cannot be promoted"),
                    Fix.hactl("volume", "show", volume.name())));
    preflight.host(writer);
    return new OverwriteSteps(volume, writer, List.of());
  }

  /** The step runs after the check of the source, while the VM is still running. */
  OverwriteSteps preparedBy(JobStep step) {
    return new OverwriteSteps(volume, writer, List.of(step));
  }

  /** DRBD cannot demote an open device, and the node would be fenced. */
  public static boolean blocksDemotion(JobStep step, NodeHandlers.NodeActivity node) {
    return node.running().stream()
        .anyMatch(operation ->
            operation.resource().base().equals(step.volume().value())
                && List.of("demote", "stop").contains(operation.operation()));
  }

  /** {@code saved} is absent if the VM keeps its current settings. */
  public PlanBuilder ofVm(
      JobDraft draft,
      VmRecord current,
      Optional<VmSpec> saved,
      RestoredDisks disks,
      JobAction check,
      JobAction write)
      throws Refusal {
    JobContext context = draft.context();
    Optional<VmRecord> restored =
        saved.isEmpty()
            ? Optional.empty()
            : new SavedHardware(context, draft, volume).restore(current, saved.get());
    draft.warnings.addAll(disks.warnings(volume, current, restored.orElse(current)));
    Optional<CloudInitSeed> seed =
        restored.isEmpty()
            ? Optional.empty()
            : PlannedSeed.of(draft, volume, current, restored.get());
    PlanBuilder job =
        new PlanBuilder(
            restored
                .map(vm -> VmTarget.of(vm, Optional.empty()).withSeed(seed))
                .orElse(VmTarget.of(current.name())));
    restored.ifPresent(_ -> job.on(context.online(volume.nodes()), JobAction.VALIDATE_VM));
    overwrite(job, check, write);
    // The VM may start immediately after the end of the overwrite.
    restored.ifPresent(_ -> job.byLeader(JobAction.RECORD_VM));
    seed.ifPresent(_ -> job.on(List.of(writer), JobAction.UPDATE_SEED));
    job.add(byLeader(JobAction.END_OVERWRITE));
    return restarts(context, current.name()) ? job.byLeader(JobAction.WAIT_UNTIL_VM_STARTED) : job;
  }

  public PlanBuilder ofVolume(JobContext context, JobAction check, JobAction write) {
    PlanBuilder job =
        overwrite(new PlanBuilder(volume.name()), check, write).byLeader(JobAction.END_OVERWRITE);
    return volume.fileSystem().isPresent() && restarts(context, volume.mountResource())
        ? job.byLeader(JobAction.WAIT_UNTIL_STARTED)
        : job;
  }

  /** A damaged source must be found before the first write. */
  private PlanBuilder overwrite(PlanBuilder job, JobAction check, JobAction write) {
    return job.add(new JobStep(check, volume.name(), List.of(writer)))
        .add(preparation)
        .add(byLeader(JobAction.STOP_USER))
        .add(byLeader(JobAction.BEGIN_OVERWRITE))
        .undoneBy(List.of())
        .add(new JobStep(write, volume.name(), List.of(writer)));
  }

  /** True if the VM is running, or would run if its volume were not half written. */
  private boolean restarts(JobContext context, ResourceId vm) {
    return !context.isStopRequested(vm)
        && (context.states(vm).contains(State.STARTED)
            || (volume.halfWritten().isPresent() && !VmRequests.isStoppedByOption(context, vm)));
  }

  private JobStep byLeader(JobAction action) {
    return new JobStep(action, volume.name(), List.of());
  }
}
