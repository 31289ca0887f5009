package ha.policy.placement;

import ha.policy.facts.ClusterOptions.PlacementStrategy;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import ha.policy.facts.Scores;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sorts nodes best first: by availability and score, then by placement strategy, then by fewest
 * instances, then the resource's current node, then by name.
 */
final class NodeComparator implements Comparator<Node> {
  private final Placements places;
  private final PlacementStrategy strategy;
  private final Scores scores;
  private final Predicate<Node> usable;
  private final @Nullable Node active;

  /** The scores need not belong to a resource. */
  NodeComparator(Placements places, Scores scores, @Nullable Node active) {
    this(places, scores, Node::available, active);
  }

  private NodeComparator(
      Placements places, Scores scores, Predicate<Node> usable, @Nullable Node active) {
    this.usable = usable;
    this.places = places;
    this.strategy = places.facts.options.strategy();
    this.scores = scores;
    this.active = active;
  }

  /** The best allowed node, or null if no node is allowed. */
  static @Nullable Node best(Placements places, Resource r, @Nullable Node active) {
    NodeComparator order =
        new NodeComparator(places, places.scores(r), node -> node.availableFor(r), active);
    Node best = null;
    for (Node node : places.facts.nodes) {
      if (places.allows(r, node) && (best == null || order.compare(node, best) < 0)) {
        best = node;
      }
    }
    return best;
  }

  /** The allowed nodes, best first. */
  static List<Node> sorted(Placements places, Resource r) {
    List<Node> nodes = new ArrayList<>(places.facts.nodes.size());
    for (Node node : places.facts.nodes) {
      if (places.allows(r, node)) {
        nodes.add(node);
      }
    }
    nodes.sort(new NodeComparator(places, places.scores(r), null));
    return nodes;
  }

  @Override
  public int compare(Node a, Node b) {
    int order = Integer.compare(cost(a), cost(b));
    if (order == 0 && strategy == PlacementStrategy.BALANCED) {
      order = NodeCapacity.compareLeft(places.room(a), places.room(b));
    }
    if (order == 0 && strategy != PlacementStrategy.MINIMAL) {
      order = Integer.compare(places.room(a).instances(), places.room(b).instances());
      if (order == 0) {
        order = Boolean.compare(b == active, a == active);
      }
    }
    return order == 0 ? a.name.compareTo(b.name) : order;
  }

  /** Less is better. */
  private int cost(Node node) {
    return usable.test(node) ? -scores.get(node.index) : Scores.INFINITY;
  }
}
