package ha.policy.placement;

import ha.model.Role;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.util.Comparator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The promotion order: highest rank first, then currently promoted instances. In a tie, a healthy
 * instance that may stay on its node comes first, followed by inactive instances and then all
 * others. This order was measured with Pacemaker 2.1.5.
 */
final class PromotionComparator implements Comparator<Resource> {
  private final Placements places;
  private final Resource clone;
  private final Map<Resource, Integer> rank;

  /**
   * For the instances of one clone.
   *
   * @param rank each instance's promotion score on its assigned node
   */
  PromotionComparator(Placements places, Resource clone, Map<Resource, Integer> rank) {
    this.places = places;
    this.clone = clone;
    this.rank = rank;
  }

  @Override
  public int compare(Resource a, Resource b) {
    int order = Integer.compare(rank.getOrDefault(b, 0), rank.getOrDefault(a, 0));
    if (order == 0) {
      order = Boolean.compare(isPromoted(b), isPromoted(a));
    }
    if (order == 0) {
      order = Integer.compare(places.of(b).promotionPriority, places.of(a).promotionPriority);
    }
    return order == 0 ? compareAlike(places.of(a).standsFor, places.of(b).standsFor) : order;
  }

  private static boolean isPromoted(Resource instance) {
    return instance.currentRole() == Role.PROMOTED;
  }

  private int compareAlike(Resource a, Resource b) {
    @Nullable Node homeA = places.home(a, clone);
    int order = InstanceComparator.byHome(a, homeA, b, places.home(b, clone));
    if (order == 0 && InstanceComparator.usable(homeA)) {
      order = Boolean.compare(a.anyFailed(), b.anyFailed());
    }
    return order == 0 ? Integer.compare(a.instance, b.instance) : order;
  }
}
