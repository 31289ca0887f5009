package ha.membership.links;

import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says what is wrong with datagrams of others: a sentence for each cause, and while it lasts again
 * with their number, further and further apart, however many come and from however many addresses.
 * Owned by the wire's thread.
 */
final class Complaints {
  /** Causes, each counted for itself. */
  enum Cause {
    WRONG_KEY,
    FORGED,
    VERSION,
    WRONG_CLUSTER,
    UNKNOWN_NODE,
    DUPLICATE_NAME,
    NODE_KEY
  }

  /** {@code peer} is null for all that are no peers: of them there may be any number. */
  private record Subject(Cause cause, @Nullable InetAddress peer) {}

  private static final class Said {
    long pauseNanos = SHORTEST_PAUSE / 2;
    long saidNanos;
    long seenNanos;
    long unsaid;

    Said(long nowNanos) {
      saidNanos = nowNanos - pauseNanos;
      seenNanos = nowNanos;
    }
  }

  private static final Logger LOG = LoggerFactory.getLogger(Complaints.class);
  private static final long SHORTEST_PAUSE = Duration.ofSeconds(10).toNanos();
  private static final long LONGEST_PAUSE = Duration.ofHours(1).toNanos();

  /** What was not seen for so long has ended; it is news when it begins again. */
  private static final long ENDED = Duration.ofMinutes(1).toNanos();

  private final Map<Subject, Said> records = new HashMap<>();

  /**
   * Logs the sentence unless it was said of late; returns whether it did.
   *
   * @param peer address of the peer that it is about; null if it is none's
   */
  boolean say(Cause cause, @Nullable InetAddress peer, long nowNanos, String sentence) {
    records.values().removeIf(said -> nowNanos - said.seenNanos > ENDED);
    Said said = records.computeIfAbsent(new Subject(cause, peer), s -> new Said(nowNanos));
    said.seenNanos = nowNanos;
    if (nowNanos - said.saidNanos < said.pauseNanos) {
      said.unsaid++;
      return false;
    }
    String more = said.unsaid == 0 ? "" : " (and " + said.unsaid + " times more since)";
    LOG.warn("{}{}", sentence, more);
    said.pauseNanos = Math.min(2 * said.pauseNanos, LONGEST_PAUSE);
    said.saidNanos = nowNanos;
    said.unsaid = 0;
    return true;
  }
}
