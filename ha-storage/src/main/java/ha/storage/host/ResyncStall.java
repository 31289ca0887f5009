package ha.storage.host;

import ha.agents.drbd.DrbdStatistics;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.Optional;

/** Detects a resynchronization that does not advance although the replicas are connected. */
final class ResyncStall {
  /** Shorter than the pause after which the agent retries a source with a bad sector. */
  static final Duration LIMIT = Duration.ofMinutes(5);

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
    return since.plus(LIMIT).before(now);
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
