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
      "take a device that switches the node's power off; where there is none, somebody has to say:"
          + " hactl fence confirm NODE";

  private static UnreliableFenceAgent nothing(String why, String instead) {
    return new UnreliableFenceAgent(Use.NOTHING, why, instead);
  }

  /** What speaks against an agent; empty for all that switch, and read what came of it. */
  public static Optional<UnreliableFenceAgent> of(String agent) {
    return Optional.ofNullable(
        switch (agent) {
          case "fence_ack_manual" -> nothing("asks a person, and can be asked nothing", SWITCH);
          case "fence_compute", "fence_evacuate" ->
              new UnreliableFenceAgent(
                  Use.BESIDE_OTHERS,
                  "tells OpenStack that the node is down, and switches nothing",
                  "name it at one level with a device that switches the node's power off");
          case "fence_crosslink" -> nothing("takes a node that answers no pings for off", SWITCH);
          case "fence_dummy" ->
              new UnreliableFenceAgent(Use.TESTS, "switches nothing; it is for tests", SWITCH);
          case "fence_heuristics_ping" ->
              nothing(
                  "only pings, and switches nothing",
                  "remove it; a witness, or preference at a node, decides who survives");
          case "fence_legacy" ->
              nothing(
                  "cannot read whether a node is on",
                  "take the built-in agent ipmi, or the fence agent for that device");
          case "fence_rcd_serial" -> nothing("can only press the reset button", SWITCH);
          case "fence_sbd" ->
              nothing(
                  "reads back the message that it wrote, also where no node reads the disk",
                  "take the built-in agent disk, which knows who reads it: hactl fence disk create"
                      + " DEVICE --node NAMES");
          case "fence_watchdog" ->
              nothing("does nothing by itself", "take the built-in agent watchdog, or disk");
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
