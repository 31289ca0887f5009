package ha.agents.drbd;

import ha.model.MonoTime;
import ha.model.volume.ReplicationHold.Cause;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether one replica stays disconnected, which is called a <i>hold</i>. DRBD's handshake
 * is small, so DRBD reconnects within a second over a link that cannot carry the writes, and stalls
 * them again. For the cluster, a hold is the same as a cut cable: the peer is marked as outdated
 * before any write bypasses it (S15).
 *
 * <p>It performs no I/O, and the caller supplies the time. Thread-safe.
 */
final class ReconnectionPolicy {
  private static final List<Duration> WAITS =
      List.of(Duration.ofSeconds(30), Duration.ofMinutes(2), Duration.ofMinutes(5));

  /** If the cluster does not let the Primary write alone, only the connection can resume it. */
  private static final Duration MAX_SUSPENSION = Duration.ofSeconds(15);

  /**
   * A connection that has lasted this long may work although the probe fails. It is retried once
   * after the same time, because that probe would never end the hold.
   */
  private static final Duration PROVEN = Duration.ofMinutes(10);

  /** The state of the peer's node. */
  enum PeerNode {
    ONLINE,
    OFFLINE,
    /** The cluster has no leader, or did not answer. */
    UNKNOWN
  }

  /**
   * The facts of one monitor.
   *
   * @param separable whether this replica can work without its peer: it has all data on a working
   *     disk, it is the one that is or may be promoted, and the peer is not a second Primary
   * @param suspended whether DRBD waits for the fence-peer handler
   * @param dropsLargePackets false while the link is down, so a cut cable or a dead peer causes no
   *     hold. TCP may work on a link whose probe always fails, for example with MSS clamping.
   * @param moveWanted whether the VMs should leave this node, for which they need the peer
   */
  record LinkFacts(
      boolean standAlone,
      boolean primary,
      boolean separable,
      boolean suspended,
      PeerNode peer,
      boolean dropsLargePackets,
      boolean moveWanted) {}

  /**
   * One way in which a connection is lost.
   *
   * @param tolerated the number of losses in a series that cause no wait
   * @param stable a connection that has lasted this long begins a new series
   */
  private record ConnectionLoss(int tolerated, Duration stable) {
    /** The peer answers pings, but completes no write. */
    static final ConnectionLoss TIMEOUT = new ConnectionLoss(1, Duration.ofMinutes(10));

    /** A stall with a full send buffer ends this way, but so does a cable that is replaced. */
    static final ConnectionLoss FAILURE = new ConnectionLoss(2, Duration.ofSeconds(30));
  }

  private int losses;
  private Optional<MonoTime> connectedSince;
  private boolean awaitsProbe;
  private Optional<MonoTime> retryWithoutProbe = Optional.empty();
  private Optional<MonoTime> notBefore = Optional.empty();
  private Optional<MonoTime> heldSince = Optional.empty();
  private boolean triedForMove;

  ReconnectionPolicy(MonoTime now) {
    connectedSince = Optional.of(now);
  }

  /** Handles a connection state from DRBD's events. */
  synchronized void observe(String connection, MonoTime now) {
    if (connection.equals("Connected")) {
      connectedSince = connectedSince.or(() -> Optional.of(now));
      return;
    }
    // A failed attempt to connect has the same states, but has delayed no write.
    Optional<Duration> lasted = connectedSince.map(now::since);
    connectedSince = Optional.empty();
    if (lasted.isEmpty()) {
      return;
    }
    switch (connection) {
      case "Timeout" -> lost(ConnectionLoss.TIMEOUT, lasted.get(), now);
      case "NetworkFailure", "BrokenPipe" -> lost(ConnectionLoss.FAILURE, lasted.get(), now);
      default -> {}
    }
  }

  private void lost(ConnectionLoss loss, Duration lasted, MonoTime now) {
    heldSince = Optional.empty();
    awaitsProbe = true;
    retryWithoutProbe = Optional.of(now.plus(PROVEN)).filter(_ -> lasted.compareTo(PROVEN) >= 0);
    losses = lasted.compareTo(loss.stable()) < 0 ? losses + 1 : 1;
    int repeats = Math.min(losses - loss.tolerated(), WAITS.size());
    if (repeats > 0) {
      notBefore = Optional.of(now.plus(WAITS.get(repeats - 1)));
    }
  }

  /** False if {@link #decide} would find no cause, whatever the facts are. */
  synchronized boolean needsDecision() {
    return awaitsProbe || notBefore.isPresent();
  }

  /** Whether the replica is StandAlone because of a hold. */
  synchronized boolean isHolding() {
    return heldSince.isPresent();
  }

  /** The reason to disconnect the replica or to keep it so; empty if it may connect. */
  synchronized Optional<Cause> decide(LinkFacts facts, MonoTime now) {
    if (isHolding()
        && facts.standAlone()
        && facts.separable()
        && facts.peer() == PeerNode.UNKNOWN) {
      // An isolated Primary must stay disconnected; see DisconnectedPrimary.
      return Optional.of(cause());
    }
    boolean connectedByHand = isHolding() && !facts.standAlone();
    boolean frozen =
        facts.suspended()
            && heldSince.filter(start -> start.plus(MAX_SUSPENSION).before(now)).isPresent();
    boolean useless = connectedByHand || frozen || !facts.separable();
    boolean retryIsDue = retryWithoutProbe.filter(due -> !now.before(due)).isPresent();
    awaitsProbe &= facts.dropsLargePackets() && !useless && !retryIsDue;
    boolean newMove = facts.moveWanted() && !triedForMove;
    if (useless || newMove || !facts.primary() || facts.peer() == PeerNode.OFFLINE) {
      triedForMove |= newMove && notBefore.isPresent();
      notBefore = Optional.empty();
    }
    triedForMove &= facts.moveWanted();
    notBefore = notBefore.filter(now::before);
    // A hold begins only while the cluster can mark the peer, because the writes wait for that.
    if (!needsDecision() || !(facts.standAlone() || facts.peer() == PeerNode.ONLINE)) {
      heldSince = Optional.empty();
      return Optional.empty();
    }
    if (facts.standAlone() && !isHolding()) {
      heldSince = Optional.of(now);
    }
    return Optional.of(cause());
  }

  private Cause cause() {
    return awaitsProbe ? Cause.LARGE_PACKETS_DROPPED : Cause.REPEATED_STALLS;
  }
}
