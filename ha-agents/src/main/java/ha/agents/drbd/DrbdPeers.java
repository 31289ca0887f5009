package ha.agents.drbd;

import ha.agents.AgentCall;
import ha.agents.ClusterView;
import ha.agents.ClusterView.Facts;
import ha.host.drbd.DrbdConf;
import ha.host.drbd.DrbdState;
import ha.host.drbd.DrbdState.Connection;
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
 * The cluster's view of the peer nodes of a DRBD resource.
 *
 * @param nodes the state of each node, including this one; empty if unknown
 * @param present the nodes whose replica is up and may be written to
 * @param configuration the settings in {@code drbd.conf}; not read while replicas are in sync
 * @param waitsForLink the replica is StandAlone only because its link lacks the address or stalls
 */
record DrbdPeers(
    SortedMap<NodeName, Standing> nodes,
    Set<NodeName> present,
    NodeName self,
    DrbdConf configuration,
    boolean waitsForLink) {
  static DrbdPeers of(Facts facts, AgentCall call, DrbdConf configuration) {
    return new DrbdPeers(
        facts.nodes(), facts.present(call.resource()), call.node(), configuration, false);
  }

  /** The view for a promotion, in which a missing address or a hold counts as a cut cable. */
  static DrbdPeers forPromotion(
      ClusterView cluster, Facts facts, AgentCall call, Drbd drbd, DrbdState state, boolean held)
      throws InterruptedException {
    return new DrbdPeers(
        facts.nodes(),
        facts.present(call.resource()),
        call.node(),
        drbd.configuration(state),
        !state.isPrimary()
            && (held || drbd.waitsForAddress(state))
            && !cluster.hasSplitBrain(call.resource()));
  }

  /** True if the replica may be StandAlone because DRBD has refused the peer's data. */
  boolean mayHaveDiverged(DrbdState state) {
    return state.isGivenUp() && !waitsForLink;
  }

  /**
   * The nodes that could write to their replica without this node noticing: those that are
   * disconnected, not off and not {@linkplain #idle idle}.
   */
  SortedMap<NodeName, Standing> apart(DrbdState state) {
    SortedMap<NodeName, Standing> apart = missing(state);
    apart.keySet().removeAll(idle(state));
    return apart;
  }

  /**
   * The members whose replica cannot be written to, because it is stopped (for example after a
   * failed start) or marked outdated. They must be marked outdated before this node writes without
   * them.
   *
   * <p>Empty after a split brain, because the local replica may itself have missed writes, and
   * while the settings are unknown.
   */
  SortedSet<NodeName> idle(DrbdState state) {
    SortedSet<NodeName> idle = new TreeSet<>();
    if (!mayHaveDiverged(state) && !configuration.equals(DrbdConf.UNKNOWN)) {
      missing(state)
          .forEach((node, standing) -> {
            if (standing == Standing.MEMBER && !present.contains(node)) {
              idle.add(node);
            }
          });
    }
    return idle;
  }

  /** The nodes whose replica is disconnected, including nodes that are off. */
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
    if (state.connections().isEmpty() && !state.single()) {
      others().forEach((node, standing) -> addUnlessOff(missing, node, standing));
    }
    return missing;
  }

  /** True if the settings are known, and let a Primary write alone without asking the cluster. */
  boolean lacksFencing() {
    return !configuration.equals(DrbdConf.UNKNOWN) && !configuration.isFenced();
  }

  /** True if the node states could be queried. */
  boolean areKnown() {
    return !nodes.isEmpty();
  }

  /** A message that lists the nodes in {@code apart} with their states. */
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
   * The nodes to which a connection may lead. Empty for a diskless host or a host outside the
   * cluster, such as a witness, because nothing is promoted there. If the peer cannot be
   * identified, as in DRBD 8.4, it may be any other node.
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
    // An unknown name proves an external host only if drbd.conf uses the cluster's node names.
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

  /** True if this replica is connected to all other replicas in the cluster. */
  boolean areConnected(DrbdState state) {
    return state.isConnected()
        || (areKnown()
            && away(state).isEmpty()
            && state.connections().stream().anyMatch(c -> c.isConnected() && !c.client()));
  }
}
