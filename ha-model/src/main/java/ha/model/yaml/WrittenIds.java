package ha.model.yaml;

import ha.model.definition.Constraint;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Primitive;
import java.util.HashSet;
import java.util.Set;

/** Which names definitions hold, and which ids occur more than once in them. */
final class WrittenIds {
  private final Set<String> targets = new HashSet<>();
  private final Set<String> seen = new HashSet<>();
  private final Set<String> ambiguous = new HashSet<>();

  private WrittenIds() {}

  static WrittenIds of(Definitions definitions) {
    WrittenIds ids = new WrittenIds();
    definitions.sets().forEach(set -> ids.id(set.id()));
    definitions.rules().forEach(rule -> rule.withParts().forEach(part -> ids.id(part.id())));
    definitions.resources().values().forEach(ids::resource);
    for (Constraint constraint : definitions.constraints()) {
      ids.id(constraint.id());
      constraint.sets().forEach(set -> ids.id(set.id()));
    }
    ids.targets.addAll(definitions.tags().keySet());
    return ids;
  }

  /** Names that a reference may mean. */
  Set<String> targets() {
    return targets;
  }

  /** Ids that more than one thing has. */
  Set<String> ambiguous() {
    return ambiguous;
  }

  private void id(String id) {
    if (!seen.add(id)) {
      ambiguous.add(id);
    }
  }

  private void resource(ResourceDefinition resource) {
    for (ResourceDefinition part : resource.withParts()) {
      targets.add(part.id().value());

      if (part instanceof Primitive primitive) {
        primitive.fromTemplate().ifPresent(targets::add);
        primitive.operations().forEach(operation -> id(operation.id()));
      }
    }
  }
}
