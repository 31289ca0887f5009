package ha.core.controller.event;

import ha.core.controller.event.ControllerEvent.FenceProgress;
import ha.core.controller.event.ControllerEvent.FenceProgress.Failed;
import ha.core.controller.event.ControllerEvent.FenceProgress.OffConfirmed;
import ha.core.controller.event.ControllerEvent.FenceProgress.OnEnded;
import ha.core.controller.event.ControllerEvent.FenceProgress.Withdrawn;
import ha.fencing.FenceAttempt;
import ha.fencing.FenceOutcome;
import ha.fencing.FenceOutcome.Ending;
import ha.fencing.FenceOutcome.OnPhase;
import ha.model.DeviceId;
import ha.model.Phrases;
import ha.model.plan.PlannedAction.FenceMode;
import java.util.stream.Stream;

/** Converts the fencer's outcomes into controller events. */
public final class FenceOutcomes {
  private FenceOutcomes() {}

  public static FenceProgress offConfirmed(FenceOutcome soFar) {
    return new OffConfirmed(
        names(soFar.confirmedBy().stream()),
        soFar.summary(),
        soFar.incarnation(),
        soFar.on() == OnPhase.PENDING,
        soFar.poweredOff());
  }

  /** The final result. A failure names the devices that were tried, if any. */
  public static FenceProgress finished(FenceOutcome outcome) {
    if (outcome.confirmed() || outcome.mode() == FenceMode.ON) {
      return new OnEnded(outcome.on() == OnPhase.DONE, outcome.summary());
    }
    return outcome.ending() == Ending.CANCELLED
        ? new Withdrawn(outcome.summary())
        : new Failed(
            names(outcome.attempts().stream().map(FenceAttempt::device)), outcome.summary());
  }

  private static String names(Stream<DeviceId> devices) {
    return Phrases.list(devices.distinct().toList());
  }
}
