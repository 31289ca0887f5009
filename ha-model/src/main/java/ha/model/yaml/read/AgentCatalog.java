package ha.model.yaml.read;

import ha.model.definition.AgentRef;
import java.util.Optional;
import java.util.SortedSet;

/**
 * The available agents and their parameters, for validating a configuration. The implementation is
 * found with {@link java.util.ServiceLoader}.
 */
public interface AgentCatalog {
  /** Resource agents called by a bare name, such as {@code process}. */
  SortedSet<String> resourceAgents();

  /** Built-in fence agents, such as {@code ipmi}. Empty if they are unknown. */
  SortedSet<String> fenceAgents();

  /** The parameters of a resource agent; empty if unknown. May run a program. */
  default Optional<AgentSchema> schema(AgentRef agent) {
    return Optional.empty();
  }
}
