package ha.core.api.view;

import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.FencingProblems;
import java.util.List;

/**
 * Why the cluster cannot act: it has no quorum, or a lost node is not fenced. Whether a node may be
 * confirmed as off also depends on its links, so the callers add most fixes.
 */
public interface QuorumProblems {
  /** Tells the cluster that a node is off. Never suggest it for a node that is known to run. */
  static Fix confirmOff(NodeName node) {
    return FencingProblems.confirm(node).after(onlyIfOff(node));
  }

  /** Lets one of two nodes continue alone, at the risk of losing the other's newer state. */
  static Fix forceQuorum(NodeName off) {
    return Fix.hactl("quorum", "force", "--off", off, "--reason", "REASON").after(onlyIfOff(off));
  }

  private static String onlyIfOff(NodeName node) {
    return "make sure that " + node + " is powered off, then run";
  }

  /** Half of the votes or more are missing. */
  record NoMajority(long votes, long total, List<NodeName> missing) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
          "only %d of %d votes %s online, but quorum needs more than half; waiting for %s"
              .formatted(votes, total, votes == 1 ? "is" : "are", Phrases.any(missing)));
    }
  }

  /** A new cluster has not formed yet. */
  record WaitingForAllNodes(List<NodeName> missing) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
          "waiting for %s: a new cluster starts only when all voting nodes are online"
              .formatted(Phrases.all(missing)));
    }
  }

  /** One of two nodes has started without the other. */
  record WaitingForPeer(NodeName peer, boolean confirmedOff) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
          "waiting for %s, which %smay have a newer configuration and newer data"
              .formatted(peer, confirmedOff ? "is confirmed as powered off but " : ""));
    }
  }

  /** One of two nodes ran alone before it restarted, but its peer does not seem to be off. */
  record PeerMayBeRunning(NodeName peer, boolean poweredOn) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
          "waiting for %s, which is unreachable but may be running the resources: %s"
              .formatted(
                  peer,
                  poweredOn
                      ? "it is powered on"
                      : "its fence device refuses to report the power state"));
    }
  }

  /** One of two nodes ran alone before it restarted, and now reaches nothing. */
  record WaitingForNetwork(NodeName peer) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
              "nothing on the network answers this node, so %s may be running the resources"
                  .formatted(peer))
          .next("this node starts nothing until it reaches its network");
    }
  }

  /** A resource has failed on a node without quorum. */
  record RestartNeedsQuorum(ResourceId resource) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
              resource + " has stopped or failed, and this node cannot restart it without quorum")
          .needsAction(true);
    }
  }

  /** Only a leader starts backups. */
  record BackupsNeedQuorum() implements ProblemKind {
    @Override
    public Message message() {
      return Message.of("this node makes no backups while it has no quorum");
    }
  }

  /** One of two nodes has lost the other and is fencing it. */
  record FencingPeer(NodeName peer) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(peer + " is unreachable and is being fenced")
          .next("this node takes over as soon as " + peer + " is confirmed off");
    }
  }

  /** The host of a lost node answers, and its daemon has time to restart. */
  record DaemonRestarting(NodeName node) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
              "waiting for the daemon on %s to restart: its host answers, but the cluster port was closed"
                  .formatted(node))
          .next("its VMs are left running; " + node + " is fenced if it does not rejoin in time");
    }
  }

  /** No fence device could power the node off. */
  record FencingFailed(NodeName node, String device, String cause) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
              "fencing of %s%s failed: %s"
                  .formatted(node, device.isEmpty() ? "" : " with " + device, cause))
          .next(
              "fencing is retried, but no resource fails over until " + node + " is confirmed off")
          .fixes(confirmOff(node))
          .needsAction(true);
    }
  }

  /** One of two nodes has lost the other, and may not or cannot try to fence it. */
  record FencingNotPossible(NodeName peer, String cause) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(peer + " is unreachable and cannot be fenced: " + cause);
    }
  }

  /** This node cannot be a member, because it cannot store the cluster state. */
  record StateDiskFailed(NodeName node, String cause) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(node + " cannot write to its state disk: " + cause)
          .fixes(
              Fix.advice(
                  "free up space on the state disk of " + node + ", or make it writable again"));
    }
  }

  /** Any other reason for having no leader. */
  record ElectionInProgress(String reason) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(reason).next("the nodes keep trying to elect a leader");
    }
  }
}
