package ha.agents.libvirt;

import ha.agents.AgentResult;
import ha.agents.command.MonoClock;
import ha.agents.vm.MigrationWatch.TransferState;
import ha.model.Durations;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Ends a live migration for lack of progress. Its timeout is a day by default, because 64 GiB of
 * memory need ten minutes for each pass over 1 GbE.
 */
final class MigrationLimit {
  /** The limit for any wait of a migration other than the transfer. */
  static final Duration MAX_HANG = Duration.ofMinutes(10);

  /** Leaves time for the abort and the rollback. */
  private static final Duration MAX_STALL = MAX_HANG.dividedBy(2);

  /** QEMU slows the guest down in steps, over about 20 passes of the memory that it changes. */
  private static final int MAX_COPIES = 5;

  private static final Duration POLL = Duration.ofSeconds(1);

  private final MonoClock clock;
  private final MonoTime started;
  private Optional<TransferState> last = Optional.empty();
  private volatile MonoTime advanced;

  MigrationLimit(MonoClock clock) {
    this.clock = clock;
    started = clock.now();
    advanced = started;
  }

  /** The reason to abort a transfer that is in this state now. */
  Optional<String> check(TransferState state) {
    MonoTime now = clock.now();
    if (!last.equals(Optional.of(state))) {
      last = Optional.of(state);
      advanced = now;
    }
    if (advanced.plus(MAX_STALL).before(now)) {
      return Optional.of("no memory was copied for " + Durations.text(MAX_STALL));
    }
    return state.sent() / MAX_COPIES > state.total() && started.plus(MAX_HANG).before(now)
        ? Optional.of(
            "the guest changes its memory faster than it is copied; migrate it when it is less"
                + " busy, or use a faster link")
        : Optional.empty();
  }

  /**
   * Runs the whole migration, and interrupts it if it hangs, as it does when QEMU does not respond.
   */
  AgentResult run(AgentResult.Part migration) throws InterruptedException {
    FutureTask<AgentResult> task = new FutureTask<>(migration::run);
    Thread worker = Thread.ofPlatform().daemon().name("migration").start(task);
    try {
      while (!worker.join(POLL)) {
        if (advanced.plus(MAX_HANG).before(clock.now())) {
          return new AgentResult.TimedOut(
              "the migration has made no progress for " + Durations.text(MAX_HANG));
        }
      }
      return task.get();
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
