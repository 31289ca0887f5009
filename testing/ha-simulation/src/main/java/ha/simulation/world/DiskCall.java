package ha.simulation.world;

import ha.fencing.FenceEffect;
import ha.fencing.FenceEvent;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** One call of the product's {@code disk} device, which blocks in virtual time. */
final class DiskCall extends PowerCall {
  private final SimulatedDiskRuntime runtime;
  private final CompletableFuture<Boolean> permission = new CompletableFuture<>();

  DiskCall(
      SimulatedDaemon daemon,
      FenceEffect.Call call,
      Consumer<FenceEvent> fencer,
      SimulatedDiskRuntime runtime) {
    super(daemon, call, fencer);
    this.runtime = runtime;
  }

  @Override
  void begin() {
    FenceDevice device = call.device();
    Deadline deadline = runtime.deadlineAfter(call.within());
    runtime.start(() -> {
      FenceResult result =
          switch (call.step()) {
            case WATCH, VERIFY -> device.status(call.target(), deadline);
            case OFF -> device.off(call.target(), deadline, this::isWanted);
            case ON -> device.on(call.target(), deadline);
          };
      if (result.off()) {
        confirmReset(result.cause());
      } else {
        end(result.cause(), result.detail());
      }
    });
  }

  private boolean isWanted() {
    askPermission();
    try {
      return runtime.await(permission, timeLeft()) && permission.join();
    } catch (InterruptedException e) {
      return false; // The simulation has ended.
    }
  }

  @Override
  void mayOrder(boolean wanted) {
    permission.complete(wanted);
  }
}
