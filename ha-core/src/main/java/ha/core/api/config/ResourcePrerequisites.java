package ha.core.api.config;

import ha.api.NodeNeeds;
import ha.api.NodeNeeds.Need;
import ha.core.api.view.ApiView;
import ha.core.api.view.ForbiddenNodes;
import ha.core.controller.plan.Decider;
import ha.core.controller.plan.UnfinishedVms;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction.Operation;
import ha.policy.whatif.WhatIf;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Lists the prerequisites that each member must check for its resources. */
public final class ResourcePrerequisites {
  private static final Set<String> STARTS = Set.of("start", "migrate_from");

  private ResourcePrerequisites() {}

  /** The needs of all resources on all eligible nodes, taken from a new cluster's probes. */
  public static SortedMap<NodeName, NodeNeeds> of(
      Definitions definitions, ApiView s, Decider decider) {
    Definitions created = UnfinishedVms.apply(definitions, s.record(), Stream.empty());
    Plan first = decider.decide(created, WhatIf.allUp(created), s.at());
    ForbiddenNodes forbidden = new ForbiddenNodes(created, first);
    return needs(
        first,
        s,
        o ->
            o.operation().equals("monitor")
                && !o.key().recurs()
                && !forbidden.contain(o.base(), o.node()));
  }

  /** The needs of the resources that a plan starts. */
  public static SortedMap<NodeName, NodeNeeds> of(Plan plan, ApiView s) {
    return needs(plan, s, o -> STARTS.contains(o.operation()));
  }

  private static SortedMap<NodeName, NodeNeeds> needs(
      Plan plan, ApiView s, Predicate<Operation> which) {
    Map<NodeName, SortedMap<ResourceId, Need>> found = new TreeMap<>();
    plan.actions().stream()
        .filter(Operation.class::isInstance)
        .map(Operation.class::cast)
        .filter(o -> s.reports().containsKey(o.node()) && which.test(o))
        .forEach(o ->
            found
                .computeIfAbsent(o.node(), node -> new TreeMap<>())
                .putIfAbsent(
                    o.base(), new Need(o.base(), o.agent(), o.parameters(), o.environment())));
    SortedMap<NodeName, NodeNeeds> needs = new TreeMap<>();
    found.forEach((node, all) -> needs.put(node, new NodeNeeds(List.copyOf(all.values()))));
    return needs;
  }
}
