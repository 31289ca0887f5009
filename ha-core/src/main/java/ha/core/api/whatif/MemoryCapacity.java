package ha.core.api.whatif;

import ha.core.api.view.ApiView;
import ha.core.controller.plan.PlanInputs;
import ha.model.NodeName;
import ha.model.Score;
import ha.model.definition.AgentTrait;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.MemoryBudget;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.ledger.PlacementMode;
import ha.model.snapshot.GuestDigest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Helps to predict whether a VM fits on another node. */
public final class MemoryCapacity {
  private MemoryCapacity() {}

  /** A resource that is no typed VM needs its memory too, even without a placement strategy. */
  public static PlanInputs enforced(PlanInputs inputs) {
    Definitions effective = inputs.definitions();
    String strategy = OptionNames.Cluster.PLACEMENT_STRATEGY;
    boolean onlyTyped =
        effective.primitives().stream()
            .filter(
                one -> one.agent().has(AgentTrait.VIRTUAL_MACHINE) || !one.utilization().isEmpty())
            .allMatch(one -> PlacementMode.placesAsVm(effective, one.id()));
    if (onlyTyped || !effective.clusterOptionWithoutRule(strategy).equals("default")) {
      return inputs;
    }
    List<AttributeSet> options = new ArrayList<>(effective.clusterOptions());
    options.addFirst(
        new AttributeSet(
            "failover-check",
            Score.INFINITY,
            Optional.empty(),
            new TreeMap<>(Map.of(strategy, "utilization"))));
    boolean hasCapacities =
        effective.nodes().values().stream().noneMatch(node -> node.utilization().isEmpty());
    return hasCapacities
        ? new PlanInputs(effective.withClusterOptions(options), inputs.snapshot(), inputs.at())
        : inputs;
  }

  /** The missing fact that prevents a prediction for some online node. */
  public static Optional<String> whyUnknown(Primitive vm, Definitions definitions, ApiView view) {
    return whyUnknown(vm, view.reports().keySet(), definitions, view);
  }

  static Optional<String> whyUnknown(
      Primitive vm, Collection<NodeName> targets, Definitions definitions, ApiView view) {
    var attributes = new TreeMap<>(view.record().attributes());
    attributes.keySet().retainAll(view.reports().keySet());
    MemoryBudget budget = new MemoryBudget(definitions, attributes);
    for (NodeName node : definitions.servers()) {
      boolean measured = GuestDigest.appliesTo(vm.agent()) && budget.capacity(node).isPresent();
      if (targets.contains(node) && !measured && !budget.isConfigured(node)) {
        return Optional.of(
            "the node "
                + node
                + " has no 'utilization: {memory: …}', and its hypervisor has not reported its"
                + " memory");
      }
    }

    boolean known =
        AttributeSet.first(vm.utilization(), MemoryBudget.KIND).isPresent()
            || budget.size(vm).isPresent();
    return known ? Optional.empty() : Optional.of(vm.id() + " has no 'utilization: {memory: …}'");
  }
}
