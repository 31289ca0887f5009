package ha.daemon.runtime;

import ha.core.controller.event.ControllerEvent.FenceProgress;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.FenceOutcomes;
import ha.fencing.FenceAttempt;
import ha.fencing.FenceEffect;
import ha.fencing.FenceEvent;
import ha.fencing.FenceMachine;
import ha.fencing.FenceRequest;
import ha.fencing.FencerSettings;
import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import ha.fencing.device.PowerState;
import ha.fencing.device.Target;
import ha.model.DeviceId;
import ha.model.MonoTime;
import ha.model.Turns;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * A no-op fence device that lets {@link WarmUp} run the real fencing logic. Most fences are the
 * first one of their daemon, and each delays a failover.
 */
final class WarmUpFence implements FenceDevice {
  private static final Duration TIME = Duration.ofSeconds(10);

  private WarmUpFence() {}

  /** The progress events that the request produces. */
  static List<FenceProgress> of(CoreEffect.Fence order, MonoTime now) {
    WarmUpFence device = new WarmUpFence();
    FenceRequest request =
        new FenceRequest(
            order.node(),
            order.incarnation(),
            order.mode(),
            List.of(List.of(device)),
            Duration.ZERO,
            Turns.ANY_TIME,
            TIME,
            order.reason());
    FenceMachine machine = new FenceMachine(FencerSettings.DEFAULT);
    Deque<FenceEffect> open =
        new ArrayDeque<>(machine.step(new FenceEvent.Requested(1, request), now));
    List<FenceProgress> heard = new ArrayList<>();
    MonoTime time = now;
    while (!open.isEmpty()) {
      switch (open.remove()) {
        case FenceEffect.Call call -> open.addAll(machine.step(device.answer(call), time));
        case FenceEffect.OffConfirmed off -> heard.add(FenceOutcomes.offConfirmed(off.soFar()));
        case FenceEffect.Finished end -> heard.add(FenceOutcomes.finished(end.outcome()));
        case FenceEffect.WakeAt wake when open.isEmpty() -> {
          time = time.max(wake.moment());
          open.addAll(machine.step(new FenceEvent.TimerFired(), time));
        }
        case FenceEffect ignored -> {}
      }
    }
    return heard;
  }

  private FenceEvent answer(FenceEffect.Call call) {
    Deadline deadline = Deadline.after(TIME);
    FenceResult result =
        switch (call.step()) {
          case WATCH, VERIFY -> status(call.target(), deadline);
          case OFF -> off(call.target(), deadline);
          case ON -> on(call.target(), deadline);
        };
    return new FenceEvent.Answered(
        call.number(),
        new FenceAttempt(call.level(), id(), call.step(), Instant.EPOCH, Duration.ZERO, result));
  }

  @Override
  public DeviceId id() {
    return new DeviceId("pdu");
  }

  @Override
  public Duration timeout() {
    return TIME;
  }

  @Override
  public FenceResult off(Target target, Deadline deadline, BooleanSupplier wanted) {
    return new FenceResult(Cause.OFF_CONFIRMED, PowerState.OFF, "practice");
  }

  @Override
  public FenceResult on(Target target, Deadline deadline) {
    return FenceResult.read(PowerState.ON, "practice");
  }

  @Override
  public FenceResult status(Target target, Deadline deadline) {
    return FenceResult.read(PowerState.OFF, "practice");
  }

  @Override
  public FenceResult monitor(Target target, Deadline deadline) {
    return status(target, deadline);
  }
}
