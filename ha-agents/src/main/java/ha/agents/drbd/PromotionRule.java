package ha.agents.drbd;

import ha.host.drbd.DrbdState;
import ha.model.NodeName;
import ha.model.snapshot.Standing;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Decides whether a replica may be promoted (safety rule S1). It must have the latest data, and
 * every replica that could diverge from it must be on a node that is confirmed off.
 *
 * <p>A replica that was cut off from its peers reports Consistent instead of UpToDate. That is
 * enough if all peers are off, because DRBD then asks the cluster, through its fence-peer handler,
 * whether newer data exists elsewhere.
 */
final class PromotionRule {
  private PromotionRule() {}

  /** Why the resource must not be promoted now; empty if it may. */
  static Optional<String> refusal(DrbdState state, DrbdPeers peers) {
    if (state.volumes().isEmpty()) {
      return Optional.of(state.resource() + " has no volume on this node");
    }
    boolean connected = state.isConnected();
    if (!connected && !peers.areKnown()) {
      return Optional.of(
          state.resource()
              + " is not connected to all peers, and the state of the peer nodes is unknown");
    }
    if (!peers.areConnected(state) && !state.single() && peers.lacksFencing()) {
      return Optional.of(
          state.resource()
              + " may lack writes of its peer, because drbd.conf does not have 'fencing"
              + " resource-and-stonith' and 'fence-peer had-fence-peer'");
    }
    SortedMap<NodeName, Standing> apart = peers.apart(state);
    if (!apart.isEmpty()) {
      return Optional.of(
          state.resource() + ": " + DrbdPeers.sentence(apart) + "; " + wayOut(state, peers));
    }
    boolean good = (connected && !state.single()) ? state.isUpToDate() : state.isConsistent();
    return good
        ? Optional.empty()
        : Optional.of(
            state.resource()
                + " is "
                + state.disks()
                + " on this node, not UpToDate; wait for the resynchronization, or see 'hactl drbd"
                + " status'");
  }

  private static String wayOut(DrbdState state, DrbdPeers peers) {
    if (peers.mayHaveDiverged(state)) {
      return "the connection is StandAlone (after a split brain or a manual disconnect); see hactl"
          + " drbd status";
    }
    return "repair the replication link, or run 'hactl fence confirm NODE' after the peer node is"
        + " powered off";
  }
}
