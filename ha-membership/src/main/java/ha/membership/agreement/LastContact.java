package ha.membership.agreement;

import ha.model.MonoTime;
import ha.model.NodeName;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The last moment at which two nodes could work together. Both count their turns to fence from it,
 * so they must agree on it. A node whose state disk fails is fenced although heartbeats continue,
 * and those heartbeats must not move the moment on either node.
 */
final class LastContact {
  private final AgreementState state;
  private @Nullable MonoTime beforeDiskFailure;
  private MonoTime ownDiskLastFailing;

  LastContact(AgreementState state) {
    this.state = state;
    this.ownDiskLastFailing = state.now;
  }

  void upkeep(NodeName peer) {
    MonoTime anchor = state.detector.of(peer).lastAnchor;
    if (!state.disk.isHealthy()) {
      ownDiskLastFailing = state.now;
    }
    if (!state.disk.isHealthy() || state.detector.hasBadDisk(peer)) {
      beforeDiskFailure = beforeDiskFailure == null ? anchor : beforeDiskFailure;
    } else if (anchor != null && ownDiskLastFailing.before(anchor)) {
      // The peer has acknowledged a heartbeat that reported a working disk.
      beforeDiskFailure = null;
    }
  }

  /** Empty if the peer has never acknowledged a heartbeat. */
  Optional<MonoTime> with(NodeName peer) {
    return Optional.ofNullable(beforeDiskFailure)
        .or(() -> Optional.ofNullable(state.detector.of(peer).lastAnchor));
  }
}
