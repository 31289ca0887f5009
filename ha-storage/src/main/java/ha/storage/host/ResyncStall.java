package ha.storage.host;

import ha.host.drbd.DrbdStatistics;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.Optional;

/** Detects a resynchronization that does not advance although the replicas are connected. */
final class ResyncStall {
  /** Shorter than the pause after which the agent retries a source with a bad sector. */
  private static final Duration LIMIT = Duration.ofMinutes(5);

  /** A replica is also diskless for a moment while it starts. */
  private static final Duration DISKLESS_LIMIT = Duration.ofSeconds(15);

  private MonoTime since;
  private long outOfSyncKib = -1;

  ResyncStall(MonoTime start) {
    since = start;
  }

  /** {@code state} is empty for a stopped replica. */
  boolean isStalled(Optional<DrbdStatistics> state, MonoTime now) {
    if (state.map(this::advancesOrWaits).orElse(true)) {
      since = now;
    }
    outOfSyncKib = state.map(DrbdStatistics::outOfSyncKib).orElse(-1L);
    // The agent can attach a disk again if it is the last copy.
    boolean failed = state.filter(one -> one.isDiskless() && one.isPeerUpToDate()).isPresent();
    return since.plus(failed ? DISKLESS_LIMIT : LIMIT).before(now);
  }

  /** A guest's writes change the counter even while the resynchronization is paused. */
  private boolean advancesOrWaits(DrbdStatistics state) {
    return !state.isConnected()
        || state.isInSync()
        || state.isVerifying()
        || state.isResyncPausedBy("dependency")
        || (state.replication().startsWith("Sync") && state.outOfSyncKib() != outOfSyncKib);
  }
}
