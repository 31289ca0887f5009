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
 * A node whose running daemon differs from the installed version.
 *
 * @param running the running version; empty if the daemon is too old to report it
 * @param obeys whether the daemon can restart itself
 */
record OutdatedNode(NodeName node, String running, String installed, boolean obeys) {
  /** Queries each member for its versions, and returns the outdated ones, with the leader last. */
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
    // An older daemon does not report the installed version, so assume that it matches ours.
    return new OutdatedNode(
        node.name(),
        running,
        facts.getOrDefault("version.installed", Product.version()),
        facts.containsKey("version.installed"));
  }
}
