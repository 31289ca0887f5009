package ha.policy.whatif;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.MemoryBudget;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.ledger.DiskOverlay;
import ha.model.ledger.PlacementMode;
import ha.model.plan.Decision;
import ha.model.plan.Plan;
import ha.model.snapshot.CannotRun;
import ha.model.snapshot.NodeState;
import ha.model.snapshot.Snapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * Predicts which starts and migrations of a plan will fail. The scheduler still tries a node that
 * lacks a prerequisite, or the memory for a VM that is not typed, if it has no better one.
 */
public record FailingStarts(Definitions definitions, Snapshot snapshot, Plan plan) {
  public List<CannotRun> all() {
    Map<ResourceId, Primitive> vms = new HashMap<>();
    for (Primitive resource : definitions.primitives()) {
      if (MemoryBudget.needsMemory(resource)) {
        vms.put(resource.id(), resource);
      }
    }
    Map<NodeName, List<Decision>> byTarget = new HashMap<>();
    for (Decision decision : plan.decisions()) {
      if (decision.to().isPresent()) {
        byTarget.computeIfAbsent(decision.to().get(), _ -> new ArrayList<>()).add(decision);
      }
    }
    List<CannotRun> failing = new ArrayList<>();
    for (NodeState node : snapshot.nodes().values()) {
      List<Primitive> staying = new ArrayList<>();
      List<Primitive> arriving = new ArrayList<>();
      for (Decision decision : byTarget.getOrDefault(node.name(), List.of())) {
        boolean stays = decision.activeOn().contains(node.name());
        String obstacle = stays ? "" : obstacle(decision.base(), node);
        if (!obstacle.isEmpty()) {
          failing.add(new CannotRun(decision.base().value(), node.name(), obstacle));
        } else if (vms.containsKey(decision.base())) {
          // The placement has already checked the memory of a typed VM.
          boolean fits = stays || PlacementMode.placesAsVm(definitions, decision.base());
          (fits ? staying : arriving).add(vms.get(decision.base()));
        }
      }
      failing.addAll(withoutMemory(node, staying, arriving));
    }
    return failing;
  }

  /** Why the resource cannot start on the node, apart from memory. Empty if it can. */
  private String obstacle(ResourceId resource, NodeState target) {
    String reported = target.attributes().get(CannotRun.attribute(resource));
    if (reported != null) {
      return reported;
    }
    String overlay = DiskOverlay.attribute(resource);
    for (NodeState node : snapshot.nodes().values()) {
      if (node.attributes().containsKey(overlay)) {
        return "its newest writes are in a disk overlay on " + node.name();
      }
    }
    return "";
  }

  private List<CannotRun> withoutMemory(
      NodeState node, List<Primitive> staying, List<Primitive> arriving) {
    Map<NodeName, SortedMap<String, String>> attributes = new TreeMap<>();
    snapshot.nodes().forEach((name, state) -> attributes.put(name, state.attributes()));
    MemoryBudget budget = new MemoryBudget(definitions, attributes);
    Optional<Long> capacity = budget.capacity(node.name());
    if (capacity.isEmpty() || arriving.isEmpty()) {
      return List.of();
    }
    ToLongFunction<Primitive> size = vm -> budget.need(vm, node.name()).orElse(0L);
    long free = Math.max(0, capacity.get() - staying.stream().mapToLong(size).sum());
    List<CannotRun> failing = new ArrayList<>();
    arriving.sort(
        Comparator.comparingLong(
            vm -> -number(vm.options(), OptionNames.Resource.PRIORITY).orElse(0L)));
    for (Primitive vm : arriving) {
      long needed = size.applyAsLong(vm);
      if (needed > free) {
        failing.add(
            new CannotRun(
                vm.id().value(),
                node.name(),
                "it needs "
                    + (needed >> 20)
                    + " MiB of memory, but only "
                    + (free >> 20)
                    + " MiB would be left"));
      } else {
        free -= needed;
      }
    }
    return List.copyOf(failing);
  }

  private static Optional<Long> number(List<AttributeSet> sets, String name) {
    return AttributeSet.first(sets, name)
        .filter(text -> text.matches("-?\\d{1,18}"))
        .map(Long::valueOf);
  }
}
