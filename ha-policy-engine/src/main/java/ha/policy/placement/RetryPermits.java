package ha.policy.placement;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import ha.policy.facts.Retries;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The nodes on which a placement may retry resources that have failed there. A retry is the last
 * resort: otherwise its timer would cancel a failover that is still in progress.
 */
public record RetryPermits(Map<ResourceId, List<NodeName>> nodes) {
  public static final RetryPermits NONE = new RetryPermits(Map.of());

  /**
   * Places the resources without retries first. A resource that gets no node is then permitted the
   * node that has been due for the longest time, and finally all nodes that are due.
   */
  public static Placements place(Function<RetryPermits, Placements> placer) {
    RetryPermits permits = NONE;
    Placements places = placer.apply(permits);
    for (int maxNodes : new int[] {1, Integer.MAX_VALUE, Integer.MAX_VALUE}) {
      // The last round is for a resource that has lost its node to the retry of another one.
      RetryPermits wider = permits.forUnplaced(places, maxNodes);
      if (wider.nodes.equals(permits.nodes)) {
        break;
      }
      permits = wider;
      places = placer.apply(permits);
    }
    return places;
  }

  boolean allow(Resource r, Node node) {
    return nodes.getOrDefault(key(r), List.of()).contains(node.name);
  }

  private RetryPermits forUnplaced(Placements places, int maxNodes) {
    Map<ResourceId, List<NodeName>> wider = new HashMap<>(nodes);
    for (Resource r : places.facts.primitives) {
      Node assigned = places.assigned(r);
      if (assigned != null && assigned.availableFor(r)) {
        continue;
      }
      List<NodeName> due =
          places.facts.nodes.stream()
              .filter(node -> Retries.isDue(places.facts, r, node))
              .sorted(Comparator.comparing(node -> Retries.at(places.facts, r, node).orElseThrow()))
              .limit(maxNodes)
              .map(node -> node.name)
              .toList();
      if (!due.isEmpty()) {
        wider.put(key(r), due);
      }
    }
    return new RetryPermits(wider);
  }

  /** The instances of an anonymous clone share their failures. */
  private static ResourceId key(Resource r) {
    return r.unique ? r.id : r.base();
  }
}
