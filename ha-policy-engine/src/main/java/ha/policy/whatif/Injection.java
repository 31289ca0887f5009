package ha.policy.whatif;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import java.time.Duration;
import java.util.Optional;

/** A simulated event. */
public sealed interface Injection {
  /** The node is lost without a clean shutdown, so its resources may still run. */
  record NodeDown(NodeName node) implements Injection {}

  /** The node is online. An offline node is treated as just booted, and keeps its overrides. */
  record NodeUp(NodeName node) implements Injection {}

  /** The node is put on standby. */
  record Standby(NodeName node) implements Injection {}

  /** The partition gains or loses quorum. */
  record Quorum(boolean held) implements Injection {}

  /** A ticket is granted to this site, taken from it, or granted but on standby. */
  record Ticket(String ticket, State state) implements Injection {
    public enum State {
      GRANTED,
      REVOKED,
      STANDBY
    }
  }

  /** Moves a running resource to this node, unless an instance already runs there. */
  record RunsHere(ResourceId resource, NodeName node) implements Injection {}

  /** Sets a node attribute. */
  record Attribute(NodeName node, String name, String value) implements Injection {}

  /** The agent sets a promotion score for its instance on the node. */
  record Suitable(ResourceId resource, NodeName node, Score score) implements Injection {}

  /**
   * An operation has just ended.
   *
   * @param resource a resource, or an instance of a clone
   * @param interval if empty, that of the first recurring operation with this name
   * @param exitCode the OCF exit code
   */
  record Result(
      ResourceId resource,
      String operation,
      Optional<Duration> interval,
      NodeName node,
      int exitCode)
      implements Injection {}
}
