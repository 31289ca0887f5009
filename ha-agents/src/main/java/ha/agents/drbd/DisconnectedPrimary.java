package ha.agents.drbd;

import ha.agents.AgentCall;
import ha.agents.ClusterView;
import ha.agents.ClusterView.Facts;
import ha.host.drbd.DrbdAction;
import ha.host.drbd.DrbdConf;
import ha.host.drbd.DrbdState;
import ha.model.NodeName;
import ha.model.ResourceId;
import java.time.Duration;
import java.util.Map;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * Marks the disconnected peers of a promoted replica as outdated, and resumes I/O.
 *
 * <p>DRBD's fence-peer handler normally does this. This class is the fallback if the handler has
 * not been added yet, has given up or was killed. DRBD does not call the handler again, and would
 * suspend all writes until the peer reconnects.
 */
final class DisconnectedPrimary {
  /** The handler polls the cluster twice per second. */
  private static final Duration HANDLER_POLL = Duration.ofMillis(500);

  private static final int HANDLER_POLLS = 4;

  private final ClusterView cluster;

  /** The requests made since the connection was lost, so that each peer is marked only once. */
  private final Map<ResourceId, OutdatedPeers> declared = new ConcurrentHashMap<>();

  DisconnectedPrimary(ClusterView cluster) {
    this.cluster = cluster;
  }

  /**
   * @param facts the cluster state, read before {@code state}
   */
  void see(AgentCall call, Drbd drbd, Facts facts, DrbdState state) throws InterruptedException {
    if (!state.isPrimary() || state.isConnected()) {
      declared.remove(call.resource());
      return;
    }
    DrbdPeers peers = DrbdPeers.of(facts, call, drbd.configuration(state));
    boolean held = state.isHeldByFencing();
    BooleanSupplier alone = () -> cluster.continuesAlone(call.resource());
    if (held && !peers.areKnown() && state.isUpToDate() && alone.getAsBoolean()) {
      resumeAfterHandler(call, drbd, state, alone);
      return;
    }
    if (held
        && !peers.areKnown()
        && state.isUpToDate()
        && !state.isGivenUp()
        && cluster.record().volume(new ResourceId(call.resource().base())).isPresent()
        && cluster.isIsolated()) {
      // No write can then bypass the local disk, so the replica stays usable after a watchdog
      // reset.
      drbd.adminBriefly(DrbdAction.DISCONNECT);
    }
    SortedSet<NodeName> away = peers.away(state);
    if (!peers.areKnown() || (!held && (away.isEmpty() || peers.configuration().isFenced()))) {
      return;
    }
    // A managed volume has one peer and a handler. If drbdadm was too slow to name the peer, a mark
    // could hit a node without a replica, and would never be lifted.
    if (away.size() > 1
        && peers.configuration().equals(DrbdConf.UNKNOWN)
        && cluster.record().volume(new ResourceId(call.resource().base())).isPresent()) {
      return;
    }
    OutdatedPeers marks =
        declared.computeIfAbsent(
            call.resource(), r -> new OutdatedPeers(cluster, state.resource(), call.clock()));
    BooleanSupplier allBehind = () -> marks.refusal(away).isEmpty();
    if (allBehind.getAsBoolean() && held) {
      resumeAfterHandler(call, drbd, state, allBehind);
    }
  }

  /**
   * Lets a running handler finish, because it waits for the same permission. If both resume I/O at
   * the same moment, DRBD 8.4 starts two data generations, and later reports a split brain.
   */
  private static void resumeAfterHandler(
      AgentCall call, Drbd drbd, DrbdState state, BooleanSupplier stillPermitted)
      throws InterruptedException {
    for (int poll = 0; poll < HANDLER_POLLS && call.pause(HANDLER_POLL); poll++) {
      if (drbd.look() instanceof Drbd.Found.There(DrbdState now) && !now.isHeldByFencing()) {
        return;
      }
    }
    if (stillPermitted.getAsBoolean()) {
      drbd.resumeIo(state);
    }
  }
}
