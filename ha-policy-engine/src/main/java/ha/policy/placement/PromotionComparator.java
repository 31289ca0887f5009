package ha.policy.placement;

import ha.model.Role;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.util.Comparator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Which instances are promoted first: those whose place is wanted most, of these what is promoted
 * now. Of several that are equally good one that runs well where it may stay, then one that does
 * not run, then the others (measured with 2.1.5).
 */
final class PromotionComparator implements Comparator<Resource> {
  private final Placements places;
  private final Resource clone;
  private final Map<Resource, Integer> rank;

  /**
   * For the instances of one clone.
   *
   * @param rank how much each wants to be promoted where it is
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
