package ha.policy.placement;

import ha.model.plan.Reason;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Bans a resource from nodes with insufficient capacity. If any node can fit the resource together
 * with its mandatory colocation partners, bans the nodes that cannot.
 */
final class CapacityBans {
  private CapacityBans() {}

  /**
   * Applies the bans. If no node fits all colocated resources, returns the node with the most free
   * capacity, so that as many as possible can run.
   */
  static @Nullable Node banWhereTooMuch(Placements places, Resource r) {
    Set<Resource> together = together(places, r);
    Map<String, Long> all = new TreeMap<>();
    for (Resource other : together) {
      if (other == r || places.of(other).provisional) {
        other.utilization.forEach((kind, amount) -> all.merge(kind, amount, CapacityBans::sum));
      }
    }
    boolean someFitsAll = false;
    Node roomiest = null;
    for (Node node : PacemakerNodeSorting.of(places.facts.nodes)) {
      if (node.availableFor(r) && places.score(r, node) >= 0) {
        someFitsAll |= places.room(node).fits(all);
        if (roomiest == null
            || NodeCapacity.compareLeft(places.room(node), places.room(roomiest)) < 0) {
          roomiest = node;
        }
      }
    }
    Map<String, Long> needed = someFitsAll ? all : r.utilization;
    String who =
        someFitsAll && together.size() > 1 ? r + " and its colocated resources" : r.toString();
    for (Node node : places.facts.nodes) {
      if (places.allows(r, node) && !places.room(node).fits(needed)) {
        String text = "not enough capacity for " + who + ": " + places.room(node).shortfall(needed);
        places.ban(r, node, Reason.of("utilization", text));
      }
    }
    return someFitsAll ? null : roomiest;
  }

  private static long sum(long a, long b) {
    long sum = a + b;
    boolean overflow = ((a ^ sum) & (b ^ sum)) < 0;
    return overflow ? (a < 0 ? Long.MIN_VALUE : Long.MAX_VALUE) : sum;
  }

  /**
   * The primitives that must run on the same node. Another clone contributes one instance. A
   * clone's dependents are excluded, because they can run with any instance.
   */
  private static Set<Resource> together(Placements places, Resource r) {
    Set<Resource> seen = new LinkedHashSet<>(List.of(r));
    Deque<Resource> open = new ArrayDeque<>(seen);
    Set<Resource> primitives = new LinkedHashSet<>();
    while (!open.isEmpty()) {
      Resource next = open.remove();
      primitives.addAll(onOneNode(next, primitives));
      for (Resource level = next; level != null; level = level.parent) {
        for (Colocation c : places.of(level).colocatedWith) {
          if (c.mandatory() && seen.add(c.primary())) {
            open.add(c.primary());
          }
        }
        for (Colocation c : places.of(level).dependents) {
          boolean unsure = next.isClone() && !c.dependent().isClone();
          if (c.mandatory() && !unsure && seen.add(c.dependent())) {
            open.add(c.dependent());
          }
        }
      }
    }
    return primitives;
  }

  private static List<Resource> onOneNode(Resource r, Set<Resource> already) {
    if (!r.isClone()) {
      return r.primitives();
    }
    boolean counted = r.primitives().stream().anyMatch(already::contains);
    return counted || r.children.isEmpty() ? List.of() : r.children.getFirst().primitives();
  }
}
