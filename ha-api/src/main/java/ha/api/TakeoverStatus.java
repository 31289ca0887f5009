package ha.api;

import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * The state of {@code takeover-window} on one of two nodes that has lost its peer.
 *
 * @param peerVolumes the volumes that the peer may write alone after {@code expires}
 * @param expires the end of this node's right to take over; absent if it does not end
 * @param resumes when this node resumes its suspended writes; absent if that is not ahead
 * @param alone the volumes that this node writes without the peer
 */
public record TakeoverStatus(
    NodeName peer,
    List<ResourceId> peerVolumes,
    Optional<Instant> expires,
    boolean expired,
    Optional<Instant> resumes,
    List<ResourceId> alone) {
  public TakeoverStatus {
    peerVolumes = List.copyOf(peerVolumes);
    alone = List.copyOf(alone);
  }

  /** Describes the writes that a takeover could lose now; empty if it loses none. */
  public Optional<String> possibleLoss() {
    return expires
        .filter(_ -> expired)
        .map(end ->
            "a takeover loses everything that %s has written to %s since %s"
                .formatted(peer, Phrases.list(peerVolumes), end.truncatedTo(ChronoUnit.SECONDS)));
  }
}
