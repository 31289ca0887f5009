package ha.model.ledger;

import java.util.Map;

/** Finds a hanging disk in the attributes in which a node's agents report their replicas. */
public final class StalledDisks {
  /** The word in such a report. */
  public static final String WORD = " stalled=disk";

  private StalledDisks() {}

  public static boolean areIn(Map<String, String> attributes) {
    return attributes.entrySet().stream()
        .anyMatch(one -> one.getKey().startsWith("drbd-") && one.getValue().contains(WORD));
  }
}
