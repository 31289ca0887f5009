package ha.policy.placement;

import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import org.jspecify.annotations.Nullable;

/** Which instance of one interleaved clone goes with which of another: those on the same node. */
final class Pairing {
  private Pairing() {}

  /** The partner on the best node that the dependent may have and the other clone uses. */
  static @Nullable Resource byWishes(Placements places, Resource dependent, Resource clone) {
    Node place = places.placeOf(dependent);
    if (place != null) {
      return onNode(places, clone, place);
    }
    for (Node node : NodeComparator.sorted(places, dependent, null)) {
      Resource partner = onNode(places, clone, node);
      if (partner != null) {
        return partner;
      }
    }
    return null;
  }

  /** The instance that will be on the node. */
  static @Nullable Resource onNode(Placements places, Resource clone, Node node) {
    for (Resource instance : clone.copies()) {
      if (places.placeOf(instance) == node) {
        return instance;
      }
    }
    return null;
  }
}
