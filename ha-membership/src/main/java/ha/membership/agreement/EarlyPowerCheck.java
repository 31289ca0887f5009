package ha.membership.agreement;

import ha.model.MonoTime;
import ha.model.NodeName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Queries the power state of a member that has missed heartbeats for a quarter of the failure
 * detection timeout. If the member is off for another quarter, it is declared lost immediately.
 * This only saves time: leases must still expire, and the fence still powers the node off and
 * verifies it.
 *
 * <p>A BMC allows few sessions, and the fence may soon need one. So only one node sends queries,
 * for one member at a time. It stops when the member is lost anyway, and pauses before the next
 * query.
 */
record EarlyPowerCheck(AgreementState state) {
  private static final Duration AGAIN = Duration.ofMinutes(1);

  void upkeep() {
    suspect().map(state.detector::of).ifPresent(this::ask);
  }

  /** The leader checks its members. The first non-witness member by name checks the leader. */
  private Optional<NodeName> suspect() {
    if (state.role.leads()) {
      List<NodeName> silent = new ArrayList<>();
      for (NodeName node : state.role.members().keySet()) {
        if (isSuspect(node)) {
          silent.add(node);
        }
      }
      return silent.size() == 1 ? Optional.of(silent.getFirst()) : Optional.empty();
    }
    return state.role.leader().filter(this::isSuspect).filter(this::isFirstBeside);
  }

  private boolean isSuspect(NodeName node) {
    MonoTime heardAt = node.equals(state.self) ? null : state.detector.of(node).heardAt;
    if (heardAt == null) {
      return false;
    }
    long silentNanos = state.now.since(heardAt).toNanos();
    // One late heartbeat must not use up the reading of this minute.
    return state.detector.isSilent(node)
        || (4 * silentNanos >= state.settings.detection().toNanos()
            && 2 * silentNanos >= 5 * state.hubs.interval().toNanos());
  }

  private boolean isFirstBeside(NodeName leader) {
    return state.role.members().keySet().stream()
        .filter(node -> !node.equals(leader) && !state.electorate().isWitness(node))
        .findFirst()
        .equals(Optional.of(state.self));
  }

  private void ask(FailureDetector.Peer peer) {
    MonoTime anchor = peer.anchor;
    boolean lately = peer.readAt != null && !state.hasElapsed(peer.readAt, AGAIN);
    if (anchor != null && state.detector.alive(peer.name) && !lately) {
      peer.readAt = state.now;
      Duration left = anchor.plus(state.settings.detection()).since(state.now);
      Duration sustained = state.settings.detection().dividedBy(4);
      state.out.add(new AgreementEffect.ReadPower(peer.name, peer.incarnation, sustained, left));
    }
  }

  /** Accepts the result unless a heartbeat has arrived since the query. */
  void answered(AgreementEvent.PowerIsOff answer) {
    FailureDetector.Peer peer = state.detector.of(answer.node());
    if (peer.incarnation.equals(answer.incarnation())
        && peer.readAt != null
        && peer.heardAt != null
        && peer.heardAt.before(peer.readAt)) {
      peer.gone = FailureDetector.DownEvidence.POWER;
    }
  }
}
