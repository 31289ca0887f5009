package ha.model.definition;

import java.util.Optional;

/**
 * Why a fence agent's word is no proof that a node is off. Read from the sources of fence-agents
 * (4.12 and 4.17) and Pacemaker 2.1: these switch no power, and what they read back is their own
 * order, silence, or nothing.
 *
 * @param why with the agent as its subject
 * @param instead what to do
 */
public record UnreliableFenceAgent(Use use, String why, String instead) {
  /** What the agent may be used for. */
  public enum Use {
    NOTHING,
    /** To tell others of a node that a further device of the level has switched off. */
    BESIDE_OTHERS,
    TESTS
  }

  private static final String SWITCH =
      "use a device that powers the node off; without such a device, an administrator must check"
          + " each lost node and run: hactl fence confirm NODE";

  private static UnreliableFenceAgent nothing(String why, String instead) {
    return new UnreliableFenceAgent(Use.NOTHING, why, instead);
  }

  /** What speaks against an agent; empty for all that switch, and read what came of it. */
  public static Optional<UnreliableFenceAgent> of(String agent) {
    return Optional.ofNullable(
        switch (agent) {
          case "fence_ack_manual" ->
              nothing("needs manual confirmation and cannot report a power state", SWITCH);
          case "fence_compute", "fence_evacuate" ->
              new UnreliableFenceAgent(
                  Use.BESIDE_OTHERS,
                  "only reports the node as down to OpenStack and does not cut its power",
                  "put this device in the same fencing level as a device that powers the node off");
          case "fence_crosslink" ->
              nothing("assumes that a node is powered off if it does not answer pings", SWITCH);
          case "fence_dummy" ->
              new UnreliableFenceAgent(
                  Use.TESTS, "is for tests and does not control any power", SWITCH);
          case "fence_heuristics_ping" ->
              nothing(
                  "only sends pings and does not control any power",
                  "remove this device; use a witness or the nodes' 'preference' setting to choose"
                      + " which node keeps running");
          case "fence_legacy" ->
              nothing(
                  "cannot report the power state",
                  "use the built-in agent 'ipmi', or the fence agent for that device");
          case "fence_rcd_serial" -> nothing("can only press the reset button", SWITCH);
          case "fence_sbd" ->
              nothing(
                  "only reads back its own message, so it reports success even if no node monitors"
                      + " the disk",
                  "use the built-in agent 'disk', which checks that the node monitors the disk:"
                      + " hactl fence disk create DEVICE --node NAMES");
          case "fence_watchdog" ->
              nothing(
                  "does not fence a node unless the sbd daemon is running",
                  "use the built-in agent 'watchdog' or 'disk'");
          default -> null;
        });
  }

  /** Whether an agent only pretends to switch. */
  public static boolean isForTests(String agent) {
    return of(agent).filter(unproven -> unproven.use() == Use.TESTS).isPresent();
  }

  /** What {@link #of} says, only for agents that are of no use to anybody. */
  public static Optional<UnreliableFenceAgent> refused(String agent) {
    return of(agent).filter(unproven -> unproven.use() == Use.NOTHING);
  }
}
