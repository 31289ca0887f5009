package ha.core.controller.state;

import ha.model.Durations;
import ha.model.NodeName;
import ha.model.history.OperationOutcome;
import ha.model.ledger.ClusterRecord.FailureFact;
import ha.model.snapshot.FailureBan;
import ha.model.snapshot.OperationRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Counts failures in quick succession for resources without a {@code migration-threshold}. */
public final class CrashLoops {
  /** Operations whose failure leads to a restart on the same node. */
  private static final Set<String> RESTARTING = Set.of("monitor", "start", "promote");

  private CrashLoops() {}

  /**
   * The length of the streak that this failure belongs to; empty if no limit applies.
   *
   * @param before the node's results for the resource before this one, oldest first
   */
  public static Optional<Integer> streak(
      OperationRecord failure,
      List<OperationRecord> before,
      NodeName node,
      ControllerView view,
      Instant at) {
    if (!RESTARTING.contains(failure.operation())
        || view.indexed().orElseThrow().hasMigrationThreshold(failure.resource(), at)) {
      return Optional.empty();
    }
    int earlier =
        view.record()
            .failure(failure.resource(), node, failure.operation(), failure.interval())
            .filter(fact -> isRecent(fact, at))
            .flatMap(FailureFact::streak)
            .orElse(0);
    return Optional.of(isRepeat(failure, before) ? Math.max(earlier, 1) : earlier + 1);
  }

  /** The time that a resource has to wait for its retry does not count. */
  private static boolean isRecent(FailureFact fact, Instant at) {
    Instant restarted = fact.retryAt().filter(_ -> fact.isCrashLoop()).orElse(fact.last());
    return at.isBefore(restarted.plus(FailureBan.STABLE_AFTER).plus(fact.interval()));
  }

  /** A monitor reports the same failure again until the resource is recovered. */
  private static boolean isRepeat(OperationRecord failure, List<OperationRecord> before) {
    for (OperationRecord op : before.reversed()) {
      if (op.key().equals(failure.key())) {
        return OperationOutcome.of(op).isFailure();
      } else if (InterruptedOperation.changesResource(op.operation())) {
        return false;
      }
    }
    return false;
  }

  /** The pause before the next start on the same node; it doubles with each further failure. */
  static Duration pause(int streak) {
    int doublings = Math.min(streak - FailureBan.CRASH_LOOP_FAILURES, 10);
    return Durations.min(
        FailureRules.FIRST_RETRY.multipliedBy(1L << doublings), FailureRules.MAX_RETRY);
  }
}
