package ha.model.ledger;

import ha.model.NodeName;
import ha.model.vm.NetworkEvidence;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Derives the {@link NetworkEvidence} from the reports of the members. */
public record GuestNetworks(ClusterRecord record) {
  /** The networks that any member tests. */
  public SortedSet<String> tested() {
    String prefix = NetworkProbeReport.PREFIX;
    SortedSet<String> networks = new TreeSet<>();
    for (NodeName node : record.members().keySet()) {
      attributes(node)
          .subMap(prefix, prefix + Character.MAX_VALUE)
          .keySet()
          .forEach(name -> networks.add(name.substring(prefix.length())));
    }
    return networks;
  }

  public SortedMap<NodeName, NetworkProbeReport> reports(String network) {
    SortedMap<NodeName, NetworkProbeReport> reports = new TreeMap<>();
    for (NodeName node : record.members().keySet()) {
      Optional.ofNullable(attributes(node).get(NetworkProbeReport.attribute(network)))
          .flatMap(NetworkProbeReport::parse)
          .ifPresent(report -> reports.put(node, report));
    }
    return reports;
  }

  /** The names of the peers that the node has ever reached through the network. */
  public List<String> reached(NodeName node, String network) {
    String names = attributes(node).getOrDefault(NetworkProbeReport.reachedAttribute(network), "");
    return names.isEmpty() ? List.of() : List.of(names.split(" ", -1));
  }

  /**
   * The evidence for the paths between all of {@code nodes}. Both ends must report a loss, because
   * a paused or overloaded peer sends no packets either.
   */
  public NetworkEvidence evidence(String network, Set<NodeName> nodes) {
    SortedMap<NodeName, NetworkProbeReport> reports = reports(network);
    reports.keySet().retainAll(nodes);
    SortedSet<NodeName> lost = new TreeSet<>();
    boolean passing = nodes.size() > 1 && reports.size() == nodes.size();
    for (var one : reports.entrySet()) {
      for (var other : reports.entrySet()) {
        if (!one.getKey().equals(other.getKey())) {
          passing &= one.getValue().passing().contains(other.getKey());
          if (hasLost(network, one, other.getKey()) && hasLost(network, other, one.getKey())) {
            lost.add(one.getKey());
          }
        }
      }
    }
    if (!lost.isEmpty()) {
      return new NetworkEvidence.PacketsLost(List.copyOf(lost));
    }
    return passing
        ? new NetworkEvidence.PacketsPass(
            Collections.min(reports.values().stream().map(NetworkProbeReport::at).toList()))
        : new NetworkEvidence.PacketsNotVerified();
  }

  private boolean hasLost(
      String network, Map.Entry<NodeName, NetworkProbeReport> node, NodeName peer) {
    return node.getValue().failing().contains(peer)
        && reached(node.getKey(), network).contains(peer.value());
  }

  private SortedMap<String, String> attributes(NodeName node) {
    return record.attributes().getOrDefault(node, Collections.emptySortedMap());
  }
}
