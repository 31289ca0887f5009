package ha.core.api.request;

import ha.api.Refusal;
import ha.api.job.HostInventory;
import ha.api.job.JobMessages.JobSubmission;
import ha.api.job.PlannedChange;
import ha.api.job.PlannedChange.PlannedChangeKind;
import ha.api.job.VmHost;
import ha.api.job.VolumeRequest;
import ha.core.api.view.ApiView;
import ha.core.api.view.StaticAddresses;
import ha.core.api.view.StoppedVms;
import ha.core.api.view.VmRestart;
import ha.core.api.whatif.IntendedVms;
import ha.core.api.whatif.MemoryForecast;
import ha.core.controller.plan.Decider;
import ha.jobs.JobContext;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.VmTarget;
import ha.model.vm.PlannedVm;
import ha.model.vm.VmRecord;
import ha.model.yaml.YamlReader;
import ha.vm.job.VmEntry;
import java.util.List;
import java.util.Optional;

/** Refuses a job that would leave its VM off or unreachable, and warns of a lack of memory. */
public record VmJobGuard(JobContext context, ApiView view, Decider decider) {
  /** Returns the warnings for a new job. */
  public List<String> check(JobPlan plan, List<PlannedChange> changes, JobSubmission submission)
      throws Refusal {
    VolumeRequest request = submission.request().request();
    Optional<VmRecord> target =
        plan.target()
            .flatMap(VmTarget::record)
            .filter(
                _ -> plan.steps().stream().anyMatch(step -> step.action() == JobAction.RECORD_VM));
    for (ResourceId vm : named(changes, PlannedChangeKind.STOP_VM)) {
      new VmRequestGuard(view, context.definitions(), decider).requireManaged(vm);
      if (!named(changes, PlannedChangeKind.REMOVE_VM).contains(vm)) {
        Definitions next = target.isEmpty() ? context.definitions() : with(target.get(), request);
        VmRestart.requirePossible(vm, new IntendedVms(next, view).inputs(), decider);
      }
    }
    VmRecord vm = target.orElse(null);
    if (vm == null) {
      return List.of();
    }
    // The addresses in a configuration are checked when it is applied.
    boolean applies = request instanceof VolumeRequest.ApplyVm;
    if (!applies && runsAfter(plan, vm.name())) {
      StaticAddresses.of(context.definitions(), view.record(), view.at())
          .with(vm.name(), vm.spec())
          .requireNoNewConflict(view);
    }
    boolean needsMore =
        (plan.kind() != JobPlan.JobKind.CONVERT_VM
                && (view.record().vm(vm.name()).isEmpty()
                    || named(changes, PlannedChangeKind.CREATE_VM).contains(vm.name())))
            || view.record()
                .vm(vm.name())
                .filter(old -> old.spec().memoryBytes() < vm.spec().memoryBytes())
                .isPresent();
    if (!needsMore || (applies && !submission.request().dryRun())) {
      return List.of();
    }
    IntendedVms intended =
        new IntendedVms(with(vm, request), view).running(vm.name(), plan.volumes());
    for (HostInventory host : submission.hosts()) {
      host.vm()
          .flatMap(VmHost::facts)
          .ifPresent(facts -> intended.withFreeMemory(host.node(), facts.freeBytes()));
    }
    return MemoryForecast.warnings(vm.name(), intended.inputs(), decider);
  }

  /** The configuration with the VM's new settings. */
  private Definitions with(VmRecord vm, VolumeRequest request) throws Refusal {
    Optional<String> yaml =
        request instanceof VolumeRequest.ApplyVm apply
            ? apply.yaml()
            : Optional.of(new VmEntry(context, vm.name()).with(vm.spec()));
    return yaml.flatMap(text -> YamlReader.definitionsIn("cluster.yaml", text))
        .orElse(context.definitions());
  }

  private boolean runsAfter(JobPlan plan, ResourceId vm) {
    return plan.vm()
        .map(PlannedVm::start)
        .orElseGet(() ->
            StoppedVms.meantToRun(context.definitions(), view.record(), view.at()).containsKey(vm));
  }

  private static List<ResourceId> named(List<PlannedChange> changes, PlannedChangeKind kind) {
    return changes.stream()
        .filter(change -> change.kind() == kind)
        .map(change -> new ResourceId(change.name()))
        .toList();
  }
}
