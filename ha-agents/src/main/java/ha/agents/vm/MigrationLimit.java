package ha.agents.vm;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.ClusterView;
import ha.agents.command.MonoClock;
import ha.agents.vm.MigrationWatch.TransferState;
import ha.model.Durations;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.Optional;

/**
 * Ends a live migration for lack of progress. Its timeout is a day by default, because 64 GiB of
 * memory need ten minutes for each pass over 1 GbE.
 */
public final class MigrationLimit {
  /** The limit for any wait of a migration other than the transfer. */
  public static final Duration MAX_HANG = Duration.ofMinutes(10);

  /** Leaves time for the abort and the rollback. */
  private static final Duration MAX_STALL = MAX_HANG.dividedBy(2);

  /** QEMU slows the guest down in steps, over about 20 passes of the memory that it changes. */
  private static final int MAX_COPIES = 5;

  private final MonoClock clock;
  private final MonoTime started;
  private Optional<TransferState> last = Optional.empty();
  private volatile MonoTime advanced;

  /** A migration that takes its limit as an argument. */
  @FunctionalInterface
  public interface LimitedMigration {
    AgentResult run(MigrationLimit limit) throws InterruptedException;
  }

  public MigrationLimit(MonoClock clock) {
    this.clock = clock;
    started = clock.now();
    advanced = started;
  }

  /** The reason to abort a transfer that is in this state now. */
  public Optional<String> check(TransferState state) {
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

  /** Runs a whole migration, and interrupts it if the hypervisor does not respond. */
  public static AgentResult supervise(
      AgentCall call, ClusterView cluster, LimitedMigration migration) throws InterruptedException {
    if (cluster.shutdownDeadline().isPresent()) {
      return AgentResult.failed("not migrated, because the guests must shut down now");
    }
    MigrationLimit limit = new MigrationLimit(call.clock());
    return limit.run(MAX_HANG, () -> migration.run(limit));
  }

  /** Interrupts a hanging transfer early enough that the agent can still find the guest. */
  public AgentResult runTransfer(AgentResult.Part transfer) throws InterruptedException {
    return run(MAX_HANG.minusMinutes(2), transfer);
  }

  private AgentResult run(Duration timeout, AgentResult.Part migration)
      throws InterruptedException {
    return InterruptibleWork.runUnless(
            () -> advanced.plus(timeout).before(clock.now()), migration::run)
        .orElseGet(() ->
            new AgentResult.TimedOut(
                "the migration has made no progress for " + Durations.text(timeout)));
  }
}
