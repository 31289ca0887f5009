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

  /** Counts the connection losses of one kind, until a connection has lasted {@code stable}. */
  private static final class LossSeries {
    private final int tolerated;
    private final Duration stable;
    private int count;

    LossSeries(int tolerated, Duration stable) {
      this.tolerated = tolerated;
      this.stable = stable;
    }

    /** Returns the wait after this loss. */
    Optional<Duration> add(Duration connectedFor) {
      count = connectedFor.compareTo(stable) < 0 ? count + 1 : 1;
      return count <= tolerated
          ? Optional.empty()
          : Optional.of(WAITS.get(Math.min(count - tolerated, WAITS.size()) - 1));
    }
  }

  /** The peer answers pings, but completes no write. */
  private final LossSeries timeouts = new LossSeries(1, Duration.ofMinutes(10));

  /** A person who replaces a cable causes these too, so only a flapping link counts. */
  private final LossSeries failures = new LossSeries(2, Duration.ofSeconds(30));

  private Optional<MonoTime> connectedSince;
  private boolean awaitsProbe;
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
      case "Timeout" -> {
        awaitsProbe = true;
        lost(timeouts.add(lasted.get()), now);
      }
      case "NetworkFailure", "BrokenPipe" -> lost(failures.add(lasted.get()), now);
      default -> {}
    }
  }

  private void lost(Optional<Duration> wait, MonoTime now) {
    heldSince = Optional.empty();
    notBefore = wait.map(now::plus).or(() -> notBefore);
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
    awaitsProbe &= facts.dropsLargePackets() && !useless;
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
