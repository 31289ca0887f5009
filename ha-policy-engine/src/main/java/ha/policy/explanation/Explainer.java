package ha.policy.explanation;

import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.plan.Answer;
import ha.model.plan.Decision;
import ha.model.plan.Plan;
import ha.model.snapshot.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Explains the state of resources and nodes, using one plan and its inputs. */
public final class Explainer {
  private final PlanFacts known;
  private final ResourceExplainer resources;
  private final NodeExplainer nodes;

  /**
   * Creates an explainer for one plan.
   *
   * @param plan the plan computed from this configuration and snapshot
   * @param orders the author and reason of each active override, by key; may be empty
   * @param witnesses voting-only nodes, which {@code definitions} does not contain
   */
  public Explainer(
      Definitions definitions,
      Snapshot snapshot,
      Instant now,
      Plan plan,
      Map<String, String> orders,
      Set<NodeName> witnesses) {
    this.known = new PlanFacts(definitions, snapshot, now, plan, orders, witnesses);
    this.resources = new ResourceExplainer(known);
    this.nodes = new NodeExplainer(known, resources);
  }

  /**
   * Explains the state of a resource or node. Empty if the name is unknown.
   *
   * @param name a resource, group, clone, bundle, instance, or else a node
   * @param on limits the answer for a resource to this node
   */
  public List<Answer> about(String name, Optional<NodeName> on) {
    List<Decision> decisions = known.decisions(name);
    if (!decisions.isEmpty()) {
      return resources.of(decisions).stream()
          .map(a -> on.map(node -> ResourceExplainer.only(a, node)).orElse(a))
          .toList();
    }
    if (known.witnesses.stream().anyMatch(witness -> witness.value().equals(name))) {
      String votes = name + " is a witness: it votes but runs no resources";
      return List.of(new Answer(name, Answer.Assessment.FINE, votes, List.of(), List.of()));
    }
    return node(name).map(nodes::of).stream().toList();
  }

  private Optional<NodeName> node(String name) {
    return Stream.concat(
            known.snapshot.nodes().keySet().stream(), known.definitions.nodes().keySet().stream())
        .filter(n -> n.value().equals(name))
        .findFirst();
  }

  /** The decisions behind the answers about a resource; none for a node. */
  public List<Decision> decisions(String name) {
    return known.decisions(name);
  }

  /** The names of the resources and nodes that can be explained. */
  public List<String> names() {
    TreeSet<String> names = new TreeSet<>();
    for (Decision d : known.plan.decisions()) {
      names.add(d.base().value());
      names.add(known.top(d.base()).value());
    }

    known.definitions.nodes().keySet().forEach(n -> names.add(n.value()));
    known.witnesses.forEach(n -> names.add(n.value()));
    return List.copyOf(names);
  }
}
