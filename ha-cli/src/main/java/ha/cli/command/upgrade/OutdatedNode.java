package ha.cli.command.upgrade;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.NodeFacts;
import ha.api.NodeStatus;
import ha.api.Product;
import ha.api.Queries;
import ha.api.Reply;
import ha.cli.CommandFailure;
import ha.cli.Session;
import ha.model.NodeName;
import ha.model.snapshot.Standing;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A node whose daemon is not of the version that is installed there.
 *
 * @param running its version; empty from one that is too old to say it
 * @param obeys whether the daemon knows how to restart itself
 */
record OutdatedNode(NodeName node, String running, String installed, boolean obeys) {
  /** Those of the cluster, the leader last. Each member is asked, for it knows best. */
  static List<OutdatedNode> in(ClusterStatus status, Session session) {
    return status.nodes().stream()
        .filter(node -> node.standing() == Standing.MEMBER)
        .sorted((a, b) -> Boolean.compare(leads(status, a), leads(status, b)))
        .map(node -> of(node, session))
        .filter(node -> !node.running().equals(node.installed()))
        .toList();
  }

  private static boolean leads(ClusterStatus status, NodeStatus node) {
    return status.leader().filter(node.name()::equals).isPresent();
  }

  private static OutdatedNode of(NodeStatus node, Session session) {
    SortedMap<String, String> facts =
        switch (session.attempt(Endpoints.NODE_FACTS, new Queries.OfNode(node.name()))) {
          case Reply.Done<NodeFacts>(NodeFacts answer) -> answer.facts();
          case Reply.Failed<NodeFacts>(ApiError error) when error.kind() == Kind.NOT_FOUND ->
              new TreeMap<>();
          case Reply.Failed<NodeFacts>(ApiError error) -> throw new CommandFailure(error);
        };
    String running = facts.getOrDefault("version", node.version().orElse(""));
    // An older daemon does not look; what is installed here is likely so there.
    return new OutdatedNode(
        node.name(),
        running,
        facts.getOrDefault("version.installed", Product.version()),
        facts.containsKey("version.installed"));
  }
}
