package ha.fencing;

import ha.fencing.device.Deadline;
import ha.fencing.device.FenceDevice;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Lets a test decide when the timeouts of a real {@link Fencer} and of its devices expire. */
final class FencerClock {
  private final AtomicLong skipped = new AtomicLong();

  final AtomicInteger attempts = new AtomicInteger();
  final Fencer fencer;

  FencerClock(FencerSettings settings) {
    fencer =
        new Fencer(
            settings,
            (_, _) -> attempts.incrementAndGet(),
            () -> System.nanoTime() + skipped.get());
  }

  void skip(Duration time) {
    skipped.addAndGet(time.toNanos());
    fencer.timerFired();
  }

  /** Replaces the deadline of each call of the method. */
  static FenceDevice withDeadline(FenceDevice device, String method, Supplier<Deadline> deadline) {
    return intercept(device, method, arguments -> arguments[1] = deadline.get());
  }

  /**
   * Shortens the timeouts of a fence whose request has {@link TestTime#LONG}. They start only when
   * the device is ready to send the power-off.
   */
  FenceDevice afterLogin(FenceDevice device, Duration attemptTimeout, Duration fenceTimeout) {

    CompletableFuture<Deadline> fence = new CompletableFuture<>();
    AtomicBoolean first = new AtomicBoolean(true);
    return intercept(
        device,
        "off",
        arguments -> {
          fence.complete(TestTime.generous());
          AtomicReference<Deadline> attempt = new AtomicReference<>((Deadline) arguments[1]);
          BooleanSupplier wanted = (BooleanSupplier) arguments[2];
          arguments[1] = Deadline.of(() -> attempt.get().remainingNanos());
          arguments[2] =
              (BooleanSupplier)
                  () -> {
                    if (first.getAndSet(false)) {
                      skip(fence.join().remaining().minus(fenceTimeout));
                      // The fencer's own timer for the timeout was set before the skip.
                      CompletableFuture.delayedExecutor(
                              fenceTimeout.toNanos(), TimeUnit.NANOSECONDS)
                          .execute(fencer::timerFired);
                    }
                    boolean granted = wanted.getAsBoolean();
                    attempt.updateAndGet(deadline -> deadline.atMost(attemptTimeout));
                    return granted;
                  };
        });
  }

  private static FenceDevice intercept(FenceDevice device, String name, Consumer<Object[]> change) {
    return (FenceDevice)
        Proxy.newProxyInstance(
            FenceDevice.class.getClassLoader(),
            new Class<?>[] {FenceDevice.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals(name)) {
                change.accept(arguments);
              }
              return method.getName().equals("equals")
                  ? device.id().equals(((FenceDevice) arguments[0]).id())
                  : method.invoke(device, arguments);
            });
  }
}
