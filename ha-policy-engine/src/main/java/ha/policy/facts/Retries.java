package ha.policy.facts;

import ha.model.snapshot.NodeState.FailureCount;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Handles failures that ban a resource from a node until a recorded retry time. The resource is
 * retried only if that does not move it away from another node.
 */
public final class Retries {
  private Retries() {}

  /** The earliest retry time on the node. Empty if a cleanup is needed or nothing failed. */
  public static Optional<Instant> at(DecisionFacts facts, Resource r, Node node) {
    List<FailureCount> failures = FailCounts.failures(r, node);
    // This runs for each resource on each node, so the common case must be cheap.
    if (failures.isEmpty() || failures.stream().noneMatch(f -> f.retryAt().isPresent())) {
      return Optional.empty();
    }
    List<FailureCount> forGood = failures.stream().filter(f -> f.retryAt().isEmpty()).toList();
    return !forGood.isEmpty() && FailCounts.sum(facts, node, forGood) >= r.migrationThreshold
        ? Optional.empty()
        : failures.stream().flatMap(f -> retryAt(facts, f).stream()).max(Comparator.naturalOrder());
  }

  /** The future retry time on the node, if the resource is waiting for a node. */
  public static Optional<Instant> next(DecisionFacts facts, Resource r, Node node) {
    return isWaiting(facts, r) && !isDue(facts, r, node) ? at(facts, r, node) : Optional.empty();
  }

  /**
   * Whether the resource may run on the node despite its failures.
   *
   * @param permitted the retry is due, and no better node can run the resource
   */
  public static boolean mayRun(DecisionFacts facts, Resource r, Node node, boolean permitted) {
    return at(facts, r, node).isPresent()
        && (runsAgain(r, node) || (permitted && isWaiting(facts, r)));
  }

  /** A failure with a date in the future is due now, because the clock was set back. */
  private static Optional<Instant> retryAt(DecisionFacts facts, FailureCount failure) {
    return failure.retryAt().map(at -> failure.last().isAfter(facts.now) ? facts.now : at);
  }

  /** Whether the retry time has been reached. */
  public static boolean isDue(DecisionFacts facts, Resource r, Node node) {
    return at(facts, r, node).filter(at -> !at.isAfter(facts.now)).isPresent();
  }

  private static boolean isForgotten(DecisionFacts facts, Node node, FailureCount failure) {
    return failure
        .forgottenAt()
        .map(at -> Duration.between(failure.last(), at))
        .filter(age -> FailCounts.isOlder(facts, node, failure.last(), age))
        .isPresent();
  }

  /**
   * Whether the resource has run for as long as its retry delay since the retry, so that its
   * failures can be cleared. If it fails earlier, the next delay is longer.
   */
  public static boolean hasSucceeded(DecisionFacts facts, Resource r, Node node) {
    return at(facts, r, node).isPresent()
        && FailCounts.failures(r, node).stream().allMatch(f -> isForgotten(facts, node, f))
        && FailCounts.recorded(facts, r, node) >= r.migrationThreshold
        && alike(r).stream().anyMatch(p -> isTried(p, node) && p.pendingStart != node);
  }

  /** A ban of one anonymous clone instance applies to all instances. */
  private static boolean runsAgain(Resource r, Node node) {
    return alike(r).stream().anyMatch(p -> isTried(p, node));
  }

  private static boolean isTried(Resource r, Node node) {
    return r.active.contains(node) && !r.failed;
  }

  /** Whether the resource or an equivalent instance needs a node, so a retry interrupts nothing. */
  private static boolean isWaiting(DecisionFacts facts, Resource r) {
    return alike(r).stream().anyMatch(p -> p.active.stream().allMatch(n -> mustLeave(facts, p, n)));
  }

  private static boolean mustLeave(DecisionFacts facts, Resource r, Node node) {
    return !node.availableFor(r)
        || (r.failed && FailCounts.recorded(facts, r, node) >= r.migrationThreshold);
  }

  /** All equivalent instances of an anonymous clone, or else only the resource. */
  private static List<Resource> alike(Resource r) {
    return r.cloneOf()
        .filter(clone -> !clone.unique)
        .map(clone ->
            clone.primitives().stream()
                .filter(p -> p.definition.id().equals(r.definition.id()))
                .toList())
        .orElse(List.of(r));
  }
}
