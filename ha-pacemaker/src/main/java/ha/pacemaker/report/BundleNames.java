package ha.pacemaker.report;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition;
import ha.model.plan.Plan;
import ha.policy.facts.BundleParts;
import java.util.Map;
import java.util.TreeMap;

/** Normalizes the names of interchangeable bundle parts. A star replaces the varying part. */
final class BundleNames {
  private final Map<String, String> patterns = new TreeMap<>();
  private final Map<String, String> guests = new TreeMap<>();
  private final Map<String, ResourceId> containers = new TreeMap<>();

  BundleNames(Definitions definitions) {
    for (ResourceDefinition definition : definitions.resources().values()) {
      if (definition instanceof ResourceDefinition.Bundle bundle) {
        add(bundle);
      }
    }
  }

  private void add(ResourceDefinition.Bundle bundle) {
    BundleParts parts = new BundleParts(bundle);
    for (int i = 0; i < bundle.container().replicas(); i++) {
      patterns.put(parts.container(i).id().value(), BundleParts.containerPrefix(bundle) + "*");
      parts
          .address(i)
          .ifPresent(ip -> patterns.put(ip.id().value(), BundleParts.addressPrefix(bundle) + "*"));
      if (bundle.child().isPresent()) {
        patterns.put(parts.guest(i).value(), bundle.id() + "-*");
        guests.put(parts.guest(i).value(), bundle.id() + "-*");
        containers.put(parts.guest(i).value(), parts.container(i).id());
      }
    }
  }

  /** The resource name without its instance-specific part. */
  String base(ResourceId id) {
    return patterns.getOrDefault(id.value(), id.base());
  }

  /** The node name. For a guest, it includes the container's host. */
  String place(Plan plan, NodeName node) {
    String guest = guests.get(node.value());
    if (guest == null) {
      return node.value();
    }
    return plan.placement().stream()
        .filter(p -> p.resource().equals(containers.get(node.value())))
        .flatMap(p -> p.node().stream())
        .findFirst()
        .map(host -> guest + "@" + host)
        .orElse(guest + "@none");
  }
}
