package ha.daemon.controller.state;

import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import java.util.HashMap;
import java.util.Map;

/** Priorities of resources, as written without rules. */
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

  /** Those of all resources, looked up once. */
  public static Priorities in(Definitions definitions) {
    return new Priorities(definitions);
  }

  /** The greatest of {@code instance}'s resource and of what holds it; 0 where none is given. */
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
