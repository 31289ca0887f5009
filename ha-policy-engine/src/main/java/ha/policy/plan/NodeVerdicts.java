package ha.policy.plan;

import ha.model.Score;
import ha.model.plan.Meaning;
import ha.model.plan.NodeVerdict;
import ha.model.plan.Reason;
import ha.policy.actions.ActionGraph;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import ha.policy.facts.Scores;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the score and reasons of each node for an instance. */
final class NodeVerdicts {
  private final ActionGraph graph;
  private final List<Node> nodes;

  /** Why each node is unavailable, by node index. Null for available nodes. */
  private final @Nullable Reason[] obstacles;

  /** The last verdict without contributions for each node. Reused, as most are identical. */
  private final @Nullable NodeVerdict[] plain;

  NodeVerdicts(ActionGraph graph) {
    this.graph = graph;
    nodes = graph.facts.nodes;
    obstacles = new Reason[nodes.size()];
    plain = new NodeVerdict[nodes.size()];
    for (Node node : nodes) {
      obstacles[node.index] = node.unavailability().map(NodeVerdicts::obstacle).orElse(null);
    }
  }

  private static Reason obstacle(Meaning meaning) {
    return Reason.of("node", meaning).scoring(Score.MINUS_INFINITY);
  }

  List<NodeVerdict> of(Resource r) {
    List<NodeVerdict> verdicts = new ArrayList<>(nodes.size());
    for (Node node : nodes) {
      Reason obstacle = obstacles[node.index];
      List<Reason> contributions = graph.places.contributions(r, node);
      if (obstacle != null) {
        contributions = new ArrayList<>(contributions);
        contributions.add(obstacle);
      } else if (!graph.places.allows(r, node)) {
        contributions =
            List.of(Reason.of("asymmetric", "no constraint allows " + r.base() + " on " + node));
      }
      int score = obstacle == null ? graph.places.score(r, node) : -Scores.INFINITY;
      verdicts.add(verdict(node, score, contributions));
    }
    return verdicts;
  }

  private NodeVerdict verdict(Node node, int score, List<Reason> contributions) {
    NodeVerdict known = plain[node.index];
    boolean isPlain = contributions.isEmpty();
    if (isPlain && known != null && known.score().value() == score) {
      return known;
    }
    NodeVerdict verdict = new NodeVerdict(node.name, Score.of(score), contributions);
    if (isPlain) {
      plain[node.index] = verdict;
    }
    return verdict;
  }
}
