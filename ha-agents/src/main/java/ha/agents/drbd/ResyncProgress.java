package ha.agents.drbd;

import ha.host.drbd.DrbdState;
import ha.host.drbd.DrbdStatistics;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Estimates the end of each resynchronization from the speed between monitors. Thread-safe. */
final class ResyncProgress {
  /** Monitors that follow each other more closely than this say little about the speed. */
  private static final Duration MIN_INTERVAL = Duration.ofSeconds(2);

  private record Sample(MonoTime at, long outOfSyncKib, Optional<Long> remainingSeconds) {}

  private final Map<String, Sample> samples = new ConcurrentHashMap<>();

  /** The words for the replica's attribute, each with a leading space; empty without a resync. */
  String words(Drbd drbd, DrbdState state, MonoTime now) throws InterruptedException {
    Optional<DrbdStatistics> resync =
        state.isConnected() && !state.isInSync()
            ? drbd.statistics().filter(DrbdStatistics::isResyncing)
            : Optional.empty();
    if (resync.isEmpty()) {
      samples.remove(state.resource());
      return "";
    }
    return " resync="
        + resync.get().percentInSync()
        + remainingSeconds(state.resource(), resync.get().outOfSyncKib(), now)
            .map(seconds -> " resync-seconds=" + seconds)
            .orElse("");
  }

  Optional<Long> remainingSeconds(String resource, long outOfSyncKib, MonoTime now) {
    Sample last = samples.get(resource);
    if (last != null && now.since(last.at()).compareTo(MIN_INTERVAL) < 0) {
      return last.remainingSeconds();
    }
    Optional<Long> remaining =
        Optional.ofNullable(last)
            .filter(before -> before.outOfSyncKib() > outOfSyncKib)
            .map(before ->
                now.since(before.at()).toMillis()
                    * outOfSyncKib
                    / (before.outOfSyncKib() - outOfSyncKib)
                    / 1000);
    samples.put(resource, new Sample(now, outOfSyncKib, remaining));
    return remaining;
  }
}
