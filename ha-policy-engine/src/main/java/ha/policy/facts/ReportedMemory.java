package ha.policy.facts;

import ha.model.ResourceId;
import ha.model.definition.MemoryBudget;
import ha.model.vm.HostReport;
import java.util.Collection;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The memory requirement that an agent reports, for resources that configure none. The agent reads
 * it from the resource's own config file, and sets a node attribute in bytes.
 */
public final class ReportedMemory {
  /** The name of the capacity. */
  public static final String KIND = MemoryBudget.KIND;

  private static final long MEBIBYTE = 1L << 20;

  private ReportedMemory() {}

  /**
   * The requirement in the unit of the node capacities (MiB or bytes), rounded up. Empty if no
   * agent has reported it or no node declares its memory.
   *
   * @param attributes the attributes of each node
   * @param capacities the memory of each node that declares it
   */
  public static OptionalLong of(
      ResourceId resource,
      Collection<? extends Map<String, String>> attributes,
      Collection<Long> capacities) {
    if (capacities.isEmpty()) {
      return OptionalLong.empty();
    }
    OptionalLong told = HostReport.largestNeed(KIND, resource, attributes);
    OptionalLong least = capacities.stream().mapToLong(Long::longValue).min();
    if (told.isEmpty() || least.isEmpty()) {
      return OptionalLong.empty();
    }
    return least.getAsLong() >= MemoryBudget.MIN_IN_BYTES
        ? told
        : OptionalLong.of(Math.ceilDiv(told.getAsLong(), MEBIBYTE));
  }
}
