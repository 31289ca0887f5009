package ha.membership.agreement;

import ha.model.NodeName;
import ha.model.Term;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** This node's right to act, as the rest of the daemon is told of it. */
final class Authority {
  private final AgreementState state;
  private Optional<Place> announced = Optional.empty();

  Authority(AgreementState state) {
    this.state = state;
  }

  /** Whether the last word was that it may act. */
  boolean isAnnounced() {
    return announced.isPresent();
  }

  /**
   * A leader's lease that ran out is never renewed: its term is over. What the members reported was
   * said when they promised it, and nothing may be decided on that again once others had the time
   * to act; the next term's promises bring it up to date.
   */
  void endLapsed() {
    boolean led = state.leaderTerm != null && state.leaderTerm.open() && announced.equals(place());
    if (led && !state.unsafe(Unsafe.IGNORE_LEASE) && !state.now.before(state.role.leaseUntil())) {
      state.role.leave("this node's membership lease expired before the other members responded");
    }
  }

  /** Says when the right to act comes and goes. */
  void announce() {
    TermRole role = state.role;
    LeaderTerm leaderTerm = state.leaderTerm;
    if (!role.authority(state.now)) {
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
      state.out.add(new AgreementEffect.Leading(role.term(), members, state.formats.own().needs()));
    } else {
      NodeName leader = role.leader().orElseThrow();
      state.out.add(new AgreementEffect.Following(role.term(), leader, role.members()));
    }
  }

  /** What the rest of the daemon was told of this node's part. */
  private record Place(PeerMessage.Role role, Term term) {}

  private Optional<Place> place() {
    return Optional.of(new Place(state.role.inBeats(), state.role.term()));
  }

  /** Why this node may not act, for the log. */
  String waitsFor() {
    return transition()
        .orElseGet(
            () -> state.role.why() + state.election.waits().map(w -> "; " + w.text()).orElse(""));
  }

  /** Why this node may not act. */
  WaitReason waitReason() {
    return state
        .election
        .waits()
        .filter(_ -> transition().isEmpty())
        .orElseGet(() -> new WaitReason.OtherReason(waitsFor()));
  }

  /** The change that this node is going through, if any. */
  private Optional<String> transition() {
    if (state.departure.leaving()) {
      return Optional.of("leaving the cluster");
    }
    if (state.rebirth) {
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
