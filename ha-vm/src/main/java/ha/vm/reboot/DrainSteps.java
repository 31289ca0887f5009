package ha.vm.reboot;

import ha.api.Refusal;
import ha.jobs.LeaderHandlers;
import ha.jobs.LeaderStep;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.event.NodeEvents;
import ha.model.job.JobAction;
import ha.model.job.PatchDetail;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.HistoryEvent;
import ha.model.ledger.LedgerEntry;
import java.time.Instant;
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

  /**
   * A fence or a failed VM may be the result of an update, which must not reach the next server.
   */
  private boolean isReady(ServerWaits.ClusterCondition condition) throws Refusal {
    ClusterRecord record = waits.context().record();
    Instant start = waits.job().started();
    for (ClusterRecord.FailureFact failure : record.failures()) {
      if (homes().containsKey(failure.resource()) && !failure.last().isBefore(start)) {
        throw LeaderStep.failure(
            "%s of %s failed on %s: %s"
                .formatted(
                    failure.operation(), failure.resource(), failure.node(), failure.exitReason()));
      }
    }
    for (HistoryEvent event : record.history()) {
      if (!event.at().isBefore(start)
          && !event.at().isAfter(waits.context().at())
          && event.is(NodeEvents.FenceConfirmed.class)) {
        throw LeaderStep.failure(event.text());
      }
    }
    return waits.isReady(condition);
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
    return waits.job().plan().detail(PatchDetail.class).orElseThrow().homes();
  }
}
