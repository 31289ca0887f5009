package ha.membership.links;

import ha.membership.links.LinkStatus.Direction;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the working directions, packet loss and MTU of one link to one peer, from incoming packets
 * and the peer's reports. Thread-safe. The caller supplies the time.
 */
final class PathState {
  /** Both ends send several packets and at least one report per second. */
  private static final long RECENT_NANOS = Duration.ofMillis(1500).toNanos();

  /** A starting or stalled daemon may send packets for a while before it replies to any. */
  private static final long GRACE_NANOS = Duration.ofSeconds(4).toNanos();

  private static final long MEMORY_NANOS = Duration.ofSeconds(2).toNanos();
  private static final long LOSS_NANOS = Duration.ofSeconds(10).toNanos();
  private static final int LOSS_SAMPLE = 50;

  private final int required;
  private final PathMtu size;

  /** The largest UDP payload of the interface at each end; 0 while it is unknown. */
  private int ownInterface;

  private int peerInterface;
  private long slower = 1;
  private @Nullable InetSocketAddress source;
  private long arrivedNanos;
  private long arrivingSince;
  private long reachedNanos;

  private int longestNow;
  private int longestBefore;
  private long longestSince;

  /** Whether the peer sends reports, which implies that it can reassemble fragments. */
  private volatile boolean told;

  private volatile int carries = Integer.MAX_VALUE;
  private long received = -1;
  private long receivedThen;
  private long sentThen;
  private long lossSince;
  private int lostPercent;
  private int lostBefore;

  /**
   * Creates the state of one path.
   *
   * @param required the size of the cluster's largest unfragmented packet
   */
  PathState(int required, long nowNanos) {
    this.required = required;
    size = new PathMtu(required, nowNanos);
    arrivedNanos = nowNanos - GRACE_NANOS;
    reachedNanos = arrivedNanos;
  }

  /** Scales the timeouts for a link that is serviced only once per {@code ticks} ticks. */
  synchronized void lookedAfterEvery(int ticks) {
    slower = ticks;
  }

  synchronized void setOwnInterface(int largestPayload) {
    ownInterface = largestPayload;
  }

  synchronized int ownInterface() {
    return ownInterface;
  }

  /** Records a valid packet from the peer, even if the handshake is incomplete. */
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

  /** The size of the largest recently received packet. */
  synchronized int longest() {
    return Math.max(longestNow, longestBefore);
  }

  /** Where the latest packet came from; null before the first. */
  synchronized @Nullable InetSocketAddress source() {
    return source;
  }

  /** Records that the peer answered a packet sent over this link. */
  synchronized void reached(long nowNanos) {
    reachedNanos = nowNanos;
  }

  /** Whether the peer has recently confirmed a packet that was sent over this link. */
  synchronized boolean isAcknowledged(long nowNanos) {
    return nowNanos - reachedNanos < slower * RECENT_NANOS;
  }

  /** A new process is at the other end. */
  synchronized void begin() {
    told = false;
    carries = Integer.MAX_VALUE;
    received = -1;
  }

  /**
   * Handles the peer's report of received packets.
   *
   * @param sent the total number of packets sent over this link
   */
  synchronized void told(LinkReport.Entry entry, long sent, long nowNanos) {
    if (received < 0 || entry.received() < received) {
      measureFrom(entry.received(), sent, nowNanos);
    }
    if (entry.interfacePayload() > 0) {
      peerInterface = entry.interfacePayload();
    }
    // TCP, and therefore replication, uses the smaller MTU of the two ends.
    size.resize(Math.max(required, Math.min(ownInterface, peerInterface)));
    // Reports arrive over every link, so an unchanged count does not indicate a loss.
    if (entry.received() > Math.max(0, received)) {
      reachedNanos = nowNanos;
      size.arrived(entry.longest());
    }
    received = entry.received();
    // Neither the probes of a search nor an outage count as packet loss.
    if ((!size.isWhole() && !size.isMeasured()) || !isAcknowledged(nowNanos)) {
      measureFrom(received, sent, nowNanos);
    } else if (nowNanos - lossSince > LOSS_NANOS && sent - sentThen >= LOSS_SAMPLE) {
      lostBefore = lostPercent;
      long arrivedOfThem = Math.min(received - receivedThen, sent - sentThen);
      lostPercent = (int) (100 - 100 * arrivedOfThem / (sent - sentThen));
      measureFrom(received, sent, nowNanos);
    }
    told = true;
    carries = Math.min(required, size.passes());
  }

  private void measureFrom(long receivedNow, long sentNow, long nowNanos) {
    receivedThen = receivedNow;
    sentThen = sentNow;
    lossSince = nowNanos;
  }

  /** The largest packet that may be sent without fragmentation. */
  int carries() {
    return carries;
  }

  /** The largest packet that arrives, once a reduced MTU has been measured. */
  synchronized OptionalInt reducedMtu() {
    return told && size.isMeasured() ? OptionalInt.of(size.passes()) : OptionalInt.empty();
  }

  /** Whether the probes of full size are lost. */
  synchronized boolean dropsLargePackets() {
    return !size.isWhole();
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

  /** The outgoing loss rate. Uses the lower of two samples to ignore a single burst. */
  synchronized int lostPercent() {
    return Math.min(lostPercent, lostBefore);
  }

  synchronized Direction way(long nowNanos) {
    long heard = arrivedNanos;
    boolean arrives = source != null && nowNanos - heard < slower * RECENT_NANOS;
    boolean reaches = isAcknowledged(nowNanos);
    if (arrives && heard - Math.max(reachedNanos, arrivingSince) > slower * GRACE_NANOS) {
      return Direction.ONLY_THEIRS;
    }
    if (reaches && reachedNanos - heard > slower * GRACE_NANOS) {
      return Direction.ONLY_OURS;
    }
    return arrives ? Direction.BOTH : Direction.NONE;
  }

  /** Whether packets of any length pass both ways, and none is known to be lost. */
  synchronized boolean isBeyondDoubt(long nowNanos) {
    return told
        && size.isWhole()
        && !size.isSearching()
        && lostPercent == 0
        && isAcknowledged(nowNanos)
        && way(nowNanos) == Direction.BOTH;
  }
}
