package ha.fencing;

import ha.fencing.FenceAttempt.Step;
import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Runs one device operation on its own virtual thread. If the device exceeds its deadline by more
 * than a short grace period, the call times out and the late result is discarded.
 */
final class DeviceCall {
  private static final Duration GRACE = Duration.ofSeconds(1);

  private final CompletableFuture<FenceResult> result = new CompletableFuture<>();
  private final CompletableFuture<FenceAttempt> attempt;

  DeviceCall(
      int level,
      Step step,
      FenceDevice device,
      Duration within,
      Function<Deadline, FenceResult> operation) {
    Instant at = Instant.now();
    Deadline deadline = Deadline.after(within);
    long beganNanos = System.nanoTime();
    Thread thread =
        Thread.ofVirtual()
            .name("fence-" + device.id())
            .unstarted(() -> result.complete(run(operation, deadline)));
    attempt =
        result.thenApply(answer -> {
          thread.interrupt();
          Duration took = Duration.ofNanos(System.nanoTime() - beganNanos);
          return new FenceAttempt(level, device.id(), step, at, took, answer);
        });
    result.completeOnTimeout(
        FenceResult.failed(Cause.TIMEOUT, "the device did not respond within its timeout"),
        within.plus(GRACE).toNanos(),
        TimeUnit.NANOSECONDS);
    thread.start();
  }

  private static FenceResult run(Function<Deadline, FenceResult> operation, Deadline deadline) {
    try {
      return operation.apply(deadline);
    } catch (RuntimeException e) {
      return FenceResult.failed(Cause.FAILED, "internal error in the device driver: " + e);
    }
  }

  /** Completes no later than the deadline plus the grace period. */
  CompletableFuture<FenceAttempt> attempt() {
    return attempt;
  }

  /** Fails the call and interrupts its thread. */
  void abort(String why) {
    result.complete(FenceResult.failed(Cause.FAILED, why));
  }
}
