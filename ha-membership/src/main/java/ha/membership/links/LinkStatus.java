package ha.membership.links;

import ha.model.NodeName;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * How one link to one peer does.
 *
 * @param link index of the link, from 0, in the order of the configuration
 * @param up whether something authentic came over it within the link timeout
 * @param silence time since something authentic came over it; empty if nothing ever did
 * @param sent datagrams handed to the system for it
 * @param way in which direction datagrams get through; a restart or a cut takes some seconds to
 *     show
 * @param longestPacket bytes of the longest IP packet that gets through to the peer; empty if all
 *     do that are ever sent
 * @param lostPercent share of our datagrams that does not arrive there
 */
public record LinkStatus(
    NodeName peer,
    int link,
    InetSocketAddress remote,
    boolean up,
    Optional<Duration> silence,
    long sent,
    Way way,
    OptionalInt longestPacket,
    int lostPercent) {
  /** A direction, or both. */
  public enum Way {
    BOTH,
    /** The peer's datagrams arrive; ours do not reach it. */
    ONLY_THEIRS,
    /** Ours reach the peer; its own do not arrive. */
    ONLY_OURS,
    NONE
  }
}
