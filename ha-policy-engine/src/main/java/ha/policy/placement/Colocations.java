package ha.policy.placement;

import ha.policy.facts.Resource;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists the colocations that affect a resource, in the order in which they apply. Children inherit
 * the colocations of their group or clone. Among several with the same resource, the one defined
 * last applies first.
 */
final class Colocations {
  private Colocations() {}

  /** Higher priority first, then collective resources before primitives, then by name. */
  private static int compare(Resource a, Resource b) {
    int order = Integer.compare(b.priority, a.priority);
    if (order == 0) {
      order = Integer.compare(rank(b), rank(a));
    }
    return order == 0 ? a.id.value().compareTo(b.id.value()) : order;
  }

  private static int rank(Resource r) {
    return switch (r.variant) {
      case PRIMITIVE -> 0;
      case GROUP -> 1;
      case CLONE -> r.promotable ? 3 : 2;
      case BUNDLE -> 4;
    };
  }

  /**
   * The colocations in which the resource is the dependent. A group's colocations apply to its
   * first member. Mandatory ones apply to all members, in case the first is unmanaged.
   */
  static List<Colocation> of(Placements places, Resource r) {
    List<Colocation> list = new ArrayList<>(places.of(r).colocatedWith);
    Resource below = r;
    boolean leads = true;
    for (Resource up = r.parent; up != null; up = up.parent) {
      if (up.isGroup()) {
        boolean counts = places.of(up).isStarted();
        leads = up.children.getFirst() == below && counts;
        for (Colocation c : places.of(up).colocatedWith) {
          if (leads || (counts && up.together && c.mandatory())) {
            list.add(c);
          }
        }
      } else if (up.isBundle() && below.instance < 0) {
        break;
      } else {
        boolean left = below.isGroup() && !below.children.getFirst().managed;
        for (int i = 0; i < times(places, below) && (leads || left); i++) {
          addShared(places, list, up, leads);
        }
      }
      below = up;
    }
    list.sort((a, b) -> compare(a.primary(), b.primary()));
    return list;
  }

  /** The colocations in which the resource is the primary. A group's apply to its last member. */
  static List<Colocation> dependingOn(Placements places, Resource r) {
    List<Colocation> list = new ArrayList<>(places.of(r).dependents);
    Resource below = r;
    boolean ends = true;
    for (Resource up = r.parent; up != null && ends; up = up.parent) {
      if (up.isGroup()) {
        ends = up.children.getLast() == below && places.of(up).isStarted();
        if (ends) {
          list.addAll(places.of(up).dependents);
        }
      } else if (up.isBundle() && below.instance < 0) {
        ends = false;
      } else {
        for (int i = 0; i < times(places, below); i++) {
          for (Colocation c : places.of(up).dependents) {
            if (places.of(up).fewerThanNodes || c.score() < 0) {
              list.add(c);
            }
          }
        }
      }
      below = up;
    }
    list.sort((a, b) -> compare(a.dependent(), b.dependent()));
    return list;
  }

  /**
   * A clone's colocations apply to an instance once per placement attempt (measured with Pacemaker
   * 2.1.5).
   */
  private static int times(Placements places, Resource instance) {
    Place place = places.of(instance);
    return Math.max(place.attempts, place.isStarted() ? 1 : 0);
  }

  /**
   * If a clone has an instance for every node, its instances inherit only mandatory and negative
   * colocations. Mandatory ones apply to all members of a cloned group if the first is unmanaged.
   */
  private static void addShared(
      Placements places, List<Colocation> list, Resource clone, boolean leads) {
    for (Colocation c : places.of(clone).colocatedWith) {
      boolean strict = c.mandatory();
      if (strict || (leads && (places.of(clone).fewerThanNodes || c.score() < 0))) {
        list.add(c);
      }
    }
  }
}
