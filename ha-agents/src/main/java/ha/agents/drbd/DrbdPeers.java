package ha.agents.drbd;

import ha.agents.AgentCall;
import ha.agents.ClusterView;
import ha.agents.ClusterView.Facts;
import ha.agents.drbd.DrbdState.Connection;
import ha.model.NodeName;
import ha.model.snapshot.Standing;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The nodes at the other ends of a resource's connections, as the cluster knows them.
 *
 * @param nodes how each node stands, this one too; empty if that cannot be told
 * @param present where a replica is up and may be written
 * @param configuration what {@code drbd.conf} says; read only where a connection is missing
 */
record DrbdPeers(
    SortedMap<NodeName, Standing> nodes,
    Set<NodeName> present,
    NodeName self,
    DrbdConf configuration) {
  static DrbdPeers of(Facts facts, AgentCall call, DrbdConf configuration) {
    return new DrbdPeers(facts.nodes(), facts.present(call.resource()), call.node(), configuration);
  }

  /**
   * Nodes whose replica may be written without this node learning of it: neither connected nor off,
   * nor idle.
   */
  SortedMap<NodeName, Standing> apart(DrbdState state) {
    SortedMap<NodeName, Standing> apart = missing(state);
    apart.keySet().removeAll(idle(state));
    return apart;
  }

  /**
   * Members whose replica nobody can write, for it is stopped, as after {@code hactl standby}, or
   * on record as behind. Before anything is written here without them, the cluster must know that
   * they are behind. There are none where it is not known that the replica here missed nothing:
   * after a split brain, or where the cluster is not asked when a connection is lost.
   */
  SortedSet<NodeName> idle(DrbdState state) {
    SortedSet<NodeName> idle = new TreeSet<>();
    if (!state.isGivenUp() && configuration.asksCluster()) {
      missing(state)
          .forEach((node, standing) -> {
            if (standing == Standing.MEMBER && !present.contains(node)) {
              idle.add(node);
            }
          });
    }
    return idle;
  }

  /** Nodes whose replica is not connected, off or not. */
  SortedSet<NodeName> away(DrbdState state) {
    SortedSet<NodeName> away = new TreeSet<>();
    for (Connection connection : state.connections()) {
      if (!connection.isConnected()) {
        away.addAll(at(connection).keySet());
      }
    }
    state.connections().stream()
        .filter(Connection::isConnected)
        .forEach(connection -> away.removeIf(n -> n.value().equals(connection.peer())));
    return away;
  }

  /** Nodes that are neither connected nor off. */
  SortedMap<NodeName, Standing> missing(DrbdState state) {
    SortedMap<NodeName, Standing> missing = new TreeMap<>();
    for (Connection connection : state.connections()) {
      if (!connection.isConnected()) {
        at(connection).forEach((node, standing) -> addUnlessOff(missing, node, standing));
      }
    }
    if (state.connections().isEmpty()) {
      others().forEach((node, standing) -> addUnlessOff(missing, node, standing));
    }
    return missing;
  }

  /** Whether the other nodes could be asked for. */
  boolean areKnown() {
    return !nodes.isEmpty();
  }

  /** Why {@code apart} is not off, for people: "bob is lost, but not confirmed off". */
  static String sentence(SortedMap<NodeName, Standing> apart) {
    List<String> each =
        apart.entrySet().stream()
            .map(e -> e.getKey() + " (" + e.getValue().name().toLowerCase(Locale.ROOT) + ")")
            .toList();
    return String.join(", ", each) + " is neither connected nor confirmed to be powered off";
  }

  private static void addUnlessOff(
      SortedMap<NodeName, Standing> missing, NodeName node, Standing standing) {
    if (!ClusterView.isOff(standing)) {
      missing.put(node, standing);
    }
  }

  /**
   * The nodes that a connection may lead to. Nobody is at the end of one to a machine without data,
   * or outside of the cluster, as a witness is: nothing is promoted there. Where the peer has no
   * name that tells, as in 8.4, it may be any other node.
   */
  SortedMap<NodeName, Standing> at(Connection connection) {
    String host = configuration.numbers().getOrDefault(connection.number(), connection.peer());
    SortedMap<NodeName, Standing> others = others();
    SortedMap<NodeName, Standing> found = new TreeMap<>();
    if (connection.client() || configuration.diskless().contains(host)) {
      return found;
    }
    Optional<NodeName> named =
        nodes.keySet().stream().filter(n -> n.value().equals(host) && !n.equals(self)).findFirst();
    if (named.isPresent()) {
      found.put(named.get(), nodes.getOrDefault(named.get(), Standing.UNSEEN));
      return found;
    }
    // Only where drbd.conf has the cluster's names is a strange one that of a stranger.
    boolean outside =
        configuration.hosts().contains(host)
            && others.keySet().stream().anyMatch(n -> configuration.hosts().contains(n.value()));
    return outside ? found : others;
  }

  /** All other nodes that hold a replica, or may do so. */
  private SortedMap<NodeName, Standing> others() {
    SortedMap<NodeName, Standing> others = new TreeMap<>(nodes);
    others.remove(self);
    Set<String> hosts = configuration.hosts();
    if (others.keySet().stream().anyMatch(n -> hosts.contains(n.value()))) {
      others.keySet().removeIf(n -> !hosts.contains(n.value()));
    }
    others.keySet().removeIf(n -> configuration.diskless().contains(n.value()));
    return others;
  }

  /** Whether it is connected to all replicas that the cluster has. */
  boolean areConnected(DrbdState state) {
    return state.isConnected()
        || (areKnown()
            && away(state).isEmpty()
            && state.connections().stream().anyMatch(c -> c.isConnected() && !c.client()));
  }
}
