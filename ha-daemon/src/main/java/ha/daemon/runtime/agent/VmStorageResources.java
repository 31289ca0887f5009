package ha.daemon.runtime.agent;

import ha.core.controller.state.DependencyPairs;
import ha.model.ResourceId;
import ha.model.definition.AgentTrait;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition.Primitive;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the file systems, logical volumes and lock managers that VMs depend on. */
final class VmStorageResources {
  private VmStorageResources() {}

  static Set<String> of(Definitions definitions) {
    Set<ResourceId> vms =
        definitions.primitives().stream()
            .filter(resource -> resource.agent().has(AgentTrait.VIRTUAL_MACHINE))
            .map(Primitive::id)
            .collect(Collectors.toSet());
    if (vms.isEmpty()) {
      return Set.of();
    }
    Map<ResourceId, ResourceId> tops = new TreeMap<>();
    definitions
        .resources()
        .values()
        .forEach(top -> top.withParts().forEach(part -> tops.put(part.id(), top.id())));
    UnaryOperator<ResourceId> top = id -> tops.getOrDefault(id, id);
    Set<ResourceId> required = DependencyPairs.of(Optional.of(definitions)).withRequired(vms, top);
    return definitions.primitives().stream()
        .filter(resource -> isStorage(resource) && required.contains(top.apply(resource.id())))
        .map(resource -> resource.id().value())
        .collect(Collectors.toUnmodifiableSet());
  }

  private static boolean isStorage(Primitive resource) {
    return Stream.of(AgentTrait.FILESYSTEM, AgentTrait.LVM, AgentTrait.LOCK_MANAGER)
        .anyMatch(resource.agent()::has);
  }
}
