package ha.agents.drbd;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.ClusterView;
import ha.agents.ClusterView.Facts;
import ha.agents.drbd.ReconnectionPolicy.LinkFacts;
import ha.agents.drbd.ReconnectionPolicy.PeerNode;
import ha.host.drbd.DrbdAction;
import ha.host.drbd.DrbdConf;
import ha.host.drbd.DrbdDump.DrbdAddress;
import ha.host.drbd.DrbdState;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.OperatorOverride;
import ha.model.snapshot.Standing;
import ha.model.vm.UplinkReport;
import ha.model.volume.ReplicationHold;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Disconnects a replica as {@link ReconnectionPolicy} decides, and otherwise reconnects a {@code
 * StandAlone} one. DRBD gives up a connection if it cannot bind its address, or if the settings of
 * the two sides differ for a moment. Thread-safe.
 */
final class Reconnection {
  private static final Logger LOG = LoggerFactory.getLogger(Reconnection.class);

  /** A failed attempt is a DRBD event, which starts the next monitor immediately. */
  private static final Duration MIN_INTERVAL = Duration.ofSeconds(5);

  private final ClusterView cluster;
  private final Map<String, ReconnectionPolicy> policies = new ConcurrentHashMap<>();
  private final Map<String, MonoTime> notBefore = new ConcurrentHashMap<>();
  private final Map<String, String> lastReason = new ConcurrentHashMap<>();

  Reconnection(ClusterView cluster) {
    this.cluster = cluster;
  }

  /** Handles a connection state from DRBD's events. Returns immediately. */
  void observe(String resource, String connection, MonoTime now) {
    policies.computeIfAbsent(resource, _ -> new ReconnectionPolicy(now)).observe(connection, now);
  }

  /** Call this when the replica is stopped. */
  void forget(AgentCall call, Drbd drbd) {
    policies.remove(drbd.name());
    publish(call, Optional.empty());
  }

  /** Whether the replica is StandAlone because of a hold, and not because its data has diverged. */
  boolean isHolding(DrbdState state) {
    ReconnectionPolicy policy = policies.get(state.resource());
    return state.isGivenUp() && policy != null && policy.isHolding();
  }

  /** Whether a stall needs the attention of the next monitor, even if DRBD reports no change. */
  boolean hasOpenStall(DrbdState state) {
    ReconnectionPolicy policy = policies.get(state.resource());
    return policy != null && policy.needsDecision();
  }

  /**
   * Begins, continues or ends a hold. This comes first in a monitor, because writes are waiting.
   */
  void holdIfStalled(AgentCall call, Drbd drbd, DrbdState state, Facts facts, boolean diskHangs)
      throws InterruptedException {
    ReconnectionPolicy policy = policies.get(state.resource());
    if (policy == null || !policy.needsDecision()) {
      publish(call, Optional.empty());
      return;
    }
    DrbdPeers peers = DrbdPeers.of(facts, call, drbd.configuration());
    if (peers.configuration().equals(DrbdConf.UNKNOWN) && policy.isHolding() && !diskHangs) {
      return; // drbdadm does not answer, so it could not connect either.
    }
    List<String> addresses = drbd.addresses().stream().map(DrbdAddress::host).toList();
    var link =
        new LinkFacts(
            state.isGivenUp(),
            state.isPrimary(),
            !diskHangs && isSeparable(call, drbd, state, peers),
            state.isHeldByFencing(),
            peerNode(state, peers),
            addresses.stream().anyMatch(cluster::dropsLargePackets),
            isMoveWanted(call.node()));
    Optional<ReplicationHold> hold =
        policy.decide(link, call.clock().now()).map(cause -> new ReplicationHold(cause, addresses));
    if (hold.isPresent() && !state.isGivenUp() && !cluster.isUnmanaged(call.resource())) {
      // Without force, the request to the peer would wait behind the stalled writes.
      AgentResult result = drbd.adminBriefly(DrbdAction.FORCE_DISCONNECT);
      LOG.warn(
          "{}: {}; {}",
          state.resource(),
          hold.get().text(),
          result instanceof AgentResult.Ok ? "the replica is disconnected" : result.reason());
    }
    publish(call, hold.filter(_ -> state.isGivenUp()));
  }

  private boolean isSeparable(AgentCall call, Drbd drbd, DrbdState state, DrbdPeers peers)
      throws InterruptedException {
    Set<NodeName> marked = cluster.outdatedReplicas(call.resource()).keySet();
    if (state.connections().size() > 1
        || !peers.configuration().isFenced()
        || !state.isUpToDate()
        || state.hasPrimaryPeer()
        || marked.contains(call.node())) {
      return false;
    }
    if (!marked.isEmpty() && !state.isHeldByFencing()) {
      return true;
    }
    // The role of a disconnected peer is unknown, and that of a connected one may be changing.
    return state.isPrimary()
        && "1".equals(call.environment().getOrDefault("OCF_RESKEY_CRM_meta_promoted_max", "1"))
        && !drbd.allowsTwoPrimaries();
  }

  private static PeerNode peerNode(DrbdState state, DrbdPeers peers) {
    if (!peers.areKnown()) {
      return PeerNode.UNKNOWN;
    }
    return state.connections().stream()
            .anyMatch(connection -> peers.at(connection).containsValue(Standing.MEMBER))
        ? PeerNode.ONLINE
        : PeerNode.OFFLINE;
  }

  private boolean isMoveWanted(NodeName self) {
    ClusterRecord record = cluster.record();
    return record.override(new OperatorOverride.Standby(self, Optional.empty()).key()).isPresent()
        || UplinkReport.hasLoss(
            record.attributes().getOrDefault(self, Collections.emptySortedMap()));
  }

  private static void publish(AgentCall call, Optional<ReplicationHold> hold) {
    call.attributes()
        .set(ReplicationHold.attribute(call.resource()), hold.map(ReplicationHold::write));
  }

  void attempt(AgentCall call, Drbd drbd, DrbdState state) throws InterruptedException {
    MonoTime now = call.clock().now();
    if (!state.isGivenUp()
        || isHolding(state)
        || now.before(notBefore.getOrDefault(state.resource(), now))
        || cluster.hasSplitBrain(call.resource())) {
      return;
    }
    notBefore.put(state.resource(), now.plus(MIN_INTERVAL));
    AgentResult result = drbd.adminBriefly(DrbdAction.CONNECT);
    String previous = lastReason.put(state.resource(), result.reason());
    if (!(result instanceof AgentResult.Ok) && !result.reason().equals(previous)) {
      LOG.warn(
          "{} is not reconnected; the next monitor retries: {}", state.resource(), result.reason());
    }
  }
}
