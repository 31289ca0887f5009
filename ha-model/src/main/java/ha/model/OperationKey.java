package ha.model;

import java.time.Duration;
import java.util.Comparator;

/**
 * Identifies an operation of a resource, independent of the node.
 *
 * @param resource the instance's name on the node, such as {@code disk:0}
 * @param operation {@code start}, {@code stop}, {@code monitor} …
 * @param interval zero for a non-recurring operation
 */
public record OperationKey(ResourceId resource, String operation, Duration interval)
    implements Comparable<OperationKey> {
  private static final Comparator<OperationKey> ORDER =
      Comparator.comparing(OperationKey::resource)
          .thenComparing(OperationKey::operation)
          .thenComparing(OperationKey::interval);

  /** Whether the operation repeats until it is canceled. */
  public boolean recurs() {
    return !interval.isZero();
  }

  /** Whether this is a probe (a one-time monitor). */
  public boolean probes() {
    return operation.equals("monitor") && interval.isZero();
  }

  @Override
  public int compareTo(OperationKey other) {
    return ORDER.compare(this, other);
  }
}
