package ha.membership.links;

import java.time.Duration;

/**
 * Link parameters that rarely need to be changed.
 *
 * @param bundleBytes the maximum payload of a message-layer packet; 1350 avoids fragmentation on
 *     Ethernet
 * @param linkTimeout the time without packets after which a link is considered down
 * @param queueBytes the queue limit per peer; further messages are rejected
 * @param forget the time without packets after which a peer's queued messages are dropped
 */
public record LinksTuning(int bundleBytes, Duration linkTimeout, long queueBytes, Duration forget) {
  public static final LinksTuning DEFAULT =
      new LinksTuning(1350, Duration.ofSeconds(1), 20L << 20, Duration.ofSeconds(30));

  public LinksTuning {
    if (bundleBytes < 500 || bundleBytes > 60_000) {
      throw new IllegalArgumentException(
          "bundle size is " + bundleBytes + " bytes; it must be 500 to 60000");
    }
    if (queueBytes < Links.MAX_MESSAGE) {
      throw new IllegalArgumentException(
          "queue limit is "
              + queueBytes
              + " bytes; it must be large enough for one message of 16 MiB");
    }
  }

  /** The maximum packet size. JGroups can exceed the bundle size by a few bytes. */
  public int longestDatagram() {
    return bundleBytes + 10 + PacketFormat.MIN_LENGTH;
  }
}
