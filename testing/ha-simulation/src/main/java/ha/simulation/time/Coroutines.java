package ha.simulation.time;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * Runs blocking code in virtual time. Each task has a thread, but either one task or the simulation
 * runs at any moment, so a run stays deterministic.
 */
public final class Coroutines implements AutoCloseable {
  private final Semaphore simulation = new Semaphore(0);
  private final Set<Semaphore> waiting = new LinkedHashSet<>();
  private Optional<Throwable> failure = Optional.empty();
  private boolean closed;

  /** Code that may call {@link #suspend}. */
  public interface BlockingTask {
    void run() throws InterruptedException;
  }

  /** Runs the task until it suspends or ends. Call this from the simulation's thread. */
  public void start(BlockingTask task) {
    Thread.startVirtualThread(() -> {
      try {
        task.run();
      } catch (InterruptedException | RuntimeException | Error e) {
        if (!closed) {
          failure = Optional.of(e);
        }
      } finally {
        simulation.release();
      }
    });
    awaitTask();
  }

  /**
   * Suspends the calling task.
   *
   * @param schedule gets the action that resumes the task, and must put it on the timeline. Only
   *     the first run of that action has an effect.
   */
  public void suspend(Consumer<Runnable> schedule) throws InterruptedException {
    if (!closed) {
      Semaphore turn = new Semaphore(0);
      schedule.accept(() -> resume(turn));
      waiting.add(turn);
      simulation.release();
      turn.acquireUninterruptibly();
    }
    if (closed) {
      throw new InterruptedException();
    }
  }

  private void resume(Semaphore turn) {
    if (waiting.remove(turn)) {
      turn.release();
      awaitTask();
    }
  }

  private void awaitTask() {
    simulation.acquireUninterruptibly();
    if (failure.isPresent() && !closed) {
      throw new IllegalStateException("a simulated task failed", failure.get());
    }
  }

  /** Interrupts the tasks that are still suspended. */
  @Override
  public void close() {
    closed = true;
    List.copyOf(waiting).forEach(this::resume);
  }
}
