package ha.core.api.whatif;

import ha.core.api.view.ApiView;
import ha.core.controller.plan.PlanInputs;
import ha.model.NodeName;
import ha.model.Score;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.snapshot.GuestDigest;
import ha.model.vm.HostReport;
import ha.policy.facts.ReportedMemory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Helps to predict whether a VM fits on another node. */
public final class MemoryCapacity {
  private MemoryCapacity() {}

  /** A VM does not start without its memory, even if the cluster does not place it by memory. */
  public static PlanInputs enforced(PlanInputs inputs) {
    Definitions effective = inputs.definitions();
    String strategy = OptionNames.Cluster.PLACEMENT_STRATEGY;
    if (!effective.clusterOptionWithoutRule(strategy).equals("default")) {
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
    for (NodeDefinition node : definitions.withoutWitnesses().nodes().values()) {
      boolean measured =
          GuestDigest.appliesTo(vm.agent())
              && Optional.ofNullable(view.record().attributes().get(node.name()))
                  .flatMap(HostReport::memoryMib)
                  .isPresent();
      if (targets.contains(node.name())
          && !measured
          && AttributeSet.first(node.utilization(), ReportedMemory.KIND).isEmpty()) {
        return Optional.of(
            "the node "
                + node.name()
                + " has no 'utilization: {memory: …}', and its hypervisor has not reported its"
                + " memory");
      }
    }
    List<SortedMap<String, String>> reported =
        view.reports().keySet().stream()
            .flatMap(node -> Stream.ofNullable(view.record().attributes().get(node)))
            .toList();
    boolean known =
        AttributeSet.first(vm.utilization(), ReportedMemory.KIND).isPresent()
            || ReportedMemory.of(vm.id(), reported, List.of(1L)).isPresent();
    return known ? Optional.empty() : Optional.of(vm.id() + " has no 'utilization: {memory: …}'");
  }
}
