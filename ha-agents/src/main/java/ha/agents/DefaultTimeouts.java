package ha.agents;

import ha.model.Score;
import ha.model.definition.AgentRef;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.definition.Rule;
import ha.model.definition.Rule.Combine;
import ha.model.definition.Rule.Expression;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Uses the timeouts that built-in agents suggest for operations without a configured timeout. A
 * general default of 20 seconds would power off VMs that need 30 seconds to shut down, and would
 * abort every live migration.
 */
public final class DefaultTimeouts {
  /** The agent standards whose metadata is available without running a script. */
  private static final Set<String> OURS = Set.of(AgentRef.BUILT_IN, "systemd");

  private final Agents agents = Agents.discover(AgentSettings.nowhere());

  /** Appends the suggested timeouts to the configuration's operation defaults. */
  public Definitions in(Definitions d) {
    Map<String, AgentRef> used = new TreeMap<>();
    for (Primitive primitive : d.primitives()) {
      if (OURS.contains(primitive.agent().standard())) {
        used.put(primitive.agent().toString(), primitive.agent());
      }
    }
    List<AttributeSet> defaults = new ArrayList<>(d.operationDefaults());
    used.values().forEach(agent -> defaults.addAll(ofAgent(agent)));
    return d.withOperationDefaults(defaults);
  }

  private List<AttributeSet> ofAgent(AgentRef agent) {
    List<AttributeSet> sets = new ArrayList<>();
    if (agents.find(agent).map(ResourceAgent::describe).orElse(null)
        instanceof AgentMetadata metadata) {
      for (Operation operation : Operation.values()) {
        metadata
            .timeout(operation)
            .ifPresent(time -> sets.add(set(agent, operation.wireName(), time)));
      }
    }
    return sets;
  }

  private static AttributeSet set(AgentRef agent, String operation, Duration time) {
    String id = "usual-" + agent + "-" + operation;
    Rule rule =
        new Rule(
            id,
            Combine.AND,
            List.of(
                new Expression.ResourceMatch(
                    Optional.of(agent.standard()), Optional.empty(), Optional.of(agent.type())),
                new Expression.OperationMatch(operation, Optional.empty())),
            Optional.empty());
    return new AttributeSet(
        id,
        Score.MINUS_INFINITY,
        Optional.of(rule),
        new TreeMap<>(Map.of(OptionNames.Operation.TIMEOUT, time.toMillis() + "ms")));
  }
}
