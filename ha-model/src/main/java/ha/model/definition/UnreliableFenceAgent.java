package ha.model.definition;

import java.util.Optional;

/**
 * Explains why a fence agent's result does not prove that a node is off. These agents do not
 * control power, and their status only reflects their own command, a missing response, or nothing.
 * Based on the sources of fence-agents 4.12 and 4.17 and Pacemaker 2.1.
 *
 * @param why a clause with the agent as its subject
 * @param instead the recommended alternative
 */
public record UnreliableFenceAgent(Use use, String why, String instead) {
  /** The permitted use of the agent. */
  public enum Use {
    NOTHING,
    /** Only to notify other systems, while another device in the level cuts the power. */
    BESIDE_OTHERS,
    TESTS
  }

  private static final String SWITCH =
      "use a device that powers the node off; without such a device, an administrator must check"
          + " each lost node and run: hactl fence confirm NODE";

  private static UnreliableFenceAgent nothing(String why, String instead) {
    return new UnreliableFenceAgent(Use.NOTHING, why, instead);
  }

  /** Empty for agents that control power and verify the result. */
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

  /** Whether the agent only simulates fencing. */
  public static boolean isForTests(String agent) {
    return of(agent).filter(unproven -> unproven.use() == Use.TESTS).isPresent();
  }

  /** Like {@link #of}, but only for agents that have no valid use. */
  public static Optional<UnreliableFenceAgent> refused(String agent) {
    return of(agent).filter(unproven -> unproven.use() == Use.NOTHING);
  }
}
