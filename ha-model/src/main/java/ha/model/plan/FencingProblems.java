package ha.model.plan;

import ha.model.NodeName;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.Meaning.Unavailable;

/** The problems that a plan reports about fencing. */
public interface FencingProblems {
  /** The command with which an administrator confirms that a node is off. */
  static Fix confirm(NodeName node) {
    return Fix.hactl("fence", "confirm", node, "--reason", "REASON");
  }

  /** A problem of a node that must be fenced. */
  interface FenceRequired extends ProblemKind {
    NodeName node();

    String cause();

    /** True if the node became unreachable. The history may then have a more precise cause. */
    boolean lost();

    FenceRequired withCause(String precise);

    default String requirement() {
      return new Unavailable(node(), Unavailable.Because.MUST_BE_FENCED, cause()).text();
    }
  }

  /** The plan fences the node. */
  record NodeMustBeFenced(NodeName node, String cause, boolean lost) implements FenceRequired {
    @Override
    public FenceRequired withCause(String precise) {
      return new NodeMustBeFenced(node, precise, lost);
    }

    @Override
    public Message message() {
      return Message.of(requirement())
          .next("the cluster fences the node and then recovers its resources");
    }
  }

  /** No node is fenced while the cluster is in maintenance. */
  record FencingPostponed(NodeName node, String cause, boolean lost) implements FenceRequired {
    @Override
    public FenceRequired withCause(String precise) {
      return new FencingPostponed(node, precise, lost);
    }

    @Override
    public Message message() {
      return Message.of(requirement() + "; the cluster is in maintenance")
          .next("the cluster fences the node when maintenance is turned off")
          .fixes(Fix.hactl("maintenance", "off"))
          .needsAction(true);
    }
  }

  /** The reason why the cluster does not even try to fence a node. */
  enum FenceObstacle {
    FENCING_DISABLED("fencing is disabled"),
    NO_DEVICE("no fence device is configured"),
    NO_QUORUM("this partition has no quorum");

    private final String text;

    FenceObstacle(String text) {
      this.text = text;
    }

    public String text() {
      return text;
    }
  }

  /** The node must be fenced, and the plan cannot do it. */
  record NodeCannotBeFenced(NodeName node, String cause, boolean lost, FenceObstacle obstacle)
      implements FenceRequired {
    @Override
    public FenceRequired withCause(String precise) {
      return new NodeCannotBeFenced(node, precise, lost, obstacle);
    }

    @Override
    public Message message() {
      return Message.of("node " + node + " must be fenced (" + cause + "), but " + obstacle.text())
          .fixes(confirm(node).after("make sure that " + node + " is powered off, then run"));
    }
  }

  /** Fencing is enabled without any device, so no resource is managed. */
  record FencingNotConfigured() implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
              "no resource is started or stopped: fencing is enabled, but no fence device is"
                  + " configured")
          .fixes(
              Fix.advice("add a fence device for each node under 'fence-devices'"),
              Fix.advice("set 'fencing: false' under 'cluster' if the nodes share no data"));
    }
  }
}
