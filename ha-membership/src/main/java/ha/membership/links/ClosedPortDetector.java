package ha.membership.links;

import java.time.Duration;

/**
 * Detects a closed port from a peer's "port unreachable" replies. It requires two replies over 100
 * ms, or three replies and then 150 ms without any, because a host limits their rate. No packet
 * from the peer may arrive in the meantime.
 */
final class ClosedPortDetector {
  /** Probe times in nanoseconds after the first reply, to trigger further replies. */
  private static final long[] PROBES = {
    Duration.ofMillis(55).toNanos(),
    Duration.ofMillis(110).toNanos(),
    Duration.ofMillis(165).toNanos()
  };

  private static final long SPREAD = Duration.ofMillis(100).toNanos();
  private static final long SILENCE = Duration.ofMillis(150).toNanos();

  private int answers;
  private int probes;
  private long first;
  private long last;
  private boolean unreported;

  /** Records a "port unreachable" reply. */
  synchronized void unreachable(long nowNanos) {
    if (answers == 0) {
      first = nowNanos;
      probes = 0;
    }
    last = nowNanos;
    answers++;
    unreported = true;
  }

  /** Whether a reply has arrived since the last call. */
  synchronized boolean takeReply() {
    boolean arrived = unreported;
    unreported = false;
    return arrived;
  }

  /** Resets the detector when an authenticated packet arrives. */
  synchronized void heard() {
    answers = 0;
  }

  synchronized boolean gone(long nowNanos) {
    return (answers >= 2 && last - first >= SPREAD)
        || (answers >= 3 && nowNanos - first >= SILENCE);
  }

  /** Nanoseconds until the next probe is due; negative if it is overdue. */
  synchronized long untilProbe(long nowNanos) {
    if (answers == 0 || probes >= PROBES.length) {
      return Long.MAX_VALUE;
    }
    return first + PROBES[probes] - nowNanos;
  }

  synchronized void probed() {
    probes++;
  }
}
