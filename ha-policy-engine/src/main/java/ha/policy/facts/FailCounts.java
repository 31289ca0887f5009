package ha.policy.facts;

import ha.model.ResourceId;
import ha.model.definition.OperationDefinition;
import ha.model.definition.OptionNames;
import ha.model.history.OperationOutcome;
import ha.model.snapshot.NodeState.FailureCount;
import ha.model.snapshot.OperationRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** How often a resource failed on a node. */
public final class FailCounts {
  private FailCounts() {}

  /** The resource's fail count on the node, or 0 if the failures have expired. */
  public static int effective(DecisionFacts facts, Resource r, Node node) {
    if (expired(facts, r, node)) {
      return 0;
    }
    return recorded(facts, r, node);
  }

  /** Whether the failures are all older than the resource's failure-timeout. */
  public static boolean expired(DecisionFacts facts, Resource r, Node node) {
    if (r.failureTimeout.isZero() || r.failureTimeout.isNegative() || r.blocked) {
      return false;
    }
    List<FailureCount> failures = failures(r, node);
    return !failures.isEmpty()
        && failures.stream()
            .allMatch(f ->
                f.last().isAfter(Instant.EPOCH) && isOlder(facts, node, f.last(), r.failureTimeout))
        && !waitsForPerson(r, node);
  }

  /** Whether an operation with on-fail=block failed on its last run. That never expires. */
  private static boolean waitsForPerson(Resource r, Node node) {
    return OperationOptions.operations(r).stream()
        .filter(o -> "block".equals(OperationOptions.written(o, OptionNames.Operation.ON_FAIL)))
        .anyMatch(o -> failedLast(r, node, o));
  }

  private static boolean failedLast(Resource r, Node node, OperationDefinition operation) {
    return node.history().stream()
        .filter(op -> means(op.resource(), r))
        .filter(op -> op.operation().equals(operation.name()))
        .filter(op -> op.interval().equals(operation.interval()))
        .max(Comparator.comparingInt(OperationRecord::callId))
        .filter(op -> OperationOutcome.of(op).isFailure())
        .isPresent();
  }

  /** Whether the node's history has an operation that is older than the failure-timeout. */
  public static boolean oldHistory(DecisionFacts facts, Resource r, Node node) {
    return node.history().stream()
        .anyMatch(op -> means(op.resource(), r) && old(facts, r, node, op));
  }

  /** Whether the operation is older than the resource's failure-timeout. */
  static boolean old(DecisionFacts facts, Resource r, Node node, OperationRecord op) {
    return op.lastChange()
        .or(() -> op.timing().lastRun())
        .map(t -> isOlder(facts, node, t, r.failureTimeout))
        .orElse(false);
  }

  /**
   * Whether a time is at least {@code age} ago. A time that far in the future also counts, so that
   * a clock that was set back does not prolong the wait. Pacemaker has no such rule.
   */
  static boolean isOlder(DecisionFacts facts, Node node, Instant time, Duration age) {
    Duration elapsed = Duration.between(time, facts.now);
    return (HistoryReader.isPacemakers(node.attributes) ? elapsed : elapsed.abs()).compareTo(age)
        >= 0;
  }

  /** All failures recorded, saturating at INFINITY. */
  public static int recorded(DecisionFacts facts, Resource r, Node node) {
    return sum(facts, node, failures(r, node));
  }

  static int sum(DecisionFacts facts, Node node, List<FailureCount> failures) {
    if (failures.isEmpty()) {
      return 0;
    }
    // Pacemaker has already recorded a failed start as INFINITY if it was fatal then.
    boolean startsCount =
        facts.options.startFailureIsFatal() && !HistoryReader.isPacemakers(node.attributes);
    int sum = 0;
    for (FailureCount failure : failures) {
      boolean fatal =
          failure.isCrashLoop()
              || (failure.operation().equals("start")
                  && startsCount
                  && failure.count().value() > 0);
      sum = Scores.sum(sum, fatal ? Scores.INFINITY : failure.count().value());
    }
    return sum;
  }

  /**
   * Whether the resource is in a crash loop on more than one node. Its retries must not move the
   * healthy resources that it depends on back and forth.
   */
  static boolean movingDidNotHelp(DecisionFacts facts, Resource r) {
    int nodes = 0;
    for (Node node : facts.nodes) {
      List<FailureCount> failures = node.failuresOf(r.plainId.value());
      nodes += !failures.isEmpty() && failures.stream().anyMatch(FailureCount::isCrashLoop) ? 1 : 0;
    }
    return nodes > 1;
  }

  /**
   * The failure of the resource, or of another instance of it, that got the node fenced. It is not
   * among {@link #failures}, because no option and no timeout applies to it.
   */
  public static Optional<FailureCount> causedFence(Resource r, Node node) {
    for (FailureCount failure : node.failuresOf(r.plainId.value())) {
      if (failure.causedFence()) {
        return Optional.of(failure);
      }
    }
    return Optional.empty();
  }

  /** The recorded failures of the resource on the node. */
  public static List<FailureCount> failures(Resource r, Node node) {
    List<FailureCount> alike = node.failuresOf(r.plainId.value());
    if (alike.isEmpty()) {
      return alike;
    }
    return alike.stream()
        .filter(f -> means(f.resource(), r) && f.count().value() > 0 && !f.causedFence())
        .toList();
  }

  private static boolean means(ResourceId id, Resource r) {
    return id.equals(r.id) || (!r.unique && id.base().equals(r.id.base()));
  }
}
