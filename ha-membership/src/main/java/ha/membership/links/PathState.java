package ha.membership.links;

import ha.membership.links.LinkStatus.Way;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What gets through one link to one peer, and what does not: judged from what came of the peer, and
 * from what it says of ours. Any thread may ask; no clock but the caller's.
 */
final class PathState {
  /** Both ends say something several times a second, and what came at least once. */
  private static final long RECENT_NANOS = Duration.ofMillis(1500).toNanos();

  /** A daemon that begins, or stumbles, answers later than it speaks. */
  private static final long GRACE_NANOS = Duration.ofSeconds(4).toNanos();

  private static final long MEMORY_NANOS = Duration.ofSeconds(2).toNanos();
  private static final long LOSS_NANOS = Duration.ofSeconds(10).toNanos();
  private static final int LOSS_SAMPLE = 50;

  private final PathSize size;
  private long slower = 1;
  private @Nullable InetSocketAddress source;
  private long arrivedNanos;
  private long arrivingSince;
  private long reachedNanos;

  private int longestNow;
  private int longestBefore;
  private long longestSince;

  /** Whether the peer puts pieces together again. */
  private volatile boolean told;

  private volatile int carries = Integer.MAX_VALUE;
  private long received = -1;
  private long receivedThen;
  private long sentThen;
  private long lossSince;
  private int lostPercent;
  private int lostBefore;

  /** {@code whole} is the longest datagram that is ever sent to a peer that takes pieces. */
  PathState(int whole, long nowNanos) {
    size = new PathSize(whole, nowNanos);
    arrivedNanos = nowNanos - GRACE_NANOS;
    reachedNanos = arrivedNanos;
  }

  /** Both ends say something only every so many ticks, and all patience is longer by as much. */
  synchronized void lookedAfterEvery(int ticks) {
    slower = ticks;
  }

  /** Something authentic of the peer came over this link, proven or not. */
  synchronized void arrived(int length, InetSocketAddress from, long nowNanos) {
    if (nowNanos - arrivedNanos > slower * RECENT_NANOS) {
      arrivingSince = nowNanos;
    }
    arrivedNanos = nowNanos;
    source = from;
    if (nowNanos - longestSince > slower * MEMORY_NANOS) {
      longestBefore = nowNanos - longestSince > 2 * slower * MEMORY_NANOS ? 0 : longestNow;
      longestNow = 0;
      longestSince = nowNanos;
    }
    longestNow = Math.max(longestNow, length);
  }

  /** The longest datagram that came of late. */
  synchronized int longest() {
    return Math.max(longestNow, longestBefore);
  }

  /** Where the newest datagram came from; null before the first. */
  synchronized @Nullable InetSocketAddress source() {
    return source;
  }

  /** The peer has answered something that went over this link. */
  synchronized void reached(long nowNanos) {
    reachedNanos = nowNanos;
  }

  /** A new process is at the other end. */
  synchronized void begin() {
    told = false;
    carries = Integer.MAX_VALUE;
    received = -1;
  }

  /**
   * The peer says what came of ours.
   *
   * @param sent how many went over this link so far
   */
  synchronized void told(LinkReport.Entry entry, long sent, long nowNanos) {
    if (received < 0 || entry.received() < received) {
      measureFrom(entry.received(), sent, nowNanos);
    }
    // Receipts come over each link: most say nothing new, which is no silence yet.
    if (entry.received() > Math.max(0, received)) {
      reachedNanos = nowNanos;
      size.arrived(entry.longest());
    }
    received = entry.received();
    if (!size.isWhole() && !size.isMeasured()) {
      measureFrom(received, sent, nowNanos);
    } else if (nowNanos - lossSince > LOSS_NANOS && sent - sentThen >= LOSS_SAMPLE) {
      lostBefore = lostPercent;
      long arrivedOfThem = Math.min(received - receivedThen, sent - sentThen);
      lostPercent = (int) (100 - 100 * arrivedOfThem / (sent - sentThen));
      measureFrom(received, sent, nowNanos);
    }
    told = true;
    carries = size.passes();
  }

  private void measureFrom(long receivedNow, long sentNow, long nowNanos) {
    receivedThen = receivedNow;
    sentThen = sentNow;
    lossSince = nowNanos;
  }

  /** Longest datagram that may be sent in one piece. */
  int carries() {
    return carries;
  }

  /** Whether it is known of what length on datagrams get lost. */
  synchronized boolean isNarrow() {
    return told && size.isMeasured();
  }

  synchronized boolean isSearching() {
    return told && size.isSearching();
  }

  /** The size of the probe that is sent now. */
  synchronized int probe(long nowNanos) {
    if (nowNanos - reachedNanos > slower * RECENT_NANOS) {
      size.silent();
    }
    return size.probe(nowNanos);
  }

  /** Share of ours that was lost; what happens once, as in a burst, does not count. */
  synchronized int lostPercent() {
    return Math.min(lostPercent, lostBefore);
  }

  synchronized Way way(long nowNanos) {
    long heard = arrivedNanos;
    boolean arrives = source != null && nowNanos - heard < slower * RECENT_NANOS;
    boolean reaches = nowNanos - reachedNanos < slower * RECENT_NANOS;
    if (arrives && heard - Math.max(reachedNanos, arrivingSince) > slower * GRACE_NANOS) {
      return Way.ONLY_THEIRS;
    }
    if (reaches && reachedNanos - heard > slower * GRACE_NANOS) {
      return Way.ONLY_OURS;
    }
    return arrives ? Way.BOTH : Way.NONE;
  }

  /** Whether datagrams of any length pass both ways, and none is known to be lost. */
  synchronized boolean isBeyondDoubt(long nowNanos) {
    return told
        && size.isWhole()
        && !size.isSearching()
        && lostPercent == 0
        && nowNanos - reachedNanos < slower * RECENT_NANOS
        && way(nowNanos) == Way.BOTH;
  }
}
