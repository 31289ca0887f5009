package ha.model.snapshot;

import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Facts about one node.
 *
 * @param attributes transient and permanent attributes, which override the configured ones
 * @param history the operations that ran in this incarnation of the node, oldest first
 * @param failures fail counts by resource and operation
 * @param fenceWanted whether a fence of this node was requested
 */
public record NodeState(
    NodeName name,
    Standing standing,
    SortedMap<String, String> attributes,
    List<OperationRecord> history,
    List<FailureCount> failures,
    boolean fenceWanted) {
  public NodeState {
    attributes = FixedMap.copyOf(attributes);
    history = List.copyOf(history);
    failures = List.copyOf(failures);
  }

  /**
   * The fail count of an operation and the time of its last failure.
   *
   * @param retryAt when the resource may be retried on the node; empty if that needs a cleanup
   */
  public record FailureCount(
      ResourceId resource,
      String operation,
      Duration interval,
      Score count,
      Instant last,
      Optional<Instant> retryAt,
      Optional<FailureBan> ban) {
    /** A failure without an automatic retry. */
    public FailureCount(
        ResourceId resource, String operation, Duration interval, Score count, Instant last) {
      this(resource, operation, interval, count, last, Optional.empty());
    }

    /** A failure without a {@link FailureBan}. */
    public FailureCount(
        ResourceId resource,
        String operation,
        Duration interval,
        Score count,
        Instant last,
        Optional<Instant> retryAt) {
      this(resource, operation, interval, count, last, retryAt, Optional.empty());
    }

    public boolean isCrashLoop() {
      return ban.equals(Optional.of(FailureBan.CRASH_LOOP));
    }

    /** Whether the failure got the node fenced, or is about to. */
    public boolean causedFence() {
      return ban.isPresent() && !isCrashLoop();
    }

    /** When the failure is cleared, if the retry succeeded and the resource still runs there. */
    public Optional<Instant> forgottenAt() {
      return retryAt.map(at ->
          at.plus(
              isCrashLoop() ? FailureBan.STABLE_AFTER.plus(interval) : Duration.between(last, at)));
    }
  }
}
