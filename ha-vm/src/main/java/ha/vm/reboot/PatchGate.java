package ha.vm.reboot;

import ha.api.Refusal;
import ha.jobs.LeaderStep;
import ha.jobs.MovePlanner.ClusterFault;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.event.NodeEvents;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobStep;
import ha.model.job.PatchDetail;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.HistoryEvent;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether patch day may continue. Any new fault may be the result of an update, which must
 * reach neither the VMs nor the next server.
 */
record PatchGate(ServerWaits waits) {
  /** Like {@link ServerWaits#isReady}, so the warnings of a boot have time to end. */
  boolean isOpen(ServerWaits.ClusterCondition condition) throws Refusal {
    requireNoIncident();
    List<NodeName> rebooted = rebooted(waits.job());
    if (rebooted.isEmpty()) {
      return waits.isReady(condition);
    }
    return rebooted.stream().noneMatch(waits.redundancy()::hasJustJoined)
        && waits.isReady(() -> {
          requireNoNewFault(rebooted.getLast());
          condition.require();
        });
  }

  /** The servers that have rejoined, in the job's order. */
  static List<NodeName> rebooted(Job job) {
    return job.plan().steps().stream()
        .limit(job.position())
        .filter(step -> step.action() == JobAction.WAIT_FOR_NODE)
        .map(JobStep::server)
        .toList();
  }

  private void requireNoNewFault(NodeName server) throws Refusal {
    List<String> faults =
        waits.context().moves().faults().stream()
            .filter(fault -> !patch().knownFaults().contains(fault.id()))
            .map(ClusterFault::text)
            .toList();
    if (!faults.isEmpty()) {
      throw LeaderStep.failure(
          "a new problem remains after the reboot of %s: %s"
              .formatted(server, Phrases.few(faults, 3, "; ")));
    }
  }

  /** A fence or a failed VM stops the job even if the cluster has recovered from it. */
  private void requireNoIncident() throws Refusal {
    ClusterRecord record = waits.context().record();
    Instant start = waits.job().started();
    for (ClusterRecord.FailureFact failure : record.failures()) {
      if (patch().homes().containsKey(failure.resource()) && !failure.last().isBefore(start)) {
        throw LeaderStep.failure(
            "%s of %s failed on %s: %s"
                .formatted(
                    failure.operation(), failure.resource(), failure.node(), failure.exitReason()));
      }
    }
    for (HistoryEvent event : record.history()) {
      if (!event.at().isBefore(start)
          && !event.at().isAfter(waits.context().at())
          && event.is(NodeEvents.FenceConfirmed.class)
          && !isOwnTest(event)) {
        throw LeaderStep.failure(event.text());
      }
    }
  }

  /** True if the job has tested that server at least as often as it was fenced. */
  private boolean isOwnTest(HistoryEvent fence) {
    Job job = waits.job();
    long tests =
        job.plan().steps().stream()
            .limit(job.position())
            .filter(step -> step.action() == JobAction.TEST_FENCE)
            .filter(step -> fence.node().equals(Optional.of(step.server())))
            .count();
    return tests
        >= waits.context().record().history().stream()
            .filter(event -> event.is(NodeEvents.FenceConfirmed.class))
            .filter(event -> event.node().equals(fence.node()))
            .filter(event -> !event.at().isBefore(job.started()))
            .count();
  }

  private PatchDetail patch() {
    return PatchDetail.of(waits.job().plan()).orElseThrow();
  }
}
