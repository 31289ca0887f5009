package ha.model.definition;

import ha.model.NodeName;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.vm.HostReport;
import ha.model.vm.VmSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The memory that the nodes have and that the VMs need, in bytes. Every prediction of whether a VM
 * fits uses these figures. An empty result is unknown.
 */
public record MemoryBudget(
    Definitions definitions, Map<NodeName, SortedMap<String, String>> attributes) {
  /** The name under {@code utilization}. */
  public static final String KIND = "memory";

  /** A node's memory is in bytes from this value on: no node has a PiB, or less than a GiB. */
  public static final long MIN_IN_BYTES = 1L << 30;

  private static final Predicate<String> AMOUNT = Pattern.compile("-?\\d{1,18}").asMatchPredicate();
  private static final long MIB = 1L << 20;
  private static final long RESERVE_BYTES = 64 * MIB;
  private static final int RESERVE_DIVISOR = 64;

  /** False for other resources, and for a VM whose memory may be overcommitted. */
  public static boolean needsMemory(Primitive resource) {
    return resource.agent().has(AgentTrait.VIRTUAL_MACHINE)
        && !AttributeSet.says(resource.parameters(), "check-memory", "false");
  }

  /** A configured capacity overrides the measured one. */
  public Optional<Long> capacity(NodeName node) {
    return configured(node)
        .map(amount -> bytes(amount, amount))
        .or(() ->
            Optional.ofNullable(attributes.get(node))
                .flatMap(HostReport::memoryMib)
                .map(mib -> mib * MIB));
  }

  public boolean isConfigured(NodeName node) {
    return configured(node).isPresent();
  }

  /** A configured need overrides the reported one on a node with a configured capacity. */
  public Optional<Long> need(Primitive vm, NodeName node) {
    return configured(node)
        .flatMap(capacity -> amount(vm.utilization()).map(need -> bytes(need, capacity)))
        .or(() -> size(vm));
  }

  /**
   * The share of the node's capacity that a resource takes. A VM needs more than its guest sees,
   * for its device model and page tables. A configured capacity has to allow for that itself.
   */
  public long claim(Primitive resource, NodeName node) {
    if (isConfigured(node)) {
      return need(resource, node).orElse(0L);
    }
    return needsMemory(resource)
        ? size(resource).map(size -> size + RESERVE_BYTES + size / RESERVE_DIVISOR).orElse(0L)
        : 0;
  }

  /** The size of the largest VM whose {@link #claim} fits into {@code free} bytes of the node. */
  public long largestVm(long free, NodeName node) {
    long size =
        isConfigured(node)
            ? free
            : (free - RESERVE_BYTES) / (RESERVE_DIVISOR + 1) * RESERVE_DIVISOR;
    return Math.max(0, size / MIB * MIB);
  }

  /** The size in the VM's definition. */
  public Optional<Long> size(Primitive vm) {
    return HostReport.memoryOf(vm.id(), attributes.values())
        .or(() -> Optional.ofNullable(definitions.vms().get(vm.id())).map(VmSpec::memoryBytes))
        .map(size -> Math.ceilDiv(size, MIB) * MIB);
  }

  private Optional<Long> configured(NodeName node) {
    return Optional.ofNullable(definitions.nodes().get(node))
        .flatMap(defined -> amount(defined.utilization()));
  }

  /** An amount has the unit of the node's capacity. The limit prevents an overflow. */
  private static long bytes(long amount, long capacity) {
    return capacity >= MIN_IN_BYTES
        ? amount
        : Math.clamp(amount, -MIN_IN_BYTES, MIN_IN_BYTES) * MIB;
  }

  private static Optional<Long> amount(List<AttributeSet> utilization) {
    return AttributeSet.first(utilization, KIND).filter(AMOUNT).map(Long::valueOf);
  }
}
