package ha.fencing;

import ha.fencing.FenceAttempt.Step;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.Target;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.List;

/** An output of the {@link FenceMachine}. The caller executes the effects in order. */
public sealed interface FenceEffect {
  /**
   * Call a device, and reply with {@link FenceEvent.Answered} no later than shortly after {@code
   * within}. Send {@link FenceEvent.AboutToPowerOff} before each power-off command.
   *
   * @param number the call ID
   * @param level the fence level, starting at 1
   */
  record Call(long number, int level, Step step, FenceDevice device, Target target, Duration within)
      implements FenceEffect {}

  /** Abort the call, and immediately report it as failed with this reason. */
  record AbortCall(long call, String why) implements FenceEffect {}

  /** The answer to {@link FenceEvent.AboutToPowerOff}; it may come much later. */
  record PowerOffDecision(long call, boolean wanted) implements FenceEffect {}

  /** Call {@link FenceProgress#offConfirmed} for these requests. */
  record OffConfirmed(List<Long> requests, FenceOutcome soFar) implements FenceEffect {}

  /** Call {@link FenceProgress#finished} for these requests. */
  record Finished(List<Long> requests, FenceOutcome outcome) implements FenceEffect {}

  /** Send {@link FenceEvent.TimerFired} at that moment. */
  record WakeAt(MonoTime moment) implements FenceEffect {}
}
