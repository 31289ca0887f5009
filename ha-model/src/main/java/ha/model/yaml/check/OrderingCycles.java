package ha.model.yaml.check;

import static ha.model.yaml.read.ConstraintReader.START;

import ha.model.ResourceId;
import ha.model.definition.Constraint;
import ha.model.definition.Constraint.Order;
import ha.model.definition.Constraint.OrderSets;
import ha.model.definition.Constraint.OrderingKind;
import ha.model.definition.Constraint.ResourceSet;
import ha.model.definition.Definitions;
import ha.model.yaml.check.Digraph.Edge;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Findings;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds cycles of mandatory orderings. Constraints are added one by one. One that closes a cycle is
 * reported and omitted, so that each cycle is reported once.
 */
record OrderingCycles(ConstraintGraph graph, Findings findings) {
  /** The prefix of the pseudo-action between the end of one set and the start of the next. */
  private static final String BETWEEN = " ";

  void run(Definitions definitions) {
    Digraph<ActionBoundary> moments = new Digraph<>();
    definitions
        .resources()
        .values()
        .forEach(resource -> ActionBoundary.order(resource, moments::edge));
    moments.add(
        definitions.constraints().stream().flatMap(c -> waits(c).stream()).toList(), this::tell);
  }

  private List<Edge<ActionBoundary>> waits(Constraint constraint) {
    return switch (constraint) {
      case Order order when order.kind() == OrderingKind.MANDATORY -> waits(order);
      case OrderSets sets when sets.kind() == OrderingKind.MANDATORY -> waits(sets);
      case Constraint _ -> List.of();
    };
  }

  /** A resource that a tag or template puts on both sides does not wait for itself. */
  private List<Edge<ActionBoundary>> waits(Order order) {
    boolean itself = order.first().resource().equals(order.then().resource());
    List<Edge<ActionBoundary>> waits = new ArrayList<>();
    for (ResourceId first : graph.meantBy(order.first().resource())) {
      ActionBoundary end = graph.end(first, order.first().action());
      for (ResourceId then : graph.meantBy(order.then().resource())) {
        ActionBoundary begin = graph.begin(then, order.then().action());
        if (itself || !begin.resource().equals(end.resource())) {
          waits.add(new Edge<>(end, begin, order.position()));
        }
      }
    }
    return waits;
  }

  private List<Edge<ActionBoundary>> waits(OrderSets sets) {
    List<Edge<ActionBoundary>> waits = new ArrayList<>();
    for (int i = 0; i < sets.sets().size(); i++) {
      ResourceSet set = sets.sets().get(i);
      String action = set.action().orElse(START);
      List<ResourceId> members = set.members();
      for (int m = 0; m < members.size(); m++) {
        ActionBoundary begin = graph.begin(members.get(m), action);
        if (i > 0) {
          waits.add(new Edge<>(between(sets, i), begin, sets.position()));
        }
        if (m > 0 && set.sequential()) {
          waits.add(new Edge<>(graph.end(members.get(m - 1), action), begin, sets.position()));
        }
        waits.add(
            new Edge<>(graph.end(members.get(m), action), between(sets, i + 1), sets.position()));
      }
    }
    return waits;
  }

  private static ActionBoundary between(OrderSets sets, int number) {
    ResourceId any =
        sets.sets().stream().flatMap(set -> set.members().stream()).findFirst().orElseThrow();
    return new ActionBoundary(any, BETWEEN + sets.id() + " " + number, true);
  }

  private void tell(List<ActionBoundary> path, Edge<ActionBoundary> wait) {
    Set<String> steps = new LinkedHashSet<>();
    for (ActionBoundary moment : path) {
      if (moment.action().startsWith(BETWEEN)) {
        continue;
      }
      boolean start = moment.action().equals(START);
      steps.add(moment.resource() + (start ? "" : "." + moment.action()));
    }
    List<String> cycle = new ArrayList<>(steps);
    cycle.add(cycle.getFirst());
    findings.error(
        FindingCode.CONFIG_CYCLE,
        wait.position(),
        "the ordering constraints form a cycle, so these resources would wait for each"
            + " other forever: "
            + String.join(" → ", cycle),
        "",
        "remove this ordering constraint or another one in the cycle");
  }
}
