package ha.vm.usage;

import ha.api.NodeAttributes;
import ha.api.ResourceStatus;
import ha.api.UsageMessages.NodeUsage;
import ha.model.NodeName;
import ha.model.Role;
import ha.model.vm.HostReport;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The size of the largest VM that could be added. With more than two servers, it is an upper bound.
 */
record SpareCapacity(List<NodeName> servers) {
  /** Leaves out the largest server, because the others must take over its VMs. */
  Optional<Long> memory(NodeAttributes attributes, List<ResourceStatus> vms) {
    List<Long> capacities =
        servers.stream()
            .flatMap(node ->
                Optional.ofNullable(attributes.nodes().get(node))
                    .flatMap(HostReport::memoryMib)
                    .stream())
            .map(mib -> mib << 20)
            .sorted()
            .toList();
    List<Optional<Long>> sizes =
        vms.stream()
            .filter(vm -> vm.targetRole() != Role.STOPPED)
            .map(vm -> vm.vm().flatMap(ResourceStatus.VmStatus::memoryBytes))
            .toList();
    if (capacities.isEmpty()
        || capacities.size() < servers.size()
        || sizes.contains(Optional.empty())) {
      return Optional.empty();
    }
    List<Long> survivors = capacities.subList(0, Math.max(1, capacities.size() - 1));
    long free =
        survivors.stream().mapToLong(Long::longValue).sum()
            - sizes.stream().mapToLong(Optional::orElseThrow).sum();
    return Optional.of(Math.min(free, survivors.getLast()));
  }

  /** A new disk needs the same space on two servers. */
  Optional<Long> disk(List<NodeUsage> usage, ReservedSpace reserved) {
    return usage.stream()
        .flatMap(server ->
            server.volumeGroups().stream()
                .map(group ->
                    reserved.largestDiskBytes(server.node(), group.name(), group.freeBytes()))
                .max(Long::compare)
                .stream())
        .sorted(Comparator.reverseOrder())
        .skip(servers.size() > 1 ? 1 : 0)
        .findFirst();
  }
}
