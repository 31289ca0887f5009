package ha.model.definition;

import java.util.List;

/**
 * A property of a fence agent that checks depend on. {@code devices.traits} declares the traits of
 * each agent, so that no check needs a list of agent names or the agent itself.
 */
public enum DeviceTrait {
  /** Part of this program, as opposed to a {@code fence_*} executable. */
  BUILT_IN,
  /** Loses power together with the node, like a BMC. */
  SHARES_POWER,
  /** One address controls one node, unless a port, plug or system is configured as well. */
  ONE_NODE_PER_ADDRESS,
  /** Selects a system by {@code systems-uri}, and guesses if that is not set. */
  GUESSES_SYSTEM,
  /** Powers off a virtual machine. */
  HYPERVISOR,
  /** Waits for the node to reset itself. Its {@code margin} must cover the lease. */
  SELF_FENCING,
  /** Relies on the node's reset when it loses its lease, so a majority must remain. */
  WATCHDOG,
  /** Sends fence messages through a shared disk. */
  MESSAGE_DISK;

  private static final TraitTable<DeviceTrait> TABLE =
      new TraitTable<>("devices.traits", DeviceTrait.class);

  /** The agents that have this trait and are declared by their exact name. */
  public List<String> agents() {
    return TABLE.names().stream().filter(this::appliesTo).toList();
  }

  public boolean appliesTo(String agent) {
    return TABLE.argument(agent, this).isPresent();
  }
}
