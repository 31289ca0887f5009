package ha.policy.facts;

import ha.model.Role;
import ha.model.plan.Reason;
import org.jspecify.annotations.Nullable;

/** Derives the state of remote and guest nodes from their connections. */
public final class RemoteStatus {
  private RemoteStatus() {}

  /** Runs before histories are read. A remote node that never joined may run any resource. */
  public static void unseen(DecisionFacts facts) {
    for (Node node : facts.nodes) {
      boolean reached = node.kind == Node.Kind.REMOTE && node.connection.isPresent();
      if (reached && node.unseen && facts.options.startupFencing() && facts.options.fencing()) {
        node.unclean = true;
        node.fenceReason = "it has not joined since the cluster started";
        node.lost = false;
      }
    }
  }

  /** Whether the histories read so far show the node's connection and container as started. */
  static boolean reached(DecisionFacts facts, Node node) {
    return node.connection.filter(c -> c.role == Role.STARTED).isPresent()
        && node.container().map(c -> c.role == Role.STARTED).orElse(true);
  }

  /** Sets the node's state from the state of its connection and container. */
  static void judge(DecisionFacts facts, Node node) {
    if (node.connection.isEmpty()) {
      node.online = false;
      return;
    }
    Resource connection = node.connection.get();
    @Nullable Resource container = connection.container.orElse(null);
    @Nullable Node host =
        container != null && container.active.size() == 1 ? container.active.getFirst() : null;
    if (connection.role == Role.STARTED) {
      node.online = true;
      if (connection.isToStop()) {
        node.shutdown = true;
      }
    }
    if (container != null && container.failed) {
      node.online = false;
      node.doubtful = true;
    } else if (connection.failed) {
      node.online = false;
    } else if (connection.role == Role.STOPPED
        || (container != null && container.role == Role.STOPPED)) {
      node.online = false;
      node.doubtful = false;
    } else if (host != null && !host.online && host.unclean) {
      node.online = false;
      node.doubtful = true;
    }
    if (!connection.managed || connection.maintenance) {
      node.maintenance = true;
    }
    if (node.shutdown && !connection.isToStop()) {
      connection.setNextRole(
          Role.STOPPED, Reason.of("leave", "node " + node + " is shutting down"));
    }
  }

  /** Updates a remote node after placement has decided whether its connection will run. */
  public static void placed(Resource connection, boolean comesUp) {
    Node node = connection.remoteNode.orElse(null);
    if (node == null) {
      return;
    }
    if (!comesUp) {
      node.shutdown = true;
      return;
    }
    node.online = true;
    if (node.unseen && !connection.failed) {
      node.unclean = false;
      node.fenceReason = null;
      node.lost = false;
    }
  }
}
