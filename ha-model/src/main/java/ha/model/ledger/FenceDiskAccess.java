package ha.model.ledger;

import ha.model.NodeName;
import java.util.Collections;
import java.util.Map;

/** A node's report on whether it can be fenced through its fence disks. */
public enum FenceDiskAccess {
  READABLE,
  UNREADABLE;

  public static final String ATTRIBUTE = "#fence-disk";

  public static FenceDiskAccess of(boolean readable) {
    return readable ? READABLE : UNREADABLE;
  }

  public boolean isReportedBy(NodeName node, ClusterRecord record) {
    return isIn(record.attributes().getOrDefault(node, Collections.emptySortedMap()));
  }

  public boolean isIn(Map<String, String> attributes) {
    return name().equals(attributes.get(ATTRIBUTE));
  }
}
