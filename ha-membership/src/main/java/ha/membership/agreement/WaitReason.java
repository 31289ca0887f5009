package ha.membership.agreement;

import ha.model.NodeName;
import ha.model.Phrases;
import java.util.List;
import java.util.Optional;

/** Why a node does not propose a term. The agreement itself decides nothing by the kind. */
public sealed interface WaitReason {
  /** The reason as a log message. */
  String text();

  /** Half of the votes or more are missing. */
  record MajorityMissing(long votes, long total, List<NodeName> missing, boolean canBeForced)
      implements WaitReason {
    @Override
    public String text() {
      return "no quorum: %d of %d votes are online, more than half are required; waiting for %s"
          .formatted(votes, total, Phrases.any(missing));
    }
  }

  /** A new cluster forms only when all voting nodes have met. */
  record FirstStart(List<NodeName> missing) implements WaitReason {
    @Override
    public String text() {
      return "waiting for "
          + Phrases.all(missing)
          + ": a new cluster starts only when all voting nodes are online";
    }
  }

  /** This node has not shared a term with its only peer, so the peer's state may be newer. */
  record PeerUnseen(NodeName peer, boolean confirmedOff) implements WaitReason {
    @Override
    public String text() {
      return "waiting for %s, which may have a newer cluster state%s"
          .formatted(peer, confirmedOff ? " (it is confirmed off)" : "");
    }
  }

  /**
   * The stored last-man record is not used, because the peer may be running.
   *
   * @param poweredOn false if its fence device refuses to report the power state
   */
  record PeerNotOff(NodeName peer, boolean poweredOn) implements WaitReason {
    @Override
    public String text() {
      return "waiting for %s, which may be running the resources: %s"
          .formatted(
              peer,
              poweredOn
                  ? "it is powered on"
                  : "its fence device refuses to report the power state");
    }
  }

  /**
   * This node has lost its only peer, and may continue when the peer is confirmed off.
   *
   * @param fencing whether a fence is in progress
   * @param failure the failure of the last fence since the peer was lost
   */
  record PeerUnconfirmed(
      NodeName peer, boolean fencing, Optional<AgreementEvent.FenceFailed> failure)
      implements WaitReason {
    @Override
    public String text() {
      return "waiting until "
          + peer
          + " is confirmed off or rejoins"
          + (fencing ? "; fencing by this node is in progress" : "")
          + failure.map(PeerUnconfirmed::text).orElse("");
    }

    private static String text(AgreementEvent.FenceFailed failure) {
      return failure.device().isEmpty()
          ? "; it is not fenced because " + failure.cause()
          : "; the last attempt with " + failure.device() + " failed: " + failure.cause();
    }
  }

  /** The stored last-man record is not used, because this node seems to be unplugged. */
  record NetworkSilent(NodeName peer) implements WaitReason {
    @Override
    public String text() {
      return "waiting for the network: nothing answers, and " + peer + " may be running";
    }
  }

  /** The daemon of the only peer seems to have crashed, and its grace period is running. */
  record PeerRestarting(NodeName peer) implements WaitReason {
    @Override
    public String text() {
      return "waiting for the daemon on " + peer + " to restart";
    }
  }

  /** Any reason for which the status has no advice of its own; most last only a moment. */
  record OtherReason(String text) implements WaitReason {}
}
