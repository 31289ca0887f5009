package ha.agents.vm;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.ClusterView;
import ha.model.Durations;
import ha.model.MonoTime;
import ha.model.json.Json;
import ha.model.vm.MigrationProgress;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;

/**
 * Reports the progress of a live migration, and aborts it on request or if the replication link
 * fails. It runs on the source.
 */
public final class MigrationWatch {
  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final Duration LINK_INTERVAL = Duration.ofMillis(500);
  private static final Duration MAX_REPORT_INTERVAL = Duration.ofSeconds(10);

  /** The reason for a failure after {@link #unlessCutOff} has returned nothing. */
  public static final String CUT_OFF = "the replication link has failed";

  /** The hypervisor's side of a running migration. */
  public interface MemoryTransfer {
    /** Empty if the transfer has not started, or has ended. */
    Optional<TransferState> state() throws InterruptedException;

    /** Asks the hypervisor to give up. It may be too late for that. */
    void abort() throws InterruptedException;

    /** Ends the hypervisor's wait for a target that may be unreachable. It is safe at any step. */
    default void disconnect() {}
  }

  /** The sizes are in bytes. {@code sent} includes the memory that was copied again. */
  public record TransferState(long total, long remaining, long sent) {}

  private final AgentCall call;
  private final ClusterView cluster;
  private final String id = UUID.randomUUID().toString();
  private final MigrationLimit limit;
  private volatile Optional<String> aborted = Optional.empty();
  private volatile boolean ended;

  public MigrationWatch(AgentCall call, ClusterView cluster, MigrationLimit limit) {
    this.limit = limit;
    this.call = call;
    this.cluster = cluster;
  }

  /** Removes the progress report. The target uses this for its report of an earlier migration. */
  public static void forget(AgentCall call) {
    call.attributes().set(MigrationProgress.attribute(call.resource()), Optional.empty());
  }

  /** Runs {@code migration}, and watches its transfer until it has returned. */
  public AgentResult run(AgentResult.Part migration, MemoryTransfer transfer)
      throws InterruptedException {
    report(0, Optional.empty(), Optional.empty());
    Thread watcher = Thread.ofVirtual().name("migration-watch").start(() -> watch(transfer));
    Thread linkWatcher = Thread.ofVirtual().name("migration-link").start(() -> watchLink(transfer));
    try {
      AgentResult result = migration.run();
      Optional<String> cause = isCutOff() ? cancellation() : aborted;
      return cause.isPresent() && result instanceof AgentResult.Failed
          ? AgentResult.failed(cause.get() + "; " + result.reason())
          : result;
    } finally {
      ended = true;
      watcher.interrupt();
      linkWatcher.interrupt();
      watcher.join(); // A late abort could hit a later migration.
      linkWatcher.join();
      forget(call);
    }
  }

  /**
   * Runs a request to the target, but ends it if the replication link fails. The guest cannot write
   * until this migration has a result, and the request may be waiting for the same cable.
   */
  public <T> Optional<T> unlessCutOff(Callable<T> request) throws InterruptedException {
    return isCutOff() ? Optional.empty() : InterruptibleWork.runUnless(this::isCutOff, request);
  }

  private boolean isCutOff() {
    return isRequested(MigrationProgress.cutOffAttribute(call.resource()));
  }

  private boolean isRequested(String attribute) {
    return cluster.recordedAttribute(attribute).filter(id::equals).isPresent();
  }

  public void reportPause(Duration pause) {
    report(100, Optional.empty(), Optional.of(pause));
  }

  /** This has its own thread, because the hypervisor answers no query while it waits. */
  private void watchLink(MemoryTransfer transfer) {
    try {
      while (!ended && call.pause(LINK_INTERVAL)) {
        if (isCutOff()) {
          transfer.disconnect();
        }
      }
    } catch (InterruptedException e) {
      // The migration has ended.
    }
  }

  private void watch(MemoryTransfer transfer) {
    Optional<TransferState> before = Optional.empty();
    MonoTime started = call.clock().now();
    MonoTime then = started;
    try {
      while (!ended && call.pause(INTERVAL)) {
        Optional<String> cancel = aborted.or(this::cancellation);
        // Each report is written to the replicated log, so a long migration reports less often.
        Duration wait = Durations.min(then.since(started).dividedBy(4), MAX_REPORT_INTERVAL);
        if (cancel.isEmpty() && call.clock().now().before(then.plus(wait))) {
          continue;
        }
        Optional<TransferState> state = transfer.state().filter(known -> known.total() > 0);
        MonoTime now = call.clock().now();
        // Before and after the transfer there is nothing to abort.
        if (state.isPresent()) {
          aborted = cancel.or(() -> limit.check(state.get()));
          if (aborted.isPresent()) {
            transfer.abort();
          }
          reportProgress(before.orElse(state.get()), state.get(), now.since(then));
        }
        before = state;
        then = now;
      }
    } catch (InterruptedException e) {
      // The migration has ended.
    }
  }

  private void reportProgress(TransferState before, TransferState state, Duration elapsed) {
    long left = state.remaining();
    long copied = before.remaining() - left;
    double seconds = elapsed.toMillis() / 1000.0;
    report(
        Math.clamp(100 - 100 * left / state.total(), 0, 99),
        copied > 0
            ? Optional.of(Duration.ofSeconds((long) Math.ceil(seconds * left / copied)))
            : Optional.empty(),
        Optional.empty());
  }

  private Optional<String> cancellation() {
    if (cluster.shutdownDeadline().isPresent()) {
      return Optional.of("canceled, because the guests must shut down now");
    }
    if (isCutOff()) {
      return Optional.of("canceled, because " + CUT_OFF);
    }
    return Optional.of("canceled on request")
        .filter(_ -> isRequested(MigrationProgress.cancelAttribute(call.resource())));
  }

  private void report(int percent, Optional<Duration> remaining, Optional<Duration> pause) {
    call.attributes()
        .set(
            MigrationProgress.attribute(call.resource()),
            Optional.of(Json.text(new MigrationProgress(id, percent, remaining, pause))));
  }
}
