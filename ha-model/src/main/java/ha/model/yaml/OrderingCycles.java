package ha.model.yaml;

import ha.model.ResourceId;
import ha.model.definition.Constraint;
import ha.model.definition.Constraint.Order;
import ha.model.definition.Constraint.OrderSets;
import ha.model.definition.Constraint.OrderingKind;
import ha.model.definition.Constraint.ResourceSet;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Clone;
import ha.model.definition.SourcePosition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Mandatory orders that wait for each other. Constraints are added one by one; one that closes a
 * cycle is told of and left out, so that each cycle is told of once.
 */
final class OrderingCycles {
  /** Begins the action of a moment when all of a set are done, and the next set may begin. */
  private static final String BETWEEN = " ";

  private record Wait(Moment from, Moment to, SourcePosition position)
      implements Cycles.Edge<Moment> {}

  private final Cycles<Moment> graph = new Cycles<>();
  private final Map<ResourceId, ResourceId> copiedBy = new HashMap<>();
  private final Ties ties;
  private final Findings findings;

  private OrderingCycles(Ties ties, Findings findings) {
    this.ties = ties;
    this.findings = findings;
  }

  static void run(Definitions definitions, Ties ties, Findings findings) {
    OrderingCycles cycles = new OrderingCycles(ties, findings);
    for (ResourceDefinition resource : definitions.resources().values()) {
      if (resource instanceof Clone clone) {
        cycles.copiedBy.put(clone.id(), clone.child().id());
      }
      Moment.order(resource, cycles.graph::edge);
    }
    cycles.graph.add(
        definitions.constraints().stream().flatMap(c -> cycles.waits(c).stream()).toList(),
        cycles::tell);
  }

  private Moment moment(ResourceId resource, String action, boolean end) {
    return new Moment(copiedBy.getOrDefault(resource, resource), action, end);
  }

  private List<Wait> waits(Constraint constraint) {
    return switch (constraint) {
      case Order order when order.kind() == OrderingKind.MANDATORY -> waits(order);
      case OrderSets sets when sets.kind() == OrderingKind.MANDATORY -> waits(sets);
      case Order order -> List.of();
      case OrderSets sets -> List.of();
      case Constraint.Location location -> List.of();
      case Constraint.Colocation colocation -> List.of();
      case Constraint.ColocationSets sets -> List.of();
      case Constraint.Ticket ticket -> List.of();
    };
  }

  /** What is on both sides because of a tag or template does not wait for itself. */
  private List<Wait> waits(Order order) {
    boolean itself = order.first().resource().equals(order.then().resource());
    List<Wait> waits = new ArrayList<>();
    for (ResourceId first : ties.meantBy(order.first().resource())) {
      Moment end = moment(first, order.first().action(), true);
      for (ResourceId then : ties.meantBy(order.then().resource())) {
        Moment begin = moment(then, order.then().action(), false);
        if (itself || !begin.resource().equals(end.resource())) {
          waits.add(new Wait(end, begin, order.position()));
        }
      }
    }
    return waits;
  }

  private List<Wait> waits(OrderSets sets) {
    List<Wait> waits = new ArrayList<>();
    for (int i = 0; i < sets.sets().size(); i++) {
      ResourceSet set = sets.sets().get(i);
      if (set.members().isEmpty()) {
        continue;
      }
      Moment before = between(sets, i);
      Moment after = between(sets, i + 1);
      for (int m = 0; m < set.members().size(); m++) {
        Moment begin = moment(set, m, false);
        if (i > 0) {
          waits.add(new Wait(before, begin, sets.position()));
        }
        if (m > 0 && set.sequential()) {
          waits.add(new Wait(moment(set, m - 1, true), begin, sets.position()));
        }
        waits.add(new Wait(moment(set, m, true), after, sets.position()));
      }
    }
    return waits;
  }

  private static Moment between(OrderSets sets, int number) {
    ResourceId any =
        sets.sets().stream().flatMap(set -> set.members().stream()).findFirst().orElseThrow();
    return new Moment(any, BETWEEN + sets.id() + " " + number, true);
  }

  private Moment moment(ResourceSet set, int member, boolean end) {
    return moment(set.members().get(member), set.action().orElse(ConstraintReader.START), end);
  }

  private void tell(List<Moment> path, Wait wait) {
    Set<String> steps = new LinkedHashSet<>();
    for (Moment moment : path) {
      if (moment.action().startsWith(BETWEEN)) {
        continue;
      }
      boolean start = moment.action().equals(ConstraintReader.START);
      steps.add(moment.resource() + (start ? "" : "." + moment.action()));
    }
    List<String> cycle = new ArrayList<>(steps);
    cycle.add(cycle.getFirst());
    findings.error(
        wait.position(),
        "these wait for each other without end: " + String.join(" → ", cycle),
        "an order with a beginning",
        "remove this order or one of the others in the cycle");
  }
}
