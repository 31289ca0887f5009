package ha.membership.agreement;

import ha.model.NodeName;
import ha.model.ResourceId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The state of the takeover window on one of two nodes that has no quorum.
 *
 * @param peerVolumes the volumes that the peer may write alone after {@code expires}
 * @param resumes when this node resumes its own suspended writes; empty if that is not ahead
 * @param alone the volumes that this node has durably recorded as written without the peer
 * @param sinceBoot whether that record was written since this boot
 */
public record TakeoverView(
    NodeName peer,
    List<ResourceId> peerVolumes,
    Optional<Instant> expires,
    boolean expired,
    Optional<Instant> resumes,
    List<ResourceId> alone,
    boolean sinceBoot) {}
