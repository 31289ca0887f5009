package ha.host.schedule;

import ha.model.MonoTime;
import ha.model.ledger.ToolEvidence;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Publishes the {@link ToolEvidence} of one periodic check while that has results. Thread-safe. */
public final class EvidencePublisher implements AutoCloseable {
  private static final Duration MAX_WITHOUT_RESULT = Duration.ofMinutes(2);

  /** Three attempts of a check that runs every 30 seconds. */
  private static final Duration STALLED_AFTER = Duration.ofSeconds(65);

  private static final Duration MAX_CLOCK_STEP = Duration.ofMinutes(1);

  private record PublishedTime(MonoTime at, Instant wall) {
    boolean isCurrent(PublishedTime now) {
      Duration age = now.at.since(at);
      return age.compareTo(ToolEvidence.RENEWAL) < 0
          && Duration.between(wall.plus(age), now.wall).abs().compareTo(MAX_CLOCK_STEP) < 0;
    }
  }

  private final ToolEvidence evidence;
  private final TaskScheduler scheduler;
  private final InstantSource wall;
  private final BiConsumer<String, Optional<String>> attributes;

  /** A separate task, because the check itself may hang or stop repeating. */
  final PeriodicTask expiry;

  private Optional<PublishedTime> published = Optional.empty();
  private Optional<MonoTime> firstMiss = Optional.empty();
  private MonoTime validUntil;

  /** {@code attributes} sets or removes an attribute of this node, and must not block. */
  public EvidencePublisher(
      ToolEvidence evidence,
      TaskScheduler scheduler,
      InstantSource wall,
      BiConsumer<String, Optional<String>> attributes) {
    this.evidence = evidence;
    this.scheduler = scheduler;
    this.wall = wall;
    this.attributes = attributes;
    this.validUntil = scheduler.now();
    this.expiry =
        scheduler.onRequest("evidence-expiry", TaskScheduler.Urgency.URGENT, this::expire);
  }

  /** Records a completed check. Publish its faults first. */
  public synchronized void completed() {
    PublishedTime now = new PublishedTime(scheduler.now(), wall.instant());
    firstMiss = Optional.empty();
    validUntil = now.at().plus(MAX_WITHOUT_RESULT);
    expiry.runAfter(MAX_WITHOUT_RESULT);
    if (published.filter(time -> time.isCurrent(now)).isEmpty()) {
      published = Optional.of(now);
      attributes.accept(
          evidence.attribute(), Optional.of(Long.toString(now.wall().getEpochSecond())));
    }
  }

  /**
   * Records an attempt without a result.
   *
   * @return true if the attempts have had no result for so long that this is a fault
   */
  public synchronized boolean missed(MonoTime began) {
    firstMiss = Optional.of(firstMiss.orElse(began));
    return firstMiss.get().plus(STALLED_AFTER).before(scheduler.now());
  }

  /** Forgets all attempts, because they do not cover the current subject of the check. */
  public synchronized void reset() {
    firstMiss = Optional.empty();
    withdraw();
  }

  private synchronized void expire() {
    MonoTime now = scheduler.now();
    if (now.before(validUntil)) {
      expiry.runAfter(validUntil.since(now));
    } else {
      withdraw();
    }
  }

  private void withdraw() {
    published.ifPresent(_ -> attributes.accept(evidence.attribute(), Optional.empty()));
    published = Optional.empty();
  }

  @Override
  public void close() {
    expiry.close();
  }
}
