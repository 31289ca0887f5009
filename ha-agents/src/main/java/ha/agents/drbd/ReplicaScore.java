package ha.agents.drbd;

import ha.host.drbd.DrbdState;
import ha.model.Score;
import ha.model.snapshot.Standing;
import java.util.Optional;

/**
 * The promotion score of a replica. There is no score if a promotion would be refused, so the
 * cluster does not attempt one. A lost peer is ignored: it is being fenced, and the promotion
 * should not have to wait for the next monitor afterward.
 */
final class ReplicaScore {
  static final Score IN_SYNC = new Score(10_000);
  static final Score ALONE = new Score(1_000);

  /** The score of a Primary whose disk is not up to date. It only keeps the replica promoted. */
  static final Score WORN = new Score(5);

  /** The score of a Secondary on a node with a hanging disk, which is the last choice. */
  private static final Score BESIDE_HANGING_DISK = new Score(10);

  private ReplicaScore() {}

  /** A Primary keeps its score, because its VM may be unable to stop or migrate. */
  static Optional<Score> of(DrbdState state, DrbdPeers peers, boolean anyDiskHangs) {
    return of(state, peers)
        .map(score -> anyDiskHangs && !state.isPrimary() ? BESIDE_HANGING_DISK : score);
  }

  static Optional<Score> of(DrbdState state, DrbdPeers peers) {
    if (state.isPrimary()) {
      return Optional.of(state.isUpToDate() ? IN_SYNC : WORN);
    }
    if (state.single()) {
      return Optional.of(ALONE).filter(_ -> state.isConsistent());
    }
    if (peers.areConnected(state)) {
      return state.isUpToDate() ? Optional.of(IN_SYNC) : Optional.empty();
    }
    boolean peerAlive =
        !peers.areKnown() || peers.apart(state).values().stream().anyMatch(s -> s != Standing.LOST);
    return peerAlive || peers.lacksFencing() || !state.isConsistent()
        ? Optional.empty()
        : Optional.of(ALONE);
  }
}
