package ha.membership.agreement;

import ha.model.NodeName;
import ha.model.Term;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Notifies the rest of the daemon when this node gains or loses permission to act. */
final class RoleAnnouncer {
  private final AgreementState state;
  private Optional<RoleInTerm> announced = Optional.empty();

  RoleAnnouncer(AgreementState state) {
    this.state = state;
  }

  /** Whether the last notification allowed this node to act. */
  boolean isAnnounced() {
    return announced.isPresent();
  }

  /**
   * Ends the term if the leader's lease has expired. The lease is never renewed, because other
   * nodes may have acted since the members reported their resources. The promises for the next term
   * provide current reports.
   */
  void endExpiredTerm() {
    boolean led = state.leaderTerm != null && state.leaderTerm.open() && announced.equals(place());
    if (led && !state.unsafe(Unsafe.IGNORE_LEASE) && !state.now.before(state.role.leaseUntil())) {
      state.role.leave("this node's membership lease expired before the other members responded");
    }
  }

  /** Emits an effect if the permission to act, the role or the term has changed. */
  void announce() {
    TermRole role = state.role;
    LeaderTerm leaderTerm = state.leaderTerm;
    if (!role.mayAct(state.now)) {
      if (announced.isPresent()) {
        state.out.add(new AgreementEffect.Suspended(waitsFor()));
      }
      announced = Optional.empty();
      return;
    }
    if (place().equals(announced)) {
      return;
    }
    announced = place();
    if (leaderTerm != null) {
      SortedMap<NodeName, AgreementEffect.Member> members = new TreeMap<>();
      leaderTerm
          .members()
          .forEach((node, life) ->
              members.put(node, new AgreementEffect.Member(life, leaderTerm.report(node))));
      state.out.add(new AgreementEffect.Leading(role.term(), members));
    } else {
      NodeName leader = role.leader().orElseThrow();
      state.out.add(new AgreementEffect.Following(role.term(), leader, role.members()));
    }
  }

  private record RoleInTerm(PeerMessage.Role role, Term term) {}

  private Optional<RoleInTerm> place() {
    return Optional.of(new RoleInTerm(state.role.advertisedRole(), state.role.term()));
  }

  /** Why this node may not act, for the log. */
  String waitsFor() {
    return transition()
        .orElseGet(() ->
            state.role.why() + state.election.waitReason().map(w -> "; " + w.text()).orElse(""));
  }

  /** Why this node may not act. */
  WaitReason waitReason() {
    return state
        .election
        .waitReason()
        .filter(_ -> transition().isEmpty())
        .orElseGet(() -> new WaitReason.OtherReason(waitsFor()));
  }

  /** The change that this node is going through, if any. */
  private Optional<String> transition() {
    if (state.shutdown.leaving()) {
      return Optional.of("leaving the cluster");
    }
    if (state.needsNewIncarnation) {
      return Optional.of("preparing to rejoin the cluster");
    }
    LeaderTerm leaderTerm = state.leaderTerm;
    if (leaderTerm != null && !leaderTerm.open()) {
      return Optional.of(leaderTerm.waitsFor());
    }
    return state.role.open()
        ? Optional.of(
            "this node's membership lease expired; waiting for heartbeats from the other members")
        : Optional.empty();
  }
}
