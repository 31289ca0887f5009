package ha.cli.command.agent;

import ha.cli.CommandFailure;
import ha.cli.command.support.SimilarNames;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition.Primitive;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A resource with the parameters for a manual run of its agent.
 *
 * @param left a warning about ignored parameters
 */
record RunnableResource(
    Primitive primitive, SortedMap<String, String> parameters, Optional<String> left) {
  /** A primitive with its own and its inherited parameter sets. */
  private record Found(Primitive primitive, List<AttributeSet> sets) {}

  /**
   * Finds a resource by its name or an instance name.
   *
   * @throws CommandFailure if there is none
   */
  static RunnableResource of(Definitions definitions, String name) {
    List<Found> all = new ArrayList<>();
    definitions
        .resources()
        .values()
        .forEach(r -> r.withParameters((p, sets) -> all.add(new Found(p, sets))));
    int colon = name.indexOf(':');
    String base = colon < 0 ? name : name.substring(0, colon);
    Found found =
        all.stream()
            .filter(f -> f.primitive().id().value().equals(base))
            .findFirst()
            .orElseThrow(() ->
                SimilarNames.notFound(
                    "resource with an agent",
                    base,
                    all.stream().map(f -> f.primitive().id().value()).toList()));
    return resolved(found);
  }

  /** Skips parameter sets with rules, because a manual run cannot evaluate them. */
  private static RunnableResource resolved(Found found) {
    SortedMap<String, String> parameters = new TreeMap<>();
    List<String> left = new ArrayList<>();
    for (AttributeSet set : found.sets()) {
      if (set.rule().isPresent()) {
        left.add(set.id());
      } else {
        set.values().forEach((key, value) -> parameters.putIfAbsent(key, value));
      }
    }
    return new RunnableResource(
        found.primitive(),
        parameters,
        left.isEmpty()
            ? Optional.empty()
            : Optional.of(
                "these parameters depend on rules and are ignored: " + String.join(", ", left)));
  }
}
