package ha.model.ledger;

import ha.model.ResourceId;
import java.util.List;

/**
 * Primitives that one configuration change removed and that may still be active on a node.
 *
 * @param added the primitives that were added by that change or later. Any of them may be a removed
 *     one under a new name, so none of them starts before the removed ones have stopped.
 */
public record Removal(List<ResourceId> removed, List<ResourceId> added) {
  public Removal {
    removed = List.copyOf(removed);
    added = List.copyOf(added);
  }
}
