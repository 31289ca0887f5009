package ha.agents.vm;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;

/** Runs a part of a migration on its own thread, so that it can be interrupted. */
final class InterruptibleWork {
  private static final Duration POLL = Duration.ofSeconds(1);

  private InterruptibleWork() {}

  /** Empty if {@code cancel} became true first. The work has ended in either case. */
  static <T> Optional<T> runUnless(BooleanSupplier cancel, Callable<T> work)
      throws InterruptedException {
    FutureTask<T> task = new FutureTask<>(work);
    Thread worker = Thread.ofPlatform().daemon().name("migration").start(task);
    try {
      while (!worker.join(POLL)) {
        if (cancel.getAsBoolean()) {
          return Optional.empty();
        }
      }
      return Optional.of(task.get());
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException unchecked) {
        throw unchecked;
      }
      throw new IllegalStateException(e.getCause());
    } finally {
      // No other operation may begin while this one can still change the domain.
      worker.interrupt();
      worker.join();
    }
  }
}
