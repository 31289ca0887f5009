package ha.policy.explanation;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Sizes;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.plan.Answer.Cause;
import ha.model.plan.Answer.Remedy;
import ha.model.plan.Decision;
import ha.model.plan.Reason;
import ha.policy.facts.ReportedCpus;
import ha.policy.facts.ReportedMemory;
import ha.policy.options.AttributeSets;
import ha.policy.options.RuleContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Explains insufficient capacity: the node's total and the resources that use it. */
record CapacityExplainer(PlanFacts known) {

  Cause cause(Reason reason, ResourceId resource, NodeName node) {
    SortedMap<String, String> needed = needs(resource);
    SortedMap<String, String> has = capacity(node);
    List<String> parts = new ArrayList<>();
    List<String> taking = new ArrayList<>();
    needed.forEach((kind, amount) -> {
      SortedMap<String, Long> takers = takers(kind, node, resource);
      long used = takers.values().stream().mapToLong(Long::longValue).sum();
      long all = number(has.getOrDefault(kind, "0"));
      if (number(amount) > all - used) {
        String left = Sizes.text(Math.max(0, all - used)) + " of " + Sizes.text(all) + " free";
        parts.add(kind + " " + Sizes.text(number(amount)) + " needed, " + left);
        takers.forEach((who, much) -> taking.add(who + " uses " + Sizes.text(much)));
      }
    });
    if (parts.isEmpty()) {
      return Cause.at(
          known.position(resource),
          reason.text(),
          Remedy.act(
              "move another resource away, or increase the capacity ('utilization') of the node"));
    }
    return Cause.at(
        known.position(resource),
        "not enough capacity: "
            + String.join(", ", parts)
            + (taking.isEmpty() ? "" : " (" + String.join(", ", taking) + ")"),
        Remedy.act("move or stop another resource on that node"),
        Remedy.edit(
            known.position(node),
            "or increase the capacity ('utilization') of " + node + " if possible"));
  }

  private SortedMap<String, String> needs(ResourceId resource) {
    SortedMap<String, String> needs =
        known.chain(resource).stream()
            .filter(Primitive.class::isInstance)
            .map(p -> known.values(((Primitive) p).utilization()))
            .findFirst()
            .orElseGet(TreeMap::new);
    if (!needs.containsKey(ReportedMemory.KIND)) {
      ReportedMemory.of(resource, attributes(), memories())
          .ifPresent(amount -> needs.put(ReportedMemory.KIND, Long.toString(amount)));
    }
    if (known.definitions.nodes().keySet().stream()
        .anyMatch(node -> capacity(node).containsKey(ReportedCpus.KIND))) {
      ReportedCpus.of(resource, attributes())
          .ifPresent(amount -> needs.putIfAbsent(ReportedCpus.KIND, Long.toString(amount)));
    }
    return needs;
  }

  private List<SortedMap<String, String>> attributes() {
    return known.definitions.nodes().keySet().stream().map(known::attributes).toList();
  }

  private List<Long> memories() {
    return known.definitions.nodes().keySet().stream()
        .map(this::capacity)
        .filter(c -> c.containsKey(ReportedMemory.KIND))
        .map(c -> number(c.getOrDefault(ReportedMemory.KIND, "0")))
        .toList();
  }

  private SortedMap<String, String> capacity(NodeName node) {
    return known
        .node(node)
        .map(n ->
            AttributeSets.values(
                n.utilization(), RuleContext.at(known.now).onNode(known.attributes(node))))
        .orElseGet(TreeMap::new);
  }

  /** The other resources planned on the node, with their use of this capacity. */
  private SortedMap<String, Long> takers(String kind, NodeName node, ResourceId but) {
    SortedMap<String, Long> takers = new TreeMap<>();
    for (Decision decision : known.plan.decisions()) {
      boolean there =
          PlanFacts.destination(decision).equals(Optional.of(node)) && !decision.base().equals(but);
      Map<String, String> needs = there ? needs(decision.base()) : Map.of();
      if (needs.containsKey(kind)) {
        takers.put(decision.resource().value(), number(needs.getOrDefault(kind, "0")));
      }
    }
    return takers;
  }

  private static long number(String text) {
    return Sizes.read(text).orElse(0L);
  }
}
