package ha.setup.doctor;

import ha.api.ClusterStatus;
import ha.api.NodeCheckup;
import ha.api.Reply;
import ha.model.NodeName;
import ha.model.yaml.syntax.Finding;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The input of the rules.
 *
 * @param configuration the warnings about the current configuration
 * @param hosts has no entry for an offline node
 */
public record DoctorFacts(
    ClusterStatus status,
    Reply<List<Finding>> configuration,
    SortedMap<NodeName, TimedCheckup> hosts) {
  /** A node's reply, with the caller's clock before and after the request. */
  public record TimedCheckup(Instant sent, Reply<NodeCheckup> reply, Instant received) {}

  /** The checkups that succeeded. */
  SortedMap<NodeName, NodeCheckup> checkups() {
    SortedMap<NodeName, NodeCheckup> done = new TreeMap<>();
    hosts.forEach(
        (node, host) -> host.reply().done().ifPresent(checkup -> done.put(node, checkup)));
    return done;
  }
}
