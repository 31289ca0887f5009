package ha.policy.placement;

import ha.policy.facts.Resource;
import java.util.ArrayList;
import java.util.List;

/**
 * Which colocations bear on a resource when it is placed, in the order in which they count. Those
 * of a group or clone pass to its parts when these are placed. Of several with the same resource
 * the one defined last counts first.
 */
final class Colocations {
  private Colocations() {}

  /** The more important first, then the one that is more than a primitive, then by name. */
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
   * Those in which the resource is the dependent. A group's count for its first member; the strict
   * ones for all, in case the first is left where it is.
   */
  static List<Colocation> of(Placements places, Resource r) {
    List<Colocation> list = new ArrayList<>(places.of(r).colocatedWith);
    Resource below = r;
    boolean leads = true;
    for (Resource up = r.parent; up != null; up = up.parent) {
      if (up.isGroup()) {
        boolean counts = places.of(up).begun();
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

  /** Those in which others depend on the resource. A group's count for its last member. */
  static List<Colocation> dependingOn(Placements places, Resource r) {
    List<Colocation> list = new ArrayList<>(places.of(r).dependents);
    Resource below = r;
    boolean ends = true;
    for (Resource up = r.parent; up != null && ends; up = up.parent) {
      if (up.isGroup()) {
        ends = up.children.getLast() == below && places.of(up).begun();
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
   * How often what a clone says counts for an instance: once for each time that it was tried to
   * place it (measured with 2.1.5).
   */
  private static int times(Placements places, Resource instance) {
    Place place = places.of(instance);
    return Math.max(place.attempts, place.begun() ? 1 : 0);
  }

  /**
   * While a clone has an instance for every node, only strict colocations bear on instances; of a
   * cloned group these bear on all members if the first is left where it is.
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
