package ha.daemon.controller.state;

import ha.model.MonoTime;
import java.time.Instant;

/**
 * The time and lease state of a step.
 *
 * @param mono for delays and resends
 * @param wall for display and date rules
 * @param mayAct whether this node has a valid lease, from the quorum (leader) or from the leader
 *     (follower)
 * @param pledged whether the leader of a current or imminent term relies on the state that this
 *     node reported in its promise
 */
public record Now(MonoTime mono, Instant wall, boolean mayAct, boolean pledged) {}
