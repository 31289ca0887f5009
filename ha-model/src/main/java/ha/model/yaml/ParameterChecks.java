package ha.model.yaml;

import ha.model.SecretNames;
import ha.model.definition.AgentRef;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.key.Spelling;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Whether each agent is given what it needs, and no two the same of what is there once. */
final class ParameterChecks {
  private final Reading reading;

  /** Who has the values of a unique group. */
  private final Map<Claim, Primitive> claimed = new HashMap<>();

  private record Claim(AgentRef agent, SortedMap<String, String> values) {}

  private ParameterChecks(Reading reading) {
    this.reading = reading;
  }

  static void run(Definitions definitions, Reading reading) {
    ParameterChecks checks = new ParameterChecks(reading);
    definitions.resources().values().forEach(r -> r.withParameters(checks::primitive));
  }

  private void primitive(Primitive primitive, List<AttributeSet> parameters) {
    Optional<AgentSchema> schema = reading.schema(primitive.agent());
    if (schema.isEmpty()) {
      return;
    }
    List<String> names = schema.get().names();
    Set<String> given = new TreeSet<>();
    for (AttributeSet set : parameters) {
      given.addAll(set.values().keySet());
      set.values().keySet().stream()
          .flatMap(n -> SecretNames.heldByFile(n).stream())
          .forEach(given::add);
    }
    List<String> meant =
        given.stream()
            .filter(name -> !names.contains(name))
            .flatMap(name -> Spelling.nearest(name, names).stream())
            .toList();
    given.addAll(meant);
    List<String> missing =
        schema.get().parameters().stream()
            .filter(parameter -> parameter.lacking(given))
            .map(AgentSchema.Parameter::name)
            .toList();
    if (!missing.isEmpty() && !reading.partlyRead.contains(primitive.id())) {
      reading.findings.add(
          schema.get().binding(),
          primitive.position(),
          "resource '"
              + primitive.id()
              + "' lacks what agent '"
              + primitive.agent()
              + "' needs: "
              + String.join(", ", missing),
          "it under with",
          primitive.parameters().isEmpty()
              ? "write with: {" + String.join(": …, ", missing) + ": …}"
              : "add " + String.join(": …, ", missing) + ": … to what stands under with");
    }
    unique(primitive, parameters, schema.get());
  }

  /** Values that depend on a rule may never meet; they are left to the agents. */
  private void unique(Primitive primitive, List<AttributeSet> parameters, AgentSchema schema) {
    SortedMap<String, SortedMap<String, String>> groups = new TreeMap<>();
    for (AgentSchema.Parameter parameter : schema.parameters()) {
      Optional<String> value = AttributeSet.withoutRule(parameters, parameter.name());
      if (parameter.uniqueGroup().isPresent() && value.isPresent()) {
        groups
            .computeIfAbsent(parameter.uniqueGroup().get(), g -> new TreeMap<>())
            .put(parameter.name(), value.get());
      }
    }
    for (SortedMap<String, String> values : groups.values()) {
      Primitive first = claimed.putIfAbsent(new Claim(primitive.agent(), values), primitive);
      if (first != null) {
        reading.findings.add(
            schema.binding(),
            primitive.position(),
            "resources '"
                + first.id()
                + "' and '"
                + primitive.id()
                + "' have the same "
                + String.join(", ", values.keySet()),
            "another value for each resource of agent '" + primitive.agent() + "'",
            "change one of them; the other one stands at " + first.position());
      }
    }
  }
}
