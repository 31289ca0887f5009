package ha.core.api.whatif;

import ha.core.api.view.ApiView;
import ha.core.api.view.PreviewedPlan;
import ha.core.api.view.StoppedVms;
import ha.core.api.view.VmRestart;
import ha.core.controller.plan.Decider;
import ha.core.controller.plan.PlanInputs;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.MemoryBudget;
import ha.model.definition.ResourceDefinition;
import ha.model.plan.Decision;
import ha.model.plan.Plan;
import ha.model.plan.Reason;
import ha.model.snapshot.Snapshot;
import ha.policy.whatif.Injection;
import ha.policy.whatif.WhatIf;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Answers "does it fit?" from the scheduler's plans. */
public final class MemoryForecast {
  private static final Set<String> CAPACITY_RULES = Set.of(Decision.MEMORY, "utilization");

  private MemoryForecast() {}

  /** The predicted failures of the VMs that a configuration adds. */
  public static List<String> newVmsWithoutRoom(Definitions next, ApiView view, Decider decider) {
    IntendedVms intended = new IntendedVms(next, view);
    if (intended.newVms().isEmpty()) {
      return List.of();
    }
    PreviewedPlan planned = PreviewedPlan.of(intended.inputs(), decider);
    return intended.newVms().stream().flatMap(vm -> failedStart(vm, planned).stream()).toList();
  }

  /** The warnings for a VM that is new or gets more memory. They assume that fencing works. */
  public static List<String> warnings(ResourceId vm, PlanInputs inputs, Decider decider) {
    PreviewedPlan planned = PreviewedPlan.of(inputs, decider);
    Optional<String> failedStart = failedStart(vm, planned);
    if (failedStart.isPresent()) {
      return List.of(failedStart.get() + ".");
    }
    List<String> warnings = new ArrayList<>();
    VmRestart.leftOff(vm, inputs, decider).stream()
        .filter(MemoryForecast::lacksRoom)
        .forEach(off ->
            warnings.add(
                "After a shutdown, %s would not start again: %s."
                    .formatted(off.resource(), StoppedVms.cause(off))));
    Definitions effective = inputs.definitions();
    Snapshot settled = planned.then(effective, decider).inputs().snapshot();
    for (NodeName node : effective.servers()) {
      Snapshot down =
          WhatIf.apply(effective, settled, inputs.at(), List.of(new Injection.NodeDown(node)))
              .snapshot();
      List<Decision> off =
          withoutRoom(new PlanInputs(effective, down, inputs.at()).decide(decider));
      if (!off.isEmpty()) {
        warnings.add(
            "If %s fails, not all VMs fit: %s would stay off (%s)."
                .formatted(
                    node,
                    Phrases.all(off.stream().map(Decision::resource).toList()),
                    roomReason(off.getFirst()).orElseThrow().text()));
      }
    }
    return List.copyOf(warnings);
  }

  /**
   * The size of the largest new VM that fits after a plan. Negative if memory is missing for the
   * VMs that are meant to run. Empty if a size or a capacity is unknown, or if no server is left.
   */
  public static Optional<Long> spare(ApiView view, Plan plan, Collection<NodeName> servers) {
    Definitions definitions = view.definitions().orElseThrow();
    MemoryBudget budget = new MemoryBudget(definitions, view.record().attributes());
    Map<ResourceId, ResourceDefinition.Primitive> resources = new TreeMap<>();
    definitions.primitives().forEach(resource -> resources.put(resource.id(), resource));
    List<Long> sizes = new ArrayList<>();
    for (NodeName node : servers) {
      Long free = budget.capacity(node).orElse(null);
      if (free == null) {
        return Optional.empty();
      }
      for (Decision decision : plan.decisions()) {
        ResourceDefinition.Primitive resource = resources.get(decision.base());
        boolean there =
            decision.to().isPresent() ? decision.to().get().equals(node) : lacksRoom(decision);
        if (resource != null && there) {
          if (MemoryBudget.needsMemory(resource) && budget.need(resource, node).isEmpty()) {
            return Optional.empty();
          }
          free -= budget.claim(resource, node);
        }
      }
      sizes.add(free < 0 ? free : budget.largestVm(free, node));
    }
    return sizes.stream().max(Long::compare);
  }

  private static Optional<String> failedStart(ResourceId vm, PreviewedPlan planned) {
    return planned
        .decision(vm)
        .filter(decision -> decision.kind() == Decision.Kind.REMAIN_STOPPED && lacksRoom(decision))
        .map(decision -> vm + " would not start: " + StoppedVms.cause(decision));
  }

  /** The running resources that the plan leaves off for lack of room. */
  private static List<Decision> withoutRoom(Plan plan) {
    return plan.decisions().stream()
        .filter(one -> StoppedVms.stops(one) && lacksRoom(one))
        .toList();
  }

  private static boolean lacksRoom(Decision decision) {
    return roomReason(decision).isPresent();
  }

  /** The capacity that keeps a resource off a node, or the VM that displaces it. */
  public static Optional<Reason> roomReason(Decision decision) {
    return Stream.concat(
            decision.reasons().stream().filter(reason -> reason.rule().equals(Decision.DISPLACED)),
            decision.nodes().stream()
                .flatMap(verdict -> verdict.contributions().stream())
                .filter(reason -> CAPACITY_RULES.contains(reason.rule())))
        .findFirst();
  }
}
