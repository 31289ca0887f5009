package ha.model.yaml.check;

import ha.model.ResourceId;
import ha.model.definition.AttributeSet;
import ha.model.definition.Constraint;
import ha.model.definition.Constraint.Order;
import ha.model.definition.Constraint.OrderSets;
import ha.model.definition.Constraint.OrderingKind;
import ha.model.definition.Constraint.ResourceSet;
import ha.model.definition.Definitions;
import ha.model.definition.ImpliedDependency;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Clone;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Findings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks clones that depend on other clones. Without {@code interleave}, an instance depends on all
 * instances of the other clone, so an event on one node causes restarts on the others.
 */
final class InterleaveChecks {
  private final Map<ResourceId, Clone> clones = new HashMap<>();
  private final Set<ResourceId> told = new HashSet<>();
  private final Definitions definitions;
  private final Findings findings;

  InterleaveChecks(Definitions definitions, Findings findings) {
    this.definitions = definitions;
    this.findings = findings;
  }

  void run(List<ImpliedDependency> foundations) {
    for (ResourceDefinition resource : definitions.resources().values()) {
      if (resource instanceof Clone clone) {
        clones.put(clone.id(), clone);
        clones.put(clone.child().id(), clone);
      }
    }
    definitions.constraints().forEach(this::constraint);
    foundations.forEach(f -> follows(List.of(f.providers().getFirst()), List.of(f.of().id())));
  }

  private void constraint(Constraint constraint) {
    switch (constraint) {
      case Order order when order.kind() == OrderingKind.MANDATORY ->
          follows(List.of(order.first().resource()), List.of(order.then().resource()));
      case OrderSets order when order.kind() == OrderingKind.MANDATORY -> {
        List<ResourceId> before = new ArrayList<>();
        for (ResourceSet set : order.sets()) {
          follows(before, set.members());
          before.addAll(set.members());
        }
      }
      case Constraint ignored -> {}
    }
  }

  private void follows(List<ResourceId> before, List<ResourceId> after) {
    for (ResourceId id : after) {
      Clone clone = clones.get(id);
      if (clone == null) {
        continue;
      }
      boolean onOthers =
          before.stream()
              .flatMap(b -> Stream.ofNullable(clones.get(b)))
              .anyMatch(other -> !other.id().equals(clone.id()));
      if (onOthers && !interleaves(clone) && told.add(clone.id())) {
        findings.warning(
            FindingCode.CONFIG_CLONE_NOT_INTERLEAVED,
            clone.position(),
            "'"
                + clone.child().id()
                + "' restarts on all nodes whenever a clone that it depends on starts or stops"
                + " on one node",
            "instances that depend only on the instances on their own node",
            "write "
                + (AgentChecks.isPromoted(clone) ? "promotable" : "clone")
                + ": {interleave: true}");
      }
    }
  }

  private boolean interleaves(Clone clone) {
    return AttributeSet.withoutRule(clone.options(), OptionNames.Resource.INTERLEAVE)
        .or(() ->
            AttributeSet.withoutRule(
                definitions.resourceDefaults(), OptionNames.Resource.INTERLEAVE))
        .filter("true"::equals)
        .isPresent();
  }
}
