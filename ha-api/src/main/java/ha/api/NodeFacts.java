package ha.api;

import ha.model.FixedMap;
import ha.model.NodeName;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;

/**
 * Diagnostic data that only the node itself has.
 *
 * @param at the node's wall clock
 * @param facts named properties of the daemon, Java, the host and the state directory
 * @param log the latest lines of the daemon's log, oldest first
 * @param blackBox all lines of the black box, oldest first
 */
public record NodeFacts(
    NodeName node,
    Instant at,
    SortedMap<String, String> facts,
    List<String> log,
    List<String> blackBox) {
  public NodeFacts {
    facts = FixedMap.copyOf(facts);
    log = List.copyOf(log);
    blackBox = List.copyOf(blackBox);
  }
}
