package ha.core.api.request;

import ha.model.NodeName;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A request to check a node's fence devices immediately. It is stored as an attribute of that node,
 * so that every member sees it and runs the check once.
 */
public final class FenceTestRequest {
  private static final String ATTRIBUTE = "#fence-test";

  private SortedMap<NodeName, String> known = new TreeMap<>();

  /** The log entry for the request. */
  public static LedgerEntry entry(NodeName node, Instant at, String author) {
    return new LedgerEntry.AttributeChanged(
        at, node, ATTRIBUTE, Optional.of(at.toString()), author);
  }

  /** The nodes with a new request since the previous call. */
  public SortedSet<NodeName> in(ClusterRecord record) {
    TreeSet<NodeName> wanted = new TreeSet<>();
    TreeMap<NodeName, String> present = new TreeMap<>();
    for (Map.Entry<NodeName, SortedMap<String, String>> node : record.attributes().entrySet()) {
      String value = node.getValue().get(ATTRIBUTE);
      if (value != null) {
        present.put(node.getKey(), value);
        if (!value.equals(known.get(node.getKey()))) {
          wanted.add(node.getKey());
        }
      }
    }
    known = present;
    return wanted;
  }
}
