package ha.api;

import ha.model.NodeName;
import ha.model.ledger.OutdatedCause;
import java.time.Duration;
import java.util.Optional;

/**
 * A replicating device or a lock manager that has lost its peer, and holds everything back, asks
 * whether it may go on. The node that is asked is the one where it runs.
 *
 * @param device the device's own name for the resource, such as {@code r0}; absent: the lock
 *     manager, which loses a node as a whole
 * @param peer the node that it lost
 * @param epoch of a device only; absent: the peer's replica is to be declared behind; else that of
 *     an earlier answer, to learn what has become of it
 * @param asking for how long it has been asking since it lost the peer this time, for only who asks
 *     can tell one loss from the next; absent: an older version asks, which gets no grace
 * @param cause present if an agent only marks the replica on {@code peer}, which may be its own
 *     node. Such a request never fences a node, and its answer does not allow suspended writes.
 */
public record FencePeerRequest(
    Optional<String> device,
    NodeName peer,
    Optional<Long> epoch,
    Optional<Duration> asking,
    Optional<OutdatedCause> cause) {
  public FencePeerRequest(
      Optional<String> device, NodeName peer, Optional<Long> epoch, Optional<Duration> asking) {
    this(device, peer, epoch, asking, Optional.empty());
  }
}
