package ha.policy.actions;

import ha.model.plan.Meaning.NoQuorum;
import ha.model.plan.Meaning.Unavailable;
import ha.model.plan.Meaning.Unavailable.Because;
import ha.model.plan.Reason;
import ha.policy.facts.ClusterOptions.QuorumPolicy;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.util.Optional;

/** Determines whether the node's state and quorum allow an operation to run. */
final class Runnability {
  private Runnability() {}

  static void check(ActionGraph graph, Action action) {
    Optional<Reason> obstacle = obstacle(graph, action);
    if (obstacle.isPresent()) {
      action.forbid(obstacle.get());
    }
  }

  private static Optional<Reason> obstacle(ActionGraph graph, Action action) {
    Resource r = action.resource;
    Node node = action.node;
    if (r == null) {
      return Optional.empty();
    }
    if (node == null) {
      return Optional.of(graph.nextRoleReason(r));
    }
    boolean wakes = node.kind == Node.Kind.GUEST && !node.doubtful;
    if (!node.online && !wakes) {
      if (action.operation.equals("stop")
          && r.managed
          && !node.unclean
          && graph.facts.options.fencing()) {
        graph.facts.mustFence(node, r + " cannot be stopped on that node");
      }
      return Optional.of(Reason.of("offline", node.noMember()));
    }
    if (node.pending) {
      return Optional.of(Reason.of("joining", new Unavailable(node.name, Because.JOINING)));
    }
    if (node.kind == Node.Kind.GUEST && !graph.facts.canFence(node)) {
      return Optional.of(
          Reason.of("fencing", new Unavailable(node.name, Because.HOST_CANNOT_BE_FENCED)));
    }
    boolean begins = action.operation.equals("start") || action.operation.equals("promote");
    if (!begins) {
      return Optional.empty();
    }
    action.needsFencing = r.needsFencing();
    return r.requires == Resource.Requires.NOTHING ? Optional.empty() : quorum(graph, r);
  }

  private static Optional<Reason> quorum(ActionGraph graph, Resource r) {
    return switch (policy(graph, r)) {
      case IGNORE -> Optional.empty();
      case FREEZE -> {
        boolean more = !r.isActive() || graph.nextRole(r).compareTo(r.role) > 0;
        yield more ? Optional.of(Reason.of("quorum", NoQuorum.NOTHING_STARTS)) : Optional.empty();
      }
      case STOP, DEMOTE, FENCE -> Optional.of(Reason.of("quorum", NoQuorum.NOTHING_RUNS));
    };
  }

  private static QuorumPolicy policy(ActionGraph graph, Resource r) {
    if (graph.facts.quorate) {
      return QuorumPolicy.IGNORE;
    }
    QuorumPolicy policy = graph.facts.options.quorumPolicy();
    if (policy == QuorumPolicy.DEMOTE) {
      return r.role.ofPromotable() ? QuorumPolicy.IGNORE : QuorumPolicy.STOP;
    }
    return policy;
  }
}
