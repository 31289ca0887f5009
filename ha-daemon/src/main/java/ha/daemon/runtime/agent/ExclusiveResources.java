package ha.daemon.runtime.agent;

import ha.core.controller.plan.PausedMonitors;
import ha.host.schedule.CoreSnapshot;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.ledger.OperatorOverride;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Selects the resources that only the cluster may start, and only on one node. */
final class ExclusiveResources {
  private ExclusiveResources() {}

  static List<Primitive> configured(Definitions definitions) {
    return definitions.resources().values().stream()
        .filter(top -> top instanceof Primitive || top instanceof ResourceDefinition.Group)
        .flatMap(top -> top.primitives().stream().filter(one -> isManaged(one, top, definitions)))
        .toList();
  }

  private static boolean isManaged(Primitive one, ResourceDefinition top, Definitions definitions) {
    return !managed(one.options())
        .or(() -> managed(top.options()))
        .or(() -> managed(definitions.resourceDefaults()))
        .equals(Optional.of("false"));
  }

  private static Optional<String> managed(List<AttributeSet> options) {
    return AttributeSet.withoutRule(options, OptionNames.Resource.MANAGED);
  }

  /** Omits those that are in maintenance mode on the node (safety rule S11). */
  static List<Primitive> managedNow(CoreSnapshot state, NodeName node) {
    Definitions definitions = state.definitions().orElseThrow();
    PausedMonitors paused = new PausedMonitors(definitions);
    Set<ResourceId> unmanaged = new HashSet<>();
    for (var fact : state.record().overrides()) {
      if (fact.override() instanceof OperatorOverride.Unmanaged one) {
        unmanaged.add(one.resource());
        Optional.ofNullable(definitions.resources().get(one.resource()))
            .ifPresent(top -> top.primitives().forEach(part -> unmanaged.add(part.id())));
      }
    }
    return configured(definitions).stream()
        .filter(one -> !unmanaged.contains(one.id()))
        .filter(one -> !paused.include(one.id(), node, state.record()))
        .toList();
  }
}
