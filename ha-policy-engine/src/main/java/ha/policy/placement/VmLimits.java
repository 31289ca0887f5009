package ha.policy.placement;

import ha.model.NodeName;
import ha.model.definition.MemoryBudget;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.policy.facts.ClusterOptions.PlacementStrategy;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import ha.policy.vms.VmProblem.Limit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The capacities that restrict the typed VMs. Memory always does. Other capacities need a placement
 * strategy, as they do for all resources.
 */
final class VmLimits {
  private final Placements places;
  private final VmStructure structure;
  private final MemoryBudget budget;
  private final List<Capacity> capacities = new ArrayList<>();

  /** The meaning of a limit's index. */
  record Capacity(Node node, String kind) {
    boolean isMemory() {
      return kind.equals(MemoryBudget.KIND);
    }
  }

  VmLimits(Placements places, VmStructure structure) {
    this.places = places;
    this.structure = structure;
    Map<NodeName, SortedMap<String, String>> attributes = new TreeMap<>();
    places
        .facts
        .snapshot
        .nodes()
        .forEach((name, state) -> attributes.put(name, state.attributes()));
    budget = new MemoryBudget(places.facts.definitions, attributes);
    places.facts.nodes.forEach(node -> capacities.add(new Capacity(node, MemoryBudget.KIND)));
    if (places.facts.options.strategy() != PlacementStrategy.DEFAULT) {
      structure.vms.stream()
          .flatMap(vm -> vm.utilization.keySet().stream())
          .filter(kind -> !kind.equals(MemoryBudget.KIND))
          .distinct()
          .forEach(kind -> places.facts.nodes.forEach(n -> capacities.add(new Capacity(n, kind))));
    }
  }

  Capacity meaningOf(int limit) {
    return capacities.get(limit);
  }

  /** Other resources count where they run, and where they have been placed. */
  List<Limit> limits() {
    List<Resource> users =
        places.facts.primitives.stream()
            .filter(
                r -> !r.utilization.isEmpty() || MemoryBudget.needsMemory((Primitive) r.definition))
            .toList();
    List<Limit> limits = new ArrayList<>();
    for (Capacity each : capacities) {
      Node node = each.node();
      long used = 0;
      for (Resource r : users) {
        boolean there =
            structure.isVm(r)
                ? isHeldOn(r, node)
                : r.active.contains(node)
                    || places.assigned(r) == node
                    || r.partialTarget == node
                    || isHeldOn(r, node);
        used += there ? need(r, each) : 0;
      }
      long capacity =
          each.isMemory()
              ? budget.capacity(node.name).orElse(Limit.UNKNOWN)
              : node.capacity.getOrDefault(each.kind(), 0L);
      boolean typed = !each.isMemory() || budget.isConfigured(node.name);
      limits.add(new Limit(node.index, Math.min(capacity, Limit.UNKNOWN), used, typed));
    }
    return limits;
  }

  /** A VM that is held for its migration also counts on the target. */
  private static boolean isHeldOn(Resource r, Node node) {
    return r.heldFor != null && r.heldFor.target().equals(node.name) && r.current() != node;
  }

  List<Long> needs(Resource vm) {
    return capacities.stream().map(capacity -> need(vm, capacity)).toList();
  }

  private long need(Resource r, Capacity of) {
    long need =
        of.isMemory()
            ? budget.claim((Primitive) r.definition, of.node().name)
            : r.utilization.getOrDefault(of.kind(), 0L);
    return Math.clamp(need, 0, Limit.UNKNOWN / places.facts.primitives.size());
  }
}
