package ha.core.controller.state;

import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import java.util.HashMap;
import java.util.Map;

/** The configured resource priorities. Rules are not evaluated. */
public final class Priorities {
  private final Map<String, Long> greatest = new HashMap<>();

  private Priorities(Definitions definitions) {
    for (ResourceDefinition top : definitions.resources().values()) {
      for (ResourceDefinition part : top.withParts()) {
        note(part, top);
        note(part, part);
      }
    }
  }

  /** Indexes the priorities of all resources. */
  public static Priorities in(Definitions definitions) {
    return new Priorities(definitions);
  }

  /** The higher priority of the resource and its top-level ancestor; 0 if neither sets one. */
  public long of(ResourceId instance) {
    return greatest.getOrDefault(instance.base(), 0L);
  }

  private void note(ResourceDefinition part, ResourceDefinition giving) {
    giving.options().stream()
        .map(set -> set.values().get(OptionNames.Resource.PRIORITY))
        .filter(value -> value != null && value.matches("-?[0-9]{1,9}"))
        .findFirst()
        .ifPresent(value -> greatest.merge(part.id().value(), Long.valueOf(value), Math::max));
  }
}
