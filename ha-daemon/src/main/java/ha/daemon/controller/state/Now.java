package ha.daemon.controller.state;

import ha.model.MonoTime;
import java.time.Instant;

/**
 * The moment of a step.
 *
 * @param mono for delays and resends
 * @param wall for people, and for rules about dates
 * @param mayAct whether this node holds its lease at this moment: as leader towards the quorum, as
 *     follower towards the leader
 * @param pledged whether there is a term, or may be one at any moment, whose leader counts on what
 *     this node reported when it promised to take part
 */
public record Now(MonoTime mono, Instant wall, boolean mayAct, boolean pledged) {}
