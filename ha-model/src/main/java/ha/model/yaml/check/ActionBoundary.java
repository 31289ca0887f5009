package ha.model.yaml.check;

import static ha.model.yaml.read.ConstraintReader.START;

import ha.model.ResourceId;
import ha.model.definition.Constraint;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Bundle;
import ha.model.definition.ResourceDefinition.Clone;
import ha.model.definition.ResourceDefinition.Group;
import ha.model.definition.ResourceDefinition.Primitive;
import java.util.function.BiConsumer;

/**
 * The start or end of an action. A group's action encloses those of its members. A clone is
 * identified by its child's name.
 */
record ActionBoundary(ResourceId resource, String action, boolean end) {
  static ActionBoundary begin(ResourceId resource, String action) {
    return new ActionBoundary(resource, action, false);
  }

  static ActionBoundary end(ResourceId resource, String action) {
    return new ActionBoundary(resource, action, true);
  }

  /** Reports the implicit orderings within the resource and its descendants. */
  static void order(ResourceDefinition resource, BiConsumer<ActionBoundary, ActionBoundary> then) {
    switch (resource) {
      case Clone clone -> order(clone.child(), then);
      case Group group -> {
        actions(group.id(), then);
        ActionBoundary last = begin(group.id(), START);
        for (Primitive member : group.members()) {
          actions(member.id(), then);
          then.accept(last, begin(member.id(), START));
          last = end(member.id(), START);
        }
        then.accept(last, end(group.id(), START));
      }
      case Primitive primitive -> actions(primitive.id(), then);
      case Bundle bundle -> {
        actions(bundle.id(), then);
        bundle.child().ifPresent(child -> actions(child.id(), then));
      }
    }
  }

  /** Every action ends after it began; promotion follows the start, stopping the demotion. */
  private static void actions(
      ResourceId resource, BiConsumer<ActionBoundary, ActionBoundary> then) {
    for (String action : Constraint.ACTIONS) {
      then.accept(begin(resource, action), end(resource, action));
    }
    then.accept(end(resource, START), begin(resource, "promote"));
    then.accept(end(resource, "demote"), begin(resource, "stop"));
  }
}
