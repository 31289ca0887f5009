package ha.policy.placement;

import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import ha.policy.facts.Scores;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The placement order of clone instances: healthy, then unhealthy, then inactive. */
final class InstanceComparator implements Comparator<Resource> {
  private final Placements places;
  private final Resource clone;
  private final PreferenceMerger merger;
  private final Map<Node, Integer> pull = new LinkedHashMap<>();

  InstanceComparator(Placements places, Resource clone, PreferenceMerger merger) {
    this.places = places;
    this.clone = clone;
    this.merger = merger;
  }

  @Override
  public int compare(Resource a, Resource b) {
    @Nullable Node nodeA = places.home(a, clone);
    @Nullable Node nodeB = places.home(b, clone);
    int order = byHome(a, nodeA, b, nodeB);
    if (order == 0 && nodeA != null && nodeB != null && usable(nodeA)) {
      order = compareActive(a, nodeA, b, nodeB);
    }
    order = order != 0 ? order : Integer.compare(best(b), best(a));
    order = order != 0 ? order : Boolean.compare(reachable(nodeB), reachable(nodeA));
    return order != 0 ? order : Integer.compare(a.instance, b.instance);
  }

  /** The primary criteria, also for promotion: where each runs, and whether it may stay there. */
  static int byHome(Resource a, @Nullable Node homeA, Resource b, @Nullable Node homeB) {
    int activeA = a.active.size();
    int activeB = b.active.size();
    if (activeA > 0 && activeB > 0 && activeA != activeB) {
      return Integer.compare(activeA, activeB);
    }
    int order = Boolean.compare(activeA > 0 && homeA == null, activeB > 0 && homeB == null);
    order = order != 0 ? order : Integer.compare(b.priority, a.priority);
    return order != 0 ? order : Boolean.compare(usable(homeB), usable(homeA));
  }

  static boolean usable(@Nullable Node node) {
    return node != null && node.available();
  }

  private static boolean reachable(@Nullable Node node) {
    return node != null && !node.unclean;
  }

  private int compareActive(Resource a, Node nodeA, Resource b, Node nodeB) {
    int[] given = places.of(clone).instancesOn;
    int order = Boolean.compare(places.allows(clone, nodeB), places.allows(clone, nodeA));
    order = order != 0 ? order : Integer.compare(given[nodeA.index], given[nodeB.index]);
    order = order != 0 ? order : Boolean.compare(a.anyFailed(), b.anyFailed());
    return order != 0 ? order : Integer.compare(pull(b, nodeB), pull(a, nodeA));
  }

  /** The instance's highest score on any available node. */
  private int best(Resource instance) {
    int best = -Scores.INFINITY;
    for (Node node : places.facts.nodes) {
      if (places.allows(instance, node) && node.availableFor(instance)) {
        best = Math.max(best, places.score(instance, node));
      }
    }
    return best;
  }

  /** The instance's score on its current node, including colocations. */
  private int pull(Resource instance, Node node) {
    return Scores.sum(pull.computeIfAbsent(node, this::pullOfClone), places.score(instance, node));
  }

  private int pullOfClone(Node node) {
    Scores table = Scores.level(places.facts.nodes.size());
    for (Colocation c : Colocations.of(places, clone)) {
      table = merger.add(c.primary(), table, c, 1, false, false, true);
    }
    for (Colocation c : Colocations.dependingOn(places, clone)) {
      if (c.influences()) {
        table = merger.add(c.dependent(), table, c, 1, true, false, false);
      }
    }
    return table.get(node.index);
  }
}
