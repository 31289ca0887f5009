package ha.daemon.alert;

import ha.api.Alert;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Chooses the next message for one recipient, so that a rejected message does not block later ones.
 *
 * <p>A rejected message is split. An alert that is rejected on its own is shortened, and then
 * skipped. It is dropped only if the recipient accepts a later alert and then rejects this one
 * again, so a recipient that rejects everything loses nothing.
 *
 * <p>The state is kept between attempts, because a rate limit may allow only one request for each.
 * Used by one thread at a time.
 */
final class DeliveryOrder {
  /** A mail has to fit into one environment variable. */
  static final int MAX_BATCH = 20;

  /** Errors of unknown cause before the message is suspected. The retries take 15 s. */
  private static final int MAX_DOUBTS = 4;

  private final boolean agent;
  private final Outcomes outcomes;
  private final Set<Alert> skipped = new HashSet<>();

  /** Skipped alerts that get another try in this round. */
  private final Set<Alert> retried = new HashSet<>();

  /** Accepted but not recorded yet, because that would mark all earlier alerts as done. */
  private List<Alert> overtaking = List.of();

  private Optional<Alert> shortened = Optional.empty();
  private int batchSize;
  private int doubts;
  private int rounds;

  /** Receives the final result for each alert, oldest first. */
  interface Outcomes {
    void delivered(List<Alert> alerts);

    void dropped(Alert alert, String why);
  }

  /**
   * The alerts that are sent together in one message.
   *
   * @param brief whether to send the short form; if true, the batch has exactly one alert
   */
  record Batch(List<Alert> alerts, boolean brief) {}

  /**
   * @param agent whether the recipient is an alert agent. An agent gets one alert at a time, never
   *     in the short form. A failed alert is skipped immediately: Pacemaker ignores exit codes, so
   *     some agents fail on every alert that they do not handle.
   */
  DeliveryOrder(boolean agent, Outcomes outcomes) {
    this.agent = agent;
    this.outcomes = outcomes;
    this.batchSize = agent ? 1 : MAX_BATCH;
  }

  /** Empty if nothing is pending, or if all pending alerts were rejected in this round. */
  Optional<Batch> next(List<Alert> pending, Predicate<List<Alert>> fits) {
    skipped.retainAll(Set.copyOf(pending));
    if (!overtaking.isEmpty()) {
      // The last chance for skipped alerts. The overtaking ones may have expired meanwhile.
      if (pending.contains(overtaking.getLast()) && !overtaking.contains(pending.getFirst())) {
        return Optional.of(single(pending.getFirst()));
      }
      overtaking = List.of();
    }
    List<Alert> rest =
        pending.stream().dropWhile(a -> skipped.contains(a) && !retried.contains(a)).toList();
    if (rest.isEmpty()) {
      nextRound(pending);
      return Optional.empty();
    }
    Alert first = rest.getFirst();
    if (skipped.contains(first) || shortened.equals(Optional.of(first))) {
      return Optional.of(single(first));
    }
    int size = Math.min(batchSize, rest.size());
    while (size > 1 && !fits.test(rest.subList(0, size))) {
      size--;
    }
    return Optional.of(new Batch(rest.subList(0, size), false));
  }

  private Batch single(Alert alert) {
    return new Batch(List.of(alert), shortened.equals(Optional.of(alert)));
  }

  /** The oldest alert goes first, which keeps the order if the recipient has recovered. */
  private void nextRound(List<Alert> pending) {
    retried.clear();
    if (!pending.isEmpty()) {
      retried.add(pending.getFirst());
      retried.add(pending.get(Math.floorMod(++rounds, pending.size())));
    }
  }

  /** The recipient accepted the batch that {@link #next} chose from {@code pending}. */
  void accepted(Batch batch, List<Alert> pending) {
    shortened = Optional.empty();
    Alert first = batch.alerts().getFirst();
    if (!first.equals(pending.getFirst())) {
      overtaking = batch.alerts();
      return;
    }
    outcomes.delivered(batch.alerts());
    if (overtaking.stream().anyMatch(later -> later.about().equals(first.about()))) {
      overtaking = List.of(); // Send them again, or a problem would arrive after its end.
    }
    if (overtaking.isEmpty()) {
      skipped.clear();
    }
    recordOvertaking(pending);
  }

  /** The recipient did not accept the batch. Returns true if another message is worth a try now. */
  boolean failed(Batch batch, List<Alert> pending, DeliveryException failure) {
    if (!mayDependOnMessage(failure)) {
      if (failure.retryAfter().isEmpty()) {
        shortened = Optional.empty(); // After an outage, the full text may get through.
      }
      return false;
    }
    Alert first = batch.alerts().getFirst();
    if (batch.alerts().size() > 1) {
      batchSize = batch.alerts().size() / 2;
    } else if (!agent && !batch.brief()) {
      shortened = Optional.of(first);
    } else {
      shortened = Optional.empty();
      retried.remove(first);
      skipped.add(first);
      if (!overtaking.isEmpty()) {
        outcomes.dropped(first, failure.why());
        recordOvertaking(pending);
      }
    }
    return true;
  }

  private boolean mayDependOnMessage(DeliveryException failure) {
    return switch (failure.fault()) {
      case RECIPIENT -> false;
      case UNKNOWN -> agent || ++doubts > MAX_DOUBTS;
      case MESSAGE -> true;
    };
  }

  /** Called when the first of {@code pending} has just been delivered or dropped. */
  private void recordOvertaking(List<Alert> pending) {
    if (!overtaking.isEmpty() && overtaking.contains(pending.get(1))) {
      outcomes.delivered(overtaking);
      overtaking = List.of();
      skipped.clear();
    }
  }

  /** An attempt succeeded, so the next one starts with full messages again. */
  void recovered() {
    doubts = 0;
    batchSize = agent ? 1 : MAX_BATCH;
  }
}
