package ha.membership.links;

import ha.model.NodeName;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jgroups.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Distinguishes a restarted peer from a clone of it. Both have the peer's name, keys and addresses
 * and a newer incarnation, but only a clone runs while the known process is still sending.
 *
 * <p>A new process waits until the known one stops sending. Its challenge is not answered
 * meanwhile, so it receives no heartbeats or messages. If the known process is still sending after
 * the new one has appeared, the new one is a duplicate: it is notified and never admitted.
 *
 * <p>Owned by the wire's thread.
 */
final class DuplicateDetector {
  private static final Logger LOG = LoggerFactory.getLogger(DuplicateDetector.class);
  private static final int MAX_CLAIMANTS = 16;

  /** Silence required before a process is admitted whose incarnation is not newer. */
  private static final long OLDER_SILENCE_NANOS = Duration.ofSeconds(5).toNanos();

  /** Silence required if the peer's port was closed in between. No daemon restarts faster. */
  private static final long RESTART_SILENCE_NANOS = Duration.ofMillis(500).toNanos();

  /** Allows for packets that overtake each other on different links. */
  private static final long OVERLAP_NANOS = Duration.ofMillis(50).toNanos();

  /** The overlap for a hello that answers no challenge and may have waited in a receive buffer. */
  private static final long UNPROVEN_OVERLAP_NANOS = Duration.ofSeconds(1).toNanos();

  /** A notice reaches only the host that the ARP entry points to, so it is repeated. */
  private static final long NOTIFY_NANOS = Duration.ofSeconds(3).toNanos();

  private static final long REPORT_NANOS = Links.DUPLICATE_REPORTED_FOR.toNanos();

  /** A process that appeared while another process with the same node name was still sending. */
  private static final class Claimant {
    final PeerIdentity process;
    final PeerIdentity rivalOf;
    final InetSocketAddress source;
    long duplicateAfterNanos;
    Salt session = Salt.NONE;
    long seenNanos;
    boolean duplicate;

    Claimant(PeerIdentity process, PeerIdentity rivalOf, InetSocketAddress source, long now) {
      this.process = process;
      this.rivalOf = rivalOf;
      this.source = source;
      this.duplicateAfterNanos = now + UNPROVEN_OVERLAP_NANOS;
    }
  }

  private record Report(NodeName node, long nanos) {}

  private final Wire wire;
  private final WireEvents events;
  private final String cluster;
  private final PeerIdentity self;
  private final Map<NodeName, Report> reports = new ConcurrentHashMap<>();
  private final Map<UUID, Claimant> claimants =
      new LinkedHashMap<>(MAX_CLAIMANTS, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<UUID, Claimant> eldest) {
          return size() > MAX_CLAIMANTS;
        }
      };

  DuplicateDetector(Wire wire, WireEvents events, String cluster, PeerIdentity self) {
    this.wire = wire;
    this.events = events;
    this.cluster = cluster;
    this.self = self;
  }

  /** Returns true if the sender of this hello must not replace the peer's known process now. */
  boolean refuses(Peer peer, Hello hello, Salt session, InetSocketAddress source, long now) {
    PeerIdentity known = peer.identity();
    PeerIdentity sender = hello.sender();
    Claimant claimant = claimants.get(sender.address());
    if (claimant == null || !claimant.duplicate) {
      if (known == null || known.address().equals(sender.address())) {
        return false;
      }
      if (peer.isSilent(now, requiredSilenceNanos(peer, known, sender))) {
        claimants.remove(sender.address());
        return false;
      }
      // Our challenge may not reach a clone. A newer incarnation cannot be a replayed predecessor.
      boolean proven = peer.answers(hello, wire.sender().salt(), now);
      if (claimant == null && (proven || sender.incarnation().newerThan(known.incarnation()))) {
        claimant = new Claimant(sender, known, source, now);
        claimants.put(sender.address(), claimant);
      }
      if (claimant != null && proven && claimant.duplicateAfterNanos - now > OVERLAP_NANOS) {
        claimant.duplicateAfterNanos = now + OVERLAP_NANOS;
      }
    }
    if (claimant != null) {
      claimant.session = session;
      claimant.seenNanos = now;
    }
    return true;
  }

  private long requiredSilenceNanos(Peer peer, PeerIdentity known, PeerIdentity next) {
    if (!next.incarnation().newerThan(known.incarnation())) {
      return OLDER_SILENCE_NANOS;
    }
    return peer.reportedGone ? RESTART_SILENCE_NANOS : wire.linkTimeoutNanos();
  }

  /** A new packet of the peer's known process has arrived. */
  void heard(Peer peer, long now) {
    for (Claimant claimant : claimants.values()) {
      if (!claimant.duplicate
          && claimant.rivalOf.equals(peer.identity())
          && now - claimant.duplicateAfterNanos > 0) {
        claimant.duplicate = true;
        notice(peer, claimant);
        events.hint(new PeerHint.DuplicateName(peer.name, claimant.source));
      }
    }
  }

  void tick(long now) {
    for (Claimant claimant : claimants.values()) {
      Peer peer = wire.peers().get(claimant.process.name());
      if (peer != null && claimant.duplicate && now - claimant.seenNanos < NOTIFY_NANOS) {
        notice(peer, claimant);
      }
    }
  }

  private void notice(Peer peer, Claimant duplicate) {
    reports.put(peer.name, new Report(peer.name, duplicate.seenNanos));
    Salt none = Salt.NONE;
    Hello notice = new Hello(cluster, self, false, none, none, duplicate.session, none);
    wire.sender().send(PacketFormat.DUPLICATE, notice.encode(), peer);
  }

  /**
   * The peer reports a duplicate of this node.
   *
   * @param proven whether the notice came in a proven session; otherwise it may be a replay, unless
   *     it names a session of this process
   */
  void noticed(Peer peer, Hello notice, boolean proven, long now) {
    boolean refused = wire.sender().isOurs(notice.echoOf());
    if (!refused && !proven) {
      return;
    }
    Report before = reports.put(peer.name, new Report(self.name(), now));
    if (refused) {
      events.hint(new PeerHint.RefusedAsDuplicate(peer.name));
    }
    if (before == null || now - before.nanos > REPORT_NANOS) {
      LOG.error(
          "node {} receives packets from two daemons named {} and rejects the packets from {}; a"
              + " clone of a node must not run on the cluster's networks",
          peer.name,
          self.name(),
          refused ? "this one" : "the other one");
    }
  }

  /** See {@link Links#duplicates}. Any thread may call this. */
  SortedMap<NodeName, NodeName> recent(long now) {
    SortedMap<NodeName, NodeName> recent = new TreeMap<>();
    reports.forEach((peer, report) -> {
      if (now - report.nanos < REPORT_NANOS) {
        recent.put(peer, report.node);
      }
    });
    return recent;
  }
}
