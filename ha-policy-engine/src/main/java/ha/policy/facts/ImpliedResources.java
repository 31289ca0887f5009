package ha.policy.facts;

import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.definition.AttributeSet;
import ha.model.definition.OperationDefinition;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.definition.SourcePosition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Builds implicit resource definitions: bundle parts and guest connections. */
final class ImpliedResources {
  private ImpliedResources() {}

  /** The source position is that of the definition that implies this resource. */
  static Primitive primitive(
      ResourceId id,
      String agent,
      Map<String, String> parameters,
      Map<String, String> options,
      SourcePosition position,
      OperationDefinition... operations) {
    return new Primitive(
        id,
        AgentRef.parse(agent),
        set(id + "-parameters", parameters),
        set(id + "-options", options),
        List.of(),
        List.of(operations),
        Optional.empty(),
        position);
  }

  static OperationDefinition operation(
      ResourceId id, String name, Duration interval, Map<String, String> options) {
    String full = id + "-" + name;
    return new OperationDefinition(full, name, interval, set(full, options), SourcePosition.NONE);
  }

  static OperationDefinition connectionMonitor(ResourceId id) {
    return operation(
        id, "monitor", Duration.ofSeconds(30), Map.of(OptionNames.Operation.TIMEOUT, "30s"));
  }

  private static List<AttributeSet> set(String id, Map<String, String> values) {
    return List.of(AttributeSet.always(id, new TreeMap<>(values)));
  }
}
