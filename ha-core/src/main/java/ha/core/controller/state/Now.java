package ha.core.controller.state;

import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * The time and lease state of a step.
 *
 * @param mono for delays and resends
 * @param wall for display and date rules
 * @param mayAct whether this node has a valid lease, from the quorum (leader) or from the leader
 *     (follower)
 * @param pledged whether the leader of a current or imminent term relies on the state that this
 *     node reported in its promise
 * @param restarting the nodes whose crashed daemon still has time to restart
 * @param ownVolumes the volumes that this node may start and promote without quorum
 */
public record Now(
    MonoTime mono,
    Instant wall,
    boolean mayAct,
    boolean pledged,
    Set<NodeName> restarting,
    boolean tieBreakerSuspended,
    List<ResourceId> ownVolumes) {
  /** A moment at which no daemon is restarting. */
  public Now(MonoTime mono, Instant wall, boolean mayAct, boolean pledged) {
    this(mono, wall, mayAct, pledged, Set.of(), false, List.of());
  }
}
