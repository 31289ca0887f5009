package ha.agents.ups;

import ha.agents.ups.UpsReading.PowerSource;
import ha.model.MonoTime;
import java.util.Optional;

/**
 * The state that the agent keeps between polls.
 *
 * @param source from the last successful reading
 * @param since when that source was first seen
 * @param lastRead the time of the last successful reading, or of the start
 * @param charge the published value, in percent
 * @param runtimeSeconds the published value
 */
record UpsState(
    LoadAction action,
    PowerSource source,
    MonoTime since,
    MonoTime lastRead,
    Optional<Integer> charge,
    Optional<Integer> runtimeSeconds) {

  /** The treatment of low-priority resources on a node. */
  enum LoadAction {
    RUN,
    /** Running resources stay, but no other resource starts on the node or moves to it. */
    HOLD,
    STOP
  }
}
