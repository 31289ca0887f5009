package ha.daemon.runtime.hardware;

import ha.agents.command.MonoClock;
import ha.api.Endpoints;
import ha.api.OrderRequest;
import ha.api.PlanSummary;
import ha.core.api.status.EvacuationStatus;
import ha.core.api.view.ApiView;
import ha.core.call.ApiCall;
import ha.core.controller.event.CoreEvent;
import ha.core.evacuation.Evacuator;
import ha.core.evacuation.HangingDisks;
import ha.daemon.runtime.loop.Loop;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.DaemonTasks;
import ha.host.schedule.PeriodicTask;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.model.Durations;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.ClusterUplinks;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.Position;
import ha.policy.Scheduler;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the {@link Evacuator} on the leader, while there may be something to evacuate. */
final class EvacuationWatch {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration MIN_PAUSE = Duration.ofSeconds(2);

  /** The pause while a VM is unreachable and waits for its migration. */
  private static final Duration URGENT_PAUSE = Duration.ofMillis(200);

  private static final Duration MAX_PAUSE = Duration.ofSeconds(20);

  /** The pause is this multiple of the duration of the last check, to limit the CPU use. */
  private static final int PAUSE_FACTOR = 20;

  private final Loop loop;
  private final Evacuator evacuator;
  private final PeriodicTask task;
  private volatile boolean needed;

  // Used by the core thread.
  private Position seen = Position.START;
  private boolean uplinkLost;
  private boolean diskHangs;

  EvacuationWatch(NodeName self, Loop loop, DaemonTasks tasks) {
    this.task = tasks.onRequest("evacuation", Urgency.URGENT, this::check);
    this.loop = loop;
    this.evacuator =
        new Evacuator(
            Scheduler::decide,
            order ->
                loop.call(
                        ApiCall.to(
                            Endpoints.PREVIEW, Json.text(new OrderRequest(order)), "had@" + self))
                    .join()
                    .orThrow(PlanSummary.class));
  }

  /** Called by the loop's thread. */
  void changed(CoreSnapshot state, boolean monitoring) {
    boolean urgent = followUplinks(state.record());
    boolean before = needed;
    needed =
        state.leading() && (monitoring || uplinkLost || diskHangs || hasOverrides(state.record()));
    if (needed != before || (needed && urgent)) {
      task.runSoon();
    }
  }

  /** True if the cluster state has changed during the loss of an uplink, or at its start or end. */
  private boolean followUplinks(ClusterRecord record) {
    if (seen.equals(record.position())) {
      return false;
    }
    seen = record.position();
    diskHangs = HangingDisks.areReportedIn(record);
    boolean before = uplinkLost;
    uplinkLost = ClusterUplinks.hasLoss(record);
    return before || uplinkLost;
  }

  private static boolean hasOverrides(ClusterRecord record) {
    for (OverrideFact fact : record.overrides()) {
      if (fact.override() instanceof OperatorOverride.Move move && move.evacuates()) {
        return true;
      }
    }
    return false;
  }

  private void check() throws InterruptedException {
    if (!needed) {
      loop.post(new CoreEvent.AttributeSet(EvacuationStatus.ATTRIBUTE, Optional.empty()));
      return;
    }
    ApiView view = loop.view();
    MonoTime start = MonoClock.SYSTEM.now();
    try {
      if (view.leading().isPresent()) {
        evacuator.check(view, start).forEach(loop::post);
      }
    } catch (RuntimeException e) {
      LOG.error("Bug: cannot check whether a node must be evacuated", e);
    }
    MonoTime end = MonoClock.SYSTEM.now();
    Duration pause = end.since(start).multipliedBy(PAUSE_FACTOR);
    task.runAfter(
        evacuator.isUrgent()
            ? Durations.max(URGENT_PAUSE, end.since(start))
            : Durations.min(MAX_PAUSE, Durations.max(MIN_PAUSE, pause)));
  }
}
