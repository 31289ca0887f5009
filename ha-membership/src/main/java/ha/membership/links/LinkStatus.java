package ha.membership.links;

import ha.model.NodeName;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The status of one link to one peer.
 *
 * @param link the zero-based index of the link in the configuration
 * @param up whether an authenticated packet arrived within the link timeout
 * @param silence the time since the last authenticated packet; empty if there was none
 * @param sent the number of packets passed to the kernel
 * @param way the working directions; lags a few seconds behind a restart or link failure
 * @param longestPacket the path MTU in bytes; empty if no limit was found
 * @param lostPercent the loss rate of outgoing packets
 */
public record LinkStatus(
    NodeName peer,
    int link,
    InetSocketAddress remote,
    boolean up,
    Optional<Duration> silence,
    long sent,
    Direction way,
    OptionalInt longestPacket,
    int lostPercent) {
  /** The directions in which a link works. */
  public enum Direction {
    BOTH,
    /** Only incoming packets arrive. */
    ONLY_THEIRS,
    /** Only outgoing packets arrive. */
    ONLY_OURS,
    NONE
  }
}
