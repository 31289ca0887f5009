package ha.model.yaml;

import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.DrbdVolumes;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Bundle;
import ha.model.definition.ResourceDefinition.Clone;
import ha.model.definition.ResourceDefinition.Group;
import ha.model.definition.ResourceDefinition.Primitive;
import java.util.Optional;

/** Whether what is to be promoted has agents that can do that, and what has to be is. */
final class PromotableChecks {
  private PromotableChecks() {}

  static void run(Definitions definitions, Reading reading) {
    definitions.resources().values().stream()
        .filter(PromotableChecks::isPromoted)
        .flatMap(resource -> resource.primitives().stream())
        .forEach(primitive -> check(primitive, reading));
    definitions.resources().values().stream()
        .filter(resource -> !isPromoted(resource))
        .forEach(resource ->
            resource.primitives().stream()
                .filter(DrbdVolumes::isOne)
                .forEach(volume -> neverWritten(volume, resource, reading.findings)));
  }

  private static void neverWritten(
      Primitive volume, ResourceDefinition resource, Findings findings) {
    boolean alone = ResourceWriter.name(resource).equals(volume.id());
    findings.error(
        volume.position(),
        "'" + volume.id() + "' is a volume of DRBD that is promoted nowhere, so nothing can use it",
        "a promotable resource",
        (alone ? "" : "take it out of '" + ResourceWriter.name(resource) + "' and ")
            + "write promotable: {notify: true}"
            + (alone && resource instanceof Clone ? " in place of clone" : ""));
  }

  static boolean isPromoted(ResourceDefinition resource) {
    return switch (resource) {
      case Clone clone ->
          AttributeSet.withoutRule(clone.options(), OptionNames.Resource.PROMOTABLE)
              .equals(Optional.of("true"));
      case Bundle bundle -> bundle.container().promotedMax() > 0;
      case Primitive ignored -> false;
      case Group ignored -> false;
    };
  }

  private static void check(Primitive primitive, Reading reading) {
    Optional<AgentSchema> schema = reading.schema(primitive.agent());
    if (schema.isPresent() && !schema.get().promotable()) {
      reading.findings.add(
          schema.get().binding(),
          primitive.position(),
          "'"
              + primitive.id()
              + "' is to be promoted, which agent '"
              + primitive.agent()
              + "' cannot do",
          "an agent with promote and demote",
          "write clone in place of promotable if copies are enough");
    }
  }
}
