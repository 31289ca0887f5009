package ha.core.controller.plan;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.definition.OptionNames;
import ha.model.ledger.ClusterRecord;
import java.util.Set;
import java.util.TreeSet;

/** Determines which resources are not monitored because of maintenance mode. */
public final class PausedMonitors {
  private final Definitions definitions;
  private final Set<ResourceId> resources = new TreeSet<>();

  public PausedMonitors(Definitions definitions) {
    this.definitions = definitions;
    definitions.resources().values().stream()
        .flatMap(top -> top.withParts().stream())
        .filter(part -> AttributeSet.says(part.options(), OptionNames.Resource.MAINTENANCE, "true"))
        .forEach(part -> part.primitives().forEach(primitive -> resources.add(primitive.id())));
  }

  public boolean include(ResourceId primitive, NodeName node, ClusterRecord record) {
    NodeDefinition configured = definitions.nodes().get(node);
    return resources.contains(primitive)
        || record.inMaintenance(definitions)
        || record.maintenance(node).isPresent()
        || (configured != null
            && AttributeSet.says(configured.attributes(), "maintenance", "true"));
  }
}
