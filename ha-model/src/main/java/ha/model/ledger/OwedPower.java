package ha.model.ledger;

import ha.model.NodeName;
import ha.model.snapshot.Standing;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;

/**
 * A node that was switched off to be fenced is owed its power, whoever leads by then. The record
 * says so by an attribute that no agent set, and that ends with the node's next life.
 */
public final class OwedPower {
  /** Name of the attribute. */
  public static final String ATTRIBUTE = "#power";

  private static final String OWED = "owed";

  private OwedPower() {}

  /** That the node is to be switched on again; follows the word that it is off. */
  public static LedgerEntry begins(Instant at, NodeName node) {
    return entry(at, node, Optional.of(OWED));
  }

  /**
   * That this has ended.
   *
   * @param staysOff why it was in vain; empty if the node has power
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

  /** Whether somebody has to switch the node on. */
  public static boolean isOwed(ClusterRecord record, NodeName node) {
    return value(record, node).equals(Optional.of(OWED));
  }

  /** Why it could not be switched on; empty if nobody failed to. */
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
