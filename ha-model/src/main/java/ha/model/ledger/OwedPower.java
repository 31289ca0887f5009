package ha.model.ledger;

import ha.model.NodeName;
import ha.model.snapshot.Standing;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;

/**
 * Records that a fenced node must be powered on again, so that any later leader can do it. This is
 * an internal attribute that ends with the node's next incarnation.
 */
public final class OwedPower {
  public static final String ATTRIBUTE = "#power";

  private static final String OWED = "owed";

  private OwedPower() {}

  /** The entry for a pending power-on. It follows the fence confirmation. */
  public static LedgerEntry begins(Instant at, NodeName node) {
    return entry(at, node, Optional.of(OWED));
  }

  /**
   * The entry for the result of the power-on.
   *
   * @param staysOff the reason for a failure; empty if the node was powered on
   */
  public static LedgerEntry ended(Instant at, NodeName node, Optional<String> staysOff) {
    return entry(at, node, staysOff);
  }

  private static LedgerEntry entry(Instant at, NodeName node, Optional<String> value) {
    return new LedgerEntry.AttributeChanged(at, node, ATTRIBUTE, value, "cluster");
  }

  /** Whether the entry says that a node was powered on again, or why it was not. */
  static boolean isEnd(LedgerEntry.AttributeChanged entry) {
    return entry.attribute().equals(ATTRIBUTE) && !entry.value().equals(Optional.of(OWED));
  }

  /** Whether a power-on is pending. */
  public static boolean isOwed(ClusterRecord record, NodeName node) {
    return value(record, node).equals(Optional.of(OWED));
  }

  /** Why the node was not powered on. Empty if no failure is recorded. */
  public static Optional<String> staysOff(ClusterRecord record, NodeName node) {
    return value(record, node).filter(value -> !value.equals(OWED));
  }

  private static Optional<String> value(ClusterRecord record, NodeName node) {
    return record.node(node).standing() == Standing.FENCED
        ? Optional.ofNullable(
            record.attributes().getOrDefault(node, Collections.emptySortedMap()).get(ATTRIBUTE))
        : Optional.empty();
  }
}
