package ha.simulation.world;

import ha.fencing.FenceAttempt;
import ha.fencing.FenceEffect;
import ha.fencing.FenceEvent;
import ha.fencing.device.Cause;
import ha.fencing.device.FenceResult;
import java.time.Duration;
import java.util.function.Consumer;

/** One call of a simulated fence device. It answers the fence machine exactly once. */
abstract class PowerCall {
  final World world;
  final SimulatedDaemon daemon;
  final Machine target;
  final FenceEffect.Call call;
  private final Consumer<FenceEvent> fencer;
  private final long beganNanos;
  private boolean over;

  PowerCall(SimulatedDaemon daemon, FenceEffect.Call call, Consumer<FenceEvent> fencer) {
    this.world = daemon.world();
    this.daemon = daemon;
    this.target = world.machine(call.target().node());
    this.call = call;
    this.fencer = fencer;
    this.beganNanos = world.timeline().nowNanos();
  }

  abstract void begin();

  /** Receives the answer to {@link #askPermission}. */
  abstract void mayOrder(boolean wanted);

  /** Asks the fence machine whether the power-off is still wanted. */
  final void askPermission() {
    fencer.accept(new FenceEvent.AboutToPowerOff(call.number()));
  }

  final boolean isOver() {
    return over;
  }

  /** The time until the deadline of the call. */
  final Duration timeLeft() {
    return call.within().minusNanos(world.timeline().nowNanos() - beganNanos);
  }

  /** Ends the call of a device that has waited for the target's watchdog. */
  final void confirmReset(Cause cause) {
    if (!over) {
      world.counters().count("resets waited for");
      world.observer().presumedReset(target);
      end(cause, "its watchdog must have reset it");
    }
  }

  final void end(Cause cause, String detail) {
    if (!over) {
      over = true;
      fencer.accept(
          new FenceEvent.Answered(
              call.number(),
              new FenceAttempt(
                  call.level(),
                  call.device().id(),
                  call.step(),
                  daemon.machine().wall(),
                  Duration.ofNanos(world.timeline().nowNanos() - beganNanos),
                  FenceResult.failed(cause, detail))));
    }
  }
}
