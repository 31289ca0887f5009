package ha.api;

import ha.model.NodeName;
import ha.model.ledger.OutdatedCause;
import java.time.Duration;
import java.util.Optional;

/**
 * Asks whether a replicated device or a lock manager may resume I/O after losing its peer. It is
 * sent to the daemon on the same node.
 *
 * @param device the storage layer's name of the resource, such as {@code r0}; absent for the lock
 *     manager, which loses a whole node
 * @param peer the lost node
 * @param epoch for devices only. Absent to mark the peer's replica as outdated, or the epoch of an
 *     earlier response to poll its status.
 * @param asking how long the caller has been asking about this loss. Only the caller can
 *     distinguish consecutive losses.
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
