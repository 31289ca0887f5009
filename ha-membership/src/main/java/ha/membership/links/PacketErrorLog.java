package ha.membership.links;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs invalid incoming packets, with one message per cause regardless of the number of packets and
 * senders. While the cause persists, the message is repeated with a count at growing intervals.
 * Owned by the wire's thread.
 */
final class PacketErrorLog {
  /** The causes and their log messages. Each cause is counted separately. */
  enum Cause {
    WRONG_KEY(
        "packets from %s are encrypted with a key that this node does not have; copy the key file"
            + " from a working node to the affected one"),
    FORGED(
        "a packet from %s failed authentication although this node has the matching key; the packet"
            + " was damaged or forged"),
    VERSION(
        "a packet from %s uses link protocol version %s, but this node uses version %s; run the"
            + " same release on both"),
    WRONG_CLUSTER(
        "node %2$s at %1$s belongs to cluster '%3$s', but this node belongs to '%4$s'; correct the"
            + " cluster name or the addresses on one of the two nodes"),
    UNKNOWN_NODE(
        "node %2$s at %1$s is not in this node's configuration; add the node under the key 'nodes',"
            + " or stop its daemon"),
    DUPLICATE_NAME(
        "two running daemons use the name %2$s: incarnation %3$s sends from %1$s; give every node a"
            + " unique name, and stop one of the two daemons"),
    NODE_KEY(
        "%s has the cluster key and claims to be %s, but %s; its packets are ignored. See hactl"
            + " status");

    private final String sentence;

    Cause(String sentence) {
      this.sentence = sentence;
    }

    /** Formats lazily, because most messages are suppressed during a flood. */
    Supplier<String> sentence(InetSocketAddress source, Object... details) {
      return () ->
          sentence.formatted(
              Stream.concat(Stream.of(LinksConfig.text(source)), Stream.of(details)).toArray());
    }
  }

  /** All unknown senders share a null {@code peer}, which bounds the number of records. */
  private record Subject(Cause cause, @Nullable InetAddress peer) {}

  private static final class LogState {
    long pauseNanos = MIN_PAUSE / 2;
    long saidNanos;
    long seenNanos;
    long unsaid;

    LogState(long nowNanos) {
      saidNanos = nowNanos - pauseNanos;
      seenNanos = nowNanos;
    }
  }

  private static final Logger LOG = LoggerFactory.getLogger(PacketErrorLog.class);
  private static final long MIN_PAUSE = Duration.ofSeconds(10).toNanos();
  private static final long MAX_PAUSE = Duration.ofHours(1).toNanos();

  /** A cause that has not occurred for this long is logged as new when it recurs. */
  private static final long ENDED = Duration.ofMinutes(1).toNanos();

  private final Map<Subject, LogState> records = new HashMap<>();

  /**
   * Logs the message unless it was logged recently, and returns whether it did.
   *
   * @param peer the sender's address; null if the sender is not a configured peer
   */
  boolean log(Cause cause, @Nullable InetAddress peer, long nowNanos, Supplier<String> sentence) {
    records.values().removeIf(said -> nowNanos - said.seenNanos > ENDED);
    LogState said = records.computeIfAbsent(new Subject(cause, peer), s -> new LogState(nowNanos));
    said.seenNanos = nowNanos;
    if (nowNanos - said.saidNanos < said.pauseNanos) {
      said.unsaid++;
      return false;
    }
    String more =
        said.unsaid == 0 ? "" : " (and " + said.unsaid + " more times since the last message)";
    LOG.warn("{}{}", sentence.get(), more);
    said.pauseNanos = Math.min(2 * said.pauseNanos, MAX_PAUSE);
    said.saidNanos = nowNanos;
    said.unsaid = 0;
    return true;
  }
}
