package ha.membership.agreement;

import ha.membership.ledger.LastMan;
import ha.model.MonoTime;
import ha.model.NodeName;
import java.time.Duration;
import java.util.Optional;

/**
 * Verifies a last-man record that was found at startup. The record may come from a restored disk
 * snapshot while the peer runs all resources. It is therefore used only after the peer's power
 * state was queried, and never while the peer is powered on or this node reaches nothing.
 */
final class LastManCheck {
  private static final Duration RETRY = Duration.ofSeconds(1);
  private static final Duration RETRY_WHILE_ON = Duration.ofSeconds(5);

  /** Frequent logins with a wrong password could lock the account. */
  private static final Duration RETRY_AFTER_REFUSAL = Duration.ofSeconds(15);

  /** The network may be slow to come up after a boot. */
  private static final int MAX_UNANSWERED = 2;

  private final AgreementState state;

  /** The record from the disk, until it is verified or cleared. */
  private Optional<LastMan> unverified;

  private MonoTime next;
  private boolean reading;
  private boolean seenOn;
  private boolean refused;
  private boolean noNetwork;
  private int unanswered;

  LastManCheck(AgreementState state) {
    this.state = state;
    this.next = state.now;
    this.unverified =
        state.meta.lastMan().filter(_ -> !state.unsafe(Unsafe.TRUST_RESTORED_LAST_MAN));
  }

  /** Whether the last-man record must not be used yet. */
  boolean isPending() {
    return unverified.isPresent() && unverified.equals(state.meta.lastMan());
  }

  /** Why the peer may be running; empty if there is no sign of that. */
  Optional<WaitReason> objection(NodeName peer) {
    if (isPending() && noNetwork && !seenOn) {
      return Optional.of(new WaitReason.NetworkSilent(peer));
    }
    if (isPending()
        && !seenOn
        && !refused
        && (unanswered >= MAX_UNANSWERED || isRefutedByWitness())) {
      return Optional.of(new WaitReason.PeerUnseen(peer, false));
    }
    return isPending() && (seenOn || refused)
        ? Optional.of(new WaitReason.PeerNotOff(peer, seenOn))
        : Optional.empty();
  }

  /** The witness, if it was online when this node last ran. It then knows of a later takeover. */
  private Optional<NodeName> witness() {
    return state.log.tailMembership().members().keySet().stream()
        .filter(state.electorate()::isWitness)
        .findFirst();
  }

  private boolean isRefutedByWitness() {
    return state.others().stream()
        .filter(state.electorate()::isWitness)
        .anyMatch(node ->
            state.detector.reports(
                node, beat -> beat.position().term().newerThan(state.meta.promised())));
  }

  void upkeep() {
    // In format 8, the witness alone confirms the record, so that an upgrade stops no VM.
    if (isPending()
        && state.log.tailMembership().survivor().isPresent()
        && witness().filter(state.detector::usable).isPresent()
        && !isRefutedByWitness()) {
      verified();
    }
    if (isPending() && !reading && !state.now.before(next)) {
      reading = true;
      state.out.add(new AgreementEffect.CheckPeerPower(unverified.orElseThrow().peer()));
    }
  }

  void answered(AgreementEvent.PeerPowerChecked answer) {
    reading = false;
    refused = answer.power() == AgreementEvent.PeerPowerChecked.Power.REFUSED;
    noNetwork = answer.power() == AgreementEvent.PeerPowerChecked.Power.NO_NETWORK;
    switch (answer.power()) {
      case OFF -> {
        if (!isRefutedByWitness()) {
          verified();
        }
      }
      case ON -> {
        if (isPending() && !seenOn && !state.detector.isHeard(answer.node())) {
          state.logMessage(
              "This node does not continue alone: "
                  + answer.node()
                  + " is powered on but unreachable.");
        }
        seenOn = true;
      }
      case REFUSED, NO_NETWORK -> unanswered = 0;
      // A peer that has lost its power usually takes its BMC with it.
      case UNKNOWN -> {
        if (!seenOn
            && ++unanswered >= MAX_UNANSWERED
            && witness().map(state.detector::usable).orElse(true)
            && !isRefutedByWitness()) {
          verified();
        }
      }
    }
    next = state.now.plus(refused ? RETRY_AFTER_REFUSAL : seenOn ? RETRY_WHILE_ON : RETRY);
  }

  /** The record is known to be current, or the peer is confirmed off. */
  void verified() {
    unverified = Optional.empty();
  }
}
