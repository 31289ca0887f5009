package ha.policy.placement;

import ha.policy.facts.NextRole;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Prevents anonymous instances from swapping nodes. If an instance runs on the node assigned to
 * another one, the two exchange their assignments.
 */
final class KeepInstancesInPlace {
  private KeepInstancesInPlace() {}

  static void keep(Placements places, Resource clone) {
    if (clone.unique) {
      return;
    }
    for (Resource instance : clone.children) {
      Node home = instance.active.size() == 1 ? instance.current() : null;
      if (home == null
          || places.placeOf(instance) == home
          || !isMovable(instance)
          || hasFailed(instance)) {
        continue;
      }
      for (Resource other : clone.children) {
        boolean takes = other != instance && places.placeOf(other) == home;
        // Swap even if the other instance has failed, because it must restart anyway.
        if (takes && !other.active.contains(home) && isMovable(other)) {
          swap(places, instance, other);
          break;
        }
      }
    }
  }

  private static boolean isMovable(Resource instance) {
    return !instance.orphan
        && instance.primitives().stream().noneMatch(p -> !p.managed || p.blocked);
  }

  private static boolean hasFailed(Resource instance) {
    return instance.primitives().stream().anyMatch(p -> p.failed);
  }

  private static void swap(Placements places, Resource a, Resource b) {
    Resource other = places.of(a).standsFor;
    places.of(a).standsFor = places.of(b).standsFor;
    places.of(b).standsFor = other;
    List<Resource> partsA = a.primitives();
    List<Resource> partsB = b.primitives();
    for (int i = 0; i < partsA.size(); i++) {
      Place x = places.of(partsA.get(i));
      Place y = places.of(partsB.get(i));
      @Nullable Node node = x.assigned;
      Optional<NextRole> next = x.next;
      x.assigned = y.assigned;
      x.next = y.next;
      y.assigned = node;
      y.next = next;
    }
  }
}
