package ha.membership.agreement;

import ha.membership.ledger.DiskWrite;
import ha.membership.ledger.LogEntry;
import ha.membership.ledger.Meta;
import ha.model.Durations;
import ha.model.MonoTime;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Issues disk writes in order, one at a time, and merges adjacent writes where possible. A failed
 * write is retried indefinitely, but after a timeout this node can no longer be a member.
 */
final class DiskQueue {
  private static final Duration RETRY = Duration.ofSeconds(1);
  private static final int TIMEOUT_FACTOR = 5;

  private final AgreementState state;
  private final Deque<Job> jobs = new ArrayDeque<>();
  private @Nullable Job current;
  private long ticket;
  private boolean asked;
  private MonoTime retryAt;
  private MonoTime currentSince;
  private @Nullable String trouble;
  private Meta durableMeta;

  private record Job(DiskWrite write, List<Runnable> then) {}

  DiskQueue(AgreementState state, Meta durableMeta) {
    this.state = state;
    this.durableMeta = durableMeta;
    this.retryAt = state.now;
    this.currentSince = state.now;
  }

  Meta durableMeta() {
    return durableMeta;
  }

  void saveMeta(Meta meta, Runnable then) {
    add(
        new DiskWrite.SaveMeta(meta),
        () -> {
          durableMeta = meta;
          then.run();
        });
  }

  void add(DiskWrite write, Runnable then) {
    Job last = jobs.peekLast();
    Optional<DiskWrite> merged = last == null ? Optional.empty() : merge(last.write, write);
    List<Runnable> all = new ArrayList<>();
    if (merged.isPresent() && last != null) {
      jobs.removeLast();
      all.addAll(last.then);
    }
    all.add(then);
    jobs.addLast(new Job(merged.orElse(write), all));
  }

  private static Optional<DiskWrite> merge(DiskWrite first, DiskWrite second) {
    if (first instanceof DiskWrite.SaveMeta && second instanceof DiskWrite.SaveMeta) {
      return Optional.of(second);
    }
    if (first instanceof DiskWrite.Append a && second instanceof DiskWrite.Append b) {
      long from = b.entries().getFirst().index();
      if (a.entries().getLast().index() + 1 < from) {
        return Optional.empty();
      }
      List<LogEntry> entries = new ArrayList<>();
      a.entries().stream().filter(entry -> entry.index() < from).forEach(entries::add);
      entries.addAll(b.entries());
      return Optional.of(new DiskWrite.Append(entries, b.commit()));
    }
    return Optional.empty();
  }

  /** Starts the next write if none is in progress. */
  void pump() {
    if (current == null) {
      current = jobs.pollFirst();
      currentSince = state.now;
      asked = false;
      retryAt = state.now;
    }
    if (current != null && !asked && !state.now.before(retryAt)) {
      asked = true;
      ticket++;
      state.out.add(new AgreementEffect.Persist(ticket, current.write));
    }
  }

  void persisted(long done) {
    Job job = current;
    if (job == null || done != ticket) {
      return;
    }
    current = null;
    if (trouble != null) {
      state.logMessage("The state disk is writable again.");
      trouble = null;
    }
    job.then.forEach(Runnable::run);
  }

  void failed(long done, String cause) {
    if (current == null || done != ticket) {
      return;
    }
    if (trouble == null) {
      state.logMessage("Cannot write to the state disk: " + cause + ". Retrying every second.");
    }
    trouble = cause;
    asked = false;
    retryAt = state.now.plus(RETRY);
  }

  /** False if the current write has taken longer than the other nodes can wait. */
  boolean isHealthy() {
    return current == null
        || !state.hasElapsed(currentSince, state.settings.detection().multipliedBy(TIMEOUT_FACTOR));
  }

  /** Why writes fail or hang; empty if the disk works. */
  Optional<String> problem() {
    if (trouble == null && !isHealthy()) {
      return Optional.of(
          "a write has been hanging for "
              + Durations.text(state.now.since(currentSince).truncatedTo(ChronoUnit.SECONDS)));
    }
    return Optional.ofNullable(trouble);
  }
}
