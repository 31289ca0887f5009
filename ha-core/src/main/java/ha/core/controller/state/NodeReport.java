package ha.core.controller.state;

import ha.model.FixedMap;
import ha.model.history.OperationOutcome;
import ha.model.json.JsonText;
import ha.model.snapshot.OperationRecord;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The state that a member reports when a term begins.
 *
 * @param version number of the newest change that the report contains
 * @param history latest results in this incarnation, including monitors that failed until a stop
 * @param attributes the attributes that agents set on the node in this incarnation
 * @param leaving whether the node has asked to leave
 * @param arrivals the incoming live migrations
 * @param leftovers resources that may run and have no history, until they are probed
 */
public record NodeReport(
    long version,
    List<OperationRecord> history,
    List<InFlight> inFlight,
    SortedMap<String, String> attributes,
    boolean leaving,
    List<IncomingMigration> arrivals,
    List<OrphanedResource> leftovers) {
  public static final NodeReport EMPTY =
      new NodeReport(0, List.of(), List.of(), new TreeMap<>(), false, List.of());

  public NodeReport {
    history = List.copyOf(history);
    inFlight = List.copyOf(inFlight);
    arrivals = List.copyOf(arrivals);
    leftovers = List.copyOf(leftovers);
    attributes = FixedMap.copyOf(attributes);
  }

  /** A report without leftovers. */
  public NodeReport(
      long version,
      List<OperationRecord> history,
      List<InFlight> inFlight,
      SortedMap<String, String> attributes,
      boolean leaving,
      List<IncomingMigration> arrivals) {
    this(version, history, inFlight, attributes, leaving, arrivals, List.of());
  }

  /** Parses the wire format. An empty text is an empty report. */
  public static NodeReport of(JsonText text) {
    return text.isEmpty() ? EMPTY : text.as(NodeReport.class);
  }

  /** The names of resources whose probe failed. Such failures are not in the fail count. */
  public SortedSet<String> unusable() {
    TreeSet<String> names = new TreeSet<>();
    for (OperationRecord record : history) {
      if (record.key().probes() && OperationOutcome.of(record).isFailure()) {
        names.add(record.resource().base());
      }
    }
    return names;
  }
}
