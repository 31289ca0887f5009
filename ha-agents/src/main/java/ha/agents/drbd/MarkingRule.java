package ha.agents.drbd;

import ha.host.drbd.DrbdState;
import ha.host.drbd.DrbdState.Connection;
import ha.model.NodeName;
import ha.model.ledger.OutdatedCause;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides from one node's DRBD state which replicas miss writes, and which have all of them (S15).
 *
 * <p>The disk state {@code UpToDate} alone proves nothing. A disconnected replica keeps that state,
 * and a stale one gets it when it connects to a peer that has no disk.
 *
 * @param marked the nodes whose replica was marked as outdated before the state was queried
 */
record MarkingRule(DrbdState state, DrbdPeers peers, Set<NodeName> marked) {
  /** Excludes the states that a healthy disk passes through while DRBD connects. */
  private static final Set<String> NOT_CURRENT =
      Set.of(DrbdState.DISKLESS, "Failed", DrbdState.INCONSISTENT);

  /**
   * The peers that need a mark, whether or not they have one.
   *
   * @param writes whether the local replica is promoted, or is about to be
   */
  SortedMap<NodeName, OutdatedCause> outdatedPeers(boolean writes) {
    SortedMap<NodeName, OutdatedCause> outdated = new TreeMap<>();
    if (!state.isConsistent() || marked.contains(peers.self())) {
      return outdated;
    }
    for (Connection connection : state.connections()) {
      boolean misses =
          connection.isConnected()
              ? connection.peerDisks().stream().anyMatch(NOT_CURRENT::contains)
              : writes;
      var nodes = peers.at(connection);
      // A mark on a node that has no replica would never be lifted.
      if (misses && nodes.size() == 1) {
        outdated.put(
            nodes.firstKey(),
            connection.isConnected() ? OutdatedCause.DISK_NOT_CURRENT : OutdatedCause.DISCONNECTED);
      }
    }
    return outdated;
  }

  /** The nodes, including this one, whose replica has every write as far as this node can see. */
  Set<NodeName> current() {
    Set<NodeName> current = new TreeSet<>();
    boolean compared = areAllCompared();
    if (state.isUpToDate()
        && (compared
            || state.connections().stream()
                .anyMatch(c -> c.isConnected() && isWriter(c.isPeerPrimary(), c.peerDisks())))) {
      current.add(peers.self());
    }
    if (compared || isWriter(state.isPrimary(), ownDisks())) {
      state.connections().stream()
          .filter(c -> c.isConnected() && c.isPeerUpToDate())
          .forEach(c -> current.addAll(peers.at(c).keySet()));
    }
    return current;
  }

  /** A Primary without a disk connects only to the generation of the data that it has used. */
  private static boolean isWriter(boolean primary, List<String> disks) {
    return primary && areUpToDateOr(DrbdState.DISKLESS, disks);
  }

  private static boolean areUpToDateOr(String other, List<String> disks) {
    return !disks.isEmpty()
        && disks.stream().allMatch(disk -> disk.equals(DrbdState.UP_TO_DATE) || disk.equals(other));
  }

  private List<String> ownDisks() {
    return state.volumes().stream().map(DrbdState.Volume::disk).toList();
  }

  /** Whether DRBD has compared the generations of all disks, and has chosen the newest. */
  private boolean areAllCompared() {
    return peers.areConnected(state)
        && isCompared(ownDisks(), Set.of(peers.self()))
        && state.connections().stream()
            .filter(c -> c.isConnected() && !c.client())
            .allMatch(c -> isCompared(c.peerDisks(), peers.at(c).keySet()));
  }

  /** If all replicas are marked, the source of a resynchronization need not wait for its end. */
  private boolean isCompared(List<String> disks, Set<NodeName> nodes) {
    return areUpToDateOr(DrbdState.INCONSISTENT, disks)
        && (!disks.contains(DrbdState.INCONSISTENT) || nodes.stream().anyMatch(marked::contains));
  }
}
