package ha.policy.placement;

import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import ha.policy.facts.Scores;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The placement order when capacities apply: by priority, then by the score on the current node,
 * then by the scores on the best nodes.
 */
final class PlacementSorting {
  private PlacementSorting() {}

  static void sort(Placements places, PreferenceMerger merger) {
    Map<Resource, Scores> wanted = new HashMap<>();
    for (Resource r : places.resources) {
      wanted.put(r, merger.ranking(r));
    }
    List<Node> nodes = new ArrayList<>(places.facts.nodes);
    nodes.sort(new NodeComparator(places, Scores.level(nodes.size()), null));
    places.resources.sort(
        Comparator.comparingInt((Resource r) -> -r.priority)
            .thenComparing((a, b) -> compare(places, a, b, wanted, nodes)));
  }

  private static int compare(
      Placements places, Resource a, Resource b, Map<Resource, Scores> wanted, List<Node> nodes) {
    Scores tableA = wanted.getOrDefault(a, places.scores(a));
    Scores tableB = wanted.getOrDefault(b, places.scores(b));
    int order = Integer.compare(atHome(b, tableB), atHome(a, tableA));
    if (order != 0) {
      return order;
    }
    for (Node node : nodes) {
      order = Integer.compare(tableB.get(node.index), tableA.get(node.index));
      if (order != 0) {
        return order;
      }
    }
    return 0;
  }

  private static int atHome(Resource r, Scores table) {
    Node current = r.current();
    return current == null ? -Scores.INFINITY : table.get(current.index);
  }
}
