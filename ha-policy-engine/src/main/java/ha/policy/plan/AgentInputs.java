package ha.policy.plan;

import ha.model.definition.OperationDefinition;
import ha.policy.actions.ActionGraph;
import ha.policy.facts.Node;
import ha.policy.facts.OperationOptions;
import ha.policy.facts.Resource;
import ha.policy.options.AttributeSets;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Computes the agent inputs for operations. Inputs that are the same on all nodes are cached,
 * because a new cluster probes every resource on every node.
 */
final class AgentInputs {
  private final ActionGraph graph;

  /** The node-independent inputs, by resource index. */
  private final @Nullable Cached[] everywhere;

  AgentInputs(ActionGraph graph) {
    this.graph = graph;
    this.everywhere = new Cached[graph.facts.all.size()];
  }

  /** An entry in the linked list of one resource's cached inputs. */
  private record Cached(
      String operation, Duration interval, Input input, @Nullable Cached another) {}

  /** The settings and parameters of an operation. */
  record Input(
      OperationOptions.Run run,
      SortedMap<String, String> parameters,
      SortedMap<String, String> own) {}

  Input of(Resource r, String operation, Duration interval, Node node) {
    Cached first = everywhere[r.index];
    for (Cached known = first; known != null; known = known.another) {
      if (known.operation.equals(operation) && known.interval.equals(interval)) {
        return known.input;
      }
    }
    Input input = input(r, operation, interval, node);
    if (sameEverywhere(r, operation, interval)) {
      everywhere[r.index] = new Cached(operation, interval, input, first);
    }
    return input;
  }

  private Input input(Resource r, String operation, Duration interval, Node node) {
    Map<String, String> own =
        OperationOptions.parameters(graph.facts, r, operation, interval, node);
    return new Input(
        OperationOptions.run(graph.facts, r, operation, interval),
        OperationOptions.given(graph.facts, r, node, own, graph.hostOf(r)),
        new TreeMap<>(own));
  }

  private boolean sameEverywhere(Resource r, String operation, Duration interval) {
    return !r.hasRuledParameters()
        && !r.isConnection()
        && OperationOptions.find(r, operation, interval)
            .map(OperationDefinition::parameters)
            .filter(AttributeSets::haveRules)
            .isEmpty();
  }
}
