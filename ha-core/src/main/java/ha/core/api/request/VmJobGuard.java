package ha.core.api.request;

import ha.api.Refusal;
import ha.api.job.VolumeRequest;
import ha.core.api.view.ApiView;
import ha.core.api.view.StaticAddresses;
import ha.core.api.view.StoppedVms;
import ha.core.controller.plan.Decider;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.VmTarget;
import ha.model.vm.PlannedVm;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;

/** Refuses a job that would leave its VM off or unreachable. */
public record VmJobGuard(ApiView view, Definitions definitions, Decider decider) {
  public void check(JobPlan plan, VolumeRequest request) throws Refusal {
    ResourceId vm = plan.vmName().orElse(null);
    if (vm == null) {
      return;
    }
    if (has(plan, JobAction.STOP_VM)) {
      new VmRequestGuard(view, definitions, decider).requireManaged(vm);
    }
    VmSpec spec = plan.target().flatMap(VmTarget::record).map(VmRecord::spec).orElse(null);
    // The addresses in a configuration are checked when it is applied.
    if (spec != null && !(request instanceof VolumeRequest.ApplyVm) && runsAfter(plan, vm)) {
      StaticAddresses.of(definitions, view.record(), view.at())
          .with(vm, spec)
          .requireNoNewConflict(view);
    }
  }

  private boolean runsAfter(JobPlan plan, ResourceId vm) {
    return plan.vm()
        .map(PlannedVm::start)
        .orElseGet(
            () -> StoppedVms.meantToRun(definitions, view.record(), view.at()).containsKey(vm));
  }

  private static boolean has(JobPlan plan, JobAction action) {
    return plan.steps().stream().anyMatch(step -> step.action() == action);
  }
}
