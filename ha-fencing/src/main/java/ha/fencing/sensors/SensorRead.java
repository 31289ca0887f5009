package ha.fencing.sensors;

import ha.fencing.BmcSensors;
import ha.fencing.device.Cause;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/** One sensor read that other threads can cancel. */
public final class SensorRead {
  static final BmcSensors.Failed CANCELED =
      new BmcSensors.Failed(Cause.CANCELLED, "the sensor read was canceled");

  private final CompletableFuture<BmcSensors.Result> result = new CompletableFuture<>();
  private volatile Optional<Thread> interruptible = Optional.empty();

  SensorRead() {}

  /** True if nobody waits for the reader any longer. It must then log out. */
  public boolean isCanceled() {
    return result.isDone();
  }

  /** From now on, a cancellation also interrupts the calling thread. */
  public void allowInterrupt() {
    interruptible = Optional.of(Thread.currentThread());
  }

  void cancel() {
    if (result.complete(CANCELED)) {
      interruptible.ifPresent(Thread::interrupt);
    }
  }

  BmcSensors.Result run(Supplier<BmcSensors.Result> reader) {
    Thread.ofVirtual()
        .name("bmc-sensors")
        .uncaughtExceptionHandler((_, bug) -> result.completeExceptionally(bug))
        .start(() -> result.complete(reader.get()));
    try {
      return result.get();
    } catch (InterruptedException e) {
      cancel();
      Thread.currentThread().interrupt();
      return CANCELED;
    } catch (ExecutionException e) {
      throw new IllegalStateException("the sensor read failed", e);
    }
  }
}
