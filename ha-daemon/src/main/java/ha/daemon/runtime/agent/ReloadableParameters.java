package ha.daemon.runtime.agent;

import ha.agents.AgentMetadata;
import ha.agents.AgentMetadata.Parameter;
import ha.agents.Agents;
import ha.agents.Operation;
import ha.agents.ResourceAgent;
import ha.model.definition.AgentRef;
import ha.model.definition.ParameterKeys;
import ha.model.key.Keys;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.Fingerprint;
import ha.model.snapshot.OperationRecord;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Records with each result which parameters an agent can reload. Any later leader can then decide
 * whether a configuration change needs a restart.
 */
final class ReloadableParameters {
  private final Agents agents;
  private final Map<AgentRef, AgentMetadata> known = new ConcurrentHashMap<>();

  ReloadableParameters(Agents agents) {
    this.agents = agents;
  }

  /** Queries the agent's metadata. Scripts can be slow, so results do not wait for this. */
  void ask(AgentRef agent) {
    agents
        .find(agent)
        .map(ResourceAgent::describe)
        .filter(AgentMetadata.class::isInstance)
        .map(AgentMetadata.class::cast)
        .ifPresent(metadata -> known.put(agent, metadata));
  }

  /** Adds the parameters that need a restart, if the agent can reload any others. */
  OperationRecord noted(PlannedAction.Operation action, OperationRecord result) {
    AgentMetadata metadata = known.get(action.agent());
    if (metadata == null || !action.interval().isZero() || !reloads(metadata)) {
      return result;
    }
    Keys keys = ParameterKeys.ofAgent(action.agent());
    TreeSet<String> fixed = new TreeSet<>(action.parameters().keySet());
    metadata.parameters().forEach(parameter -> fixed.add(keys.releasedName(parameter.name())));
    metadata.parameters().stream()
        .filter(Parameter::reloadable)
        .forEach(p -> fixed.remove(keys.releasedName(p.name())));
    SortedMap<String, String> kept = new TreeMap<>(action.parameters());
    kept.keySet().retainAll(fixed);
    return result.restartingFor(fixed, Fingerprint.of(kept));
  }

  private static boolean reloads(AgentMetadata metadata) {
    return metadata.actions().stream().anyMatch(a -> a.operation() == Operation.RELOAD)
        && metadata.parameters().stream().anyMatch(Parameter::reloadable);
  }
}
