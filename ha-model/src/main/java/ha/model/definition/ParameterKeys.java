package ha.model.definition;

import ha.model.key.Keys;
import java.util.Collection;
import java.util.Map;

/**
 * The parameters of the built-in resource agents and fence devices. The tables are in this module
 * because every reader of a configuration must know their aliases, with or without the agents.
 */
public final class ParameterKeys {
  public static final Map<String, Keys> AGENTS = Keys.read(ParameterKeys.class, "agents.keys");
  public static final Map<String, Keys> DEVICES = Keys.read(ParameterKeys.class, "devices.keys");

  /** The table of the parameters that we add to those of every external fence agent. */
  private static final String FENCE_AGENTS = "fence_…";

  private ParameterKeys() {}

  /** Empty for scripts and plugins. */
  public static Keys ofAgent(AgentRef agent) {
    return AGENTS.getOrDefault(agent.toString(), Keys.NONE);
  }

  /** The parameters that a group or clone can pass on to these resources. */
  public static Keys ofAgents(Collection<ResourceDefinition.Primitive> resources) {
    return resources.stream()
        .map(ResourceDefinition.Primitive::agent)
        .distinct()
        .map(ParameterKeys::ofAgent)
        .reduce(Keys.NONE, Keys::and);
  }

  public static Keys ofDevice(String agent) {
    return DEVICES.getOrDefault(agent, DEVICES.getOrDefault(FENCE_AGENTS, Keys.NONE));
  }
}
