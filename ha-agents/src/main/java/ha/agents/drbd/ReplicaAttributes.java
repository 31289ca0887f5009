package ha.agents.drbd;

import ha.agents.AgentCall;
import ha.host.drbd.DrbdState;
import ha.model.ledger.ReplicaEvidence;
import java.util.Optional;

/** Publishes the promotion score of a replica, and its state in the attribute {@code drbd-NAME}. */
record ReplicaAttributes(AgentCall call, Drbd drbd) {
  private static final String STATE = "drbd-";

  /** {@code resync} is from {@link ResyncProgress#words}. */
  void publish(DrbdState state, DrbdPeers peers, String resync, boolean anyDiskHangs)
      throws InterruptedException {
    if (state.isPrimary() || state.isConnected() || peers.areKnown()) {
      call.attributes()
          .promotionScore(call.resource(), ReplicaScore.of(state, peers, anyDiskHangs));
    }
    publishState(state, resync);
  }

  /** Publishes only the state, without the score. */
  void publishState(DrbdState state, String resync) throws InterruptedException {
    String generation = drbd.generation(state).map(g -> " generation=" + g).orElse("");
    String base = call.resource().base();
    call.attributes().set(STATE + base, Optional.of(state.words() + generation + resync));
  }

  /** Removes the score and the state when the resource does not exist on this node. */
  static void gone(AgentCall call) {
    call.attributes().promotionScore(call.resource(), Optional.empty());
    forgetState(call);
  }

  /** {@code stall} is empty, or the word of a {@link StallDetector.Stall}. */
  static void onlyRoleKnown(AgentCall call, String resource, String role, String stall) {
    call.attributes()
        .set(
            STATE + call.resource().base(),
            Optional.of("resource=" + resource + " role=" + role + " disk=Unknown" + stall));
  }

  static void forgetState(AgentCall call) {
    call.attributes().set(STATE + call.resource().base(), Optional.empty());
    call.attributes().set(ReplicaEvidence.ownAttribute(call.resource()), Optional.empty());
    call.attributes().set(ReplicaEvidence.peersAttribute(call.resource()), Optional.empty());
  }
}
