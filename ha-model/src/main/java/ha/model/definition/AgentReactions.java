package ha.model.definition;

import java.util.Optional;

/** The defaults of {@code on-fail} that depend on the agent. */
public final class AgentReactions {
  private AgentReactions() {}

  /**
   * The value if none is configured; empty if the general default applies. The built-in agents of
   * VMs report a failed migration only while the source still runs the VM (safety rule S16).
   */
  public static Optional<String> of(AgentRef agent, String operation) {
    return operation.equals("migrate_to")
            && agent.equals(AgentRef.builtIn(agent.type()))
            && agent.has(AgentTrait.VIRTUAL_MACHINE)
        ? Optional.of("stay")
        : Optional.empty();
  }
}
