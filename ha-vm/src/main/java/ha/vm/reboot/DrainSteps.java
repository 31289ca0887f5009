package ha.vm.reboot;

import ha.api.Refusal;
import ha.jobs.LeaderHandlers;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.JobAction;
import ha.model.job.PatchDetail;
import ha.model.ledger.LedgerEntry;
import java.util.List;
import java.util.Map;

/** The leader's steps that move the VMs off a server and back. The replicas keep running. */
record DrainSteps(ServerWaits waits) {
  static final LeaderHandlers<DrainSteps> HANDLERS =
      new LeaderHandlers<DrainSteps>(step -> new DrainSteps(ServerWaits.of(step)))
          .when(JobAction.DRAIN_NODE, s -> s.isReady(s::away), DrainSteps::away)
          .until(
              JobAction.WAIT_UNTIL_DRAINED,
              s -> s.isReady(() -> s.waits.requireArrived(s.targets())))
          .when(JobAction.RETURN_VMS, s -> s.isReady(s::back), DrainSteps::back)
          .until(
              JobAction.WAIT_UNTIL_RETURNED,
              s -> s.isReady(() -> s.waits.requireArrived(s.homes())));

  private boolean isReady(ServerWaits.ClusterCondition condition) throws Refusal {
    return new PatchGate(waits).isOpen(condition);
  }

  private List<LedgerEntry> away() throws Refusal {
    return waits.migrations(targets());
  }

  private List<LedgerEntry> back() throws Refusal {
    return waits.migrations(homes());
  }

  private Map<ResourceId, NodeName> targets() throws Refusal {
    return waits.context().moves().departure(waits.server()).targets();
  }

  private Map<ResourceId, NodeName> homes() {
    return PatchDetail.of(waits.job().plan()).orElseThrow().homes();
  }
}
