package ha.membership.links;

import ha.model.NodeName;
import ha.model.definition.ClusterSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends and receives single packets over all links. One thread reads all sockets, validates the
 * packets, maintains the peers and sessions, and monitors the links. Any thread may send.
 */
final class Wire implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Wire.class);
  private static final long TICK_NANOS = Duration.ofMillis(200).toNanos();
  private static final int TICKS_PER_SECOND = 5;

  /** A tick may be delayed this long, so that it can share a wakeup with an incoming packet. */
  private static final long TICK_SLACK_NANOS = TICK_NANOS / 2;

  /** In a large cluster, each tick services the links of this many peers, in rotation. */
  private static final int PEERS_PER_TICK = 2;

  private static final int DATAGRAMS_PER_TURN = 64;

  private final LinksConfig config;
  private final PeerIdentity self;
  private final WireEvents events;
  private final Selector selector;
  private final Sender sender;
  private final PacketReceiver reception;
  private final List<LocalLink> ownLinks = new ArrayList<>();
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final SecureRandom random = new SecureRandom();
  private final ByteBuffer incoming = ByteBuffer.allocateDirect(PacketFormat.MAX_LENGTH + 1);
  private final byte[] datagram = new byte[PacketFormat.MAX_LENGTH + 1];
  private final Thread thread;
  private volatile SortedMap<NodeName, Peer> peers = Collections.emptySortedMap();
  private volatile boolean closed;
  private long ticks;
  private long nextTick;

  private Wire(LinksConfig config, PeerIdentity self, ThreadFactory threads, WireEvents events)
      throws LinksException {
    this.config = config;
    this.self = self;
    this.events = events;
    try {
      selector = Selector.open();
    } catch (IOException e) {
      throw new LinksException("cannot open a selector: " + e.getMessage(), e);
    }
    sender = new Sender(config, selector::wakeup);
    reception = new PacketReceiver(this, events, config, self);
    thread = threads.newThread(this::run);
  }

  /** Binds the links; nothing is read before {@link #start}. */
  static Wire open(LinksConfig config, PeerIdentity self, ThreadFactory threads, WireEvents events)
      throws LinksException {
    Wire wire = new Wire(config, self, threads, events);
    try {
      wire.bind();
    } catch (LinksException e) {
      wire.release();
      throw e;
    }
    wire.setPeers(config.peers());
    return wire;
  }

  private void bind() throws LinksException {
    List<String> missing = new ArrayList<>();
    for (InetSocketAddress address : config.ownLinks()) {
      LocalLink link = new LocalLink(ownLinks.size(), address);
      ownLinks.add(link);
      if (!link.ensureOpen(selector, reader(link))) {
        missing.add(LinksConfig.text(address));
      }
    }
    if (missing.size() == ownLinks.size()) {
      throw new LinksException(
          "this server has none of the addresses of node "
              + config.self()
              + ": "
              + String.join(", ", missing)
              + peerWithLocalAddress()
                  .map(node ->
                      "; this server has the addresses of node %1$s. If had.yaml was copied from another node, set 'node: %1$s' in that file"
                          .formatted(node))
                  .orElse(
                      "; set up the network; or, if the addresses have changed, run this command on"
                          + " every node: had --set-links NODE=ADDRESS[,ADDRESS...] ..."));
    }
    for (String address : missing) {
      LOG.warn(
          "this server currently does not have the address {}; continuing without that link",
          address);
    }
  }

  /** The peer that is configured with an address of this host, if any. */
  private Optional<NodeName> peerWithLocalAddress() {
    return config.peers().entrySet().stream()
        .filter(peer -> peer.getValue().stream().anyMatch(LocalLink::isOfThisMachine))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  void start() {
    thread.start();
  }

  Sender sender() {
    return sender;
  }

  PacketReceiver receiver() {
    return reception;
  }

  SortedMap<NodeName, Peer> peers() {
    return peers;
  }

  /** Runs something on the wire's thread. */
  void execute(Runnable task) {
    tasks.add(task);
    selector.wakeup();
  }

  void rekey(KeyRing keys) {
    execute(() -> {
      reception.keys(keys);
      sender.renew(keys.sealing());
      greet(System.nanoTime());
    });
  }

  /** Sends a key announcement and a hello. Runs on the wire's thread. */
  void hello(Peer peer, long now) {
    sender.send(PacketFormat.KEY_ANNOUNCEMENT, keyAnnouncementTo(peer), peer);
    sender.send(PacketFormat.HELLO, helloTo(peer, now), peer);
  }

  /** If the link works only inbound, also sends the handshake to the peer's source address. */
  void helloBack(Peer peer, int link, long now) {
    PeerLink path = peer.path(link);
    if (path != null && path.state.way(now) == LinkStatus.Direction.ONLY_THEIRS) {
      answer(peer, path, PacketFormat.KEY_ANNOUNCEMENT, keyAnnouncementTo(peer));
      answer(peer, path, PacketFormat.HELLO, helloTo(peer, now));
    }
  }

  private byte[] keyAnnouncementTo(Peer peer) {
    return reception.peerKeys.cardFor(peer, config.cluster(), self).encode();
  }

  private byte[] helloTo(Peer peer, long now) {
    return peer.hello(config.cluster(), self, sender.salt(), now).encode();
  }

  /** Records a new authenticated packet on this link. Runs on the wire's thread. */
  void heard(Peer peer, int link, long now) {
    peer.heard(now);
    PeerLink path = peer.path(link);
    if (path != null && path.heard(now)) {
      events.hint(new PeerHint.LinkUp(peer.name, link));
    }
  }

  /** On the wire's thread. */
  void setPeers(Map<NodeName, List<InetSocketAddress>> wanted) {
    SortedMap<NodeName, Peer> old = peers;
    SortedMap<NodeName, Peer> now = new TreeMap<>();
    wanted.forEach((name, links) -> {
      Peer peer = old.get(name);
      boolean same = peer != null && peer.links.equals(links);
      now.put(
          name,
          same
              ? peer
              : new Peer(name, config.ownLinks(), links, config.tuning().longestDatagram()));
    });
    now.values().forEach(reception.peerKeys::recognise);
    peers = Collections.unmodifiableSortedMap(now);
    for (Peer peer : old.values()) {
      if (now.get(peer.name) != peer) {
        reception.forget(peer);
        peer.close();
      }
    }
    int turns = turns();
    peers.values().forEach(peer -> peer.paths.forEach(path -> path.state.lookedAfterEvery(turns)));
    openPaths();
    greet(System.nanoTime());
  }

  private void openPaths() {
    for (Peer peer : peers.values()) {
      for (PeerLink path : peer.paths) {
        path.ensureOpen(selector, answers(peer, path));
      }
    }
  }

  private void run() {
    nextTick = System.nanoTime();
    while (!closed) {
      try {
        turn();
      } catch (IOException | RuntimeException e) {
        LOG.error("unexpected error on the cluster links; continuing", e);
      } catch (Error e) {
        LOG.error("the cluster links have failed; other nodes can no longer reach this node", e);
        throw e;
      }
    }
    release();
  }

  private void turn() throws IOException {
    long now = System.nanoTime();
    if (now - nextTick >= 0) {
      tick(now);
      nextTick = now + TICK_NANOS - Math.min(now - nextTick, TICK_SLACK_NANOS);
    }
    long wait = Math.min(nextTick + TICK_SLACK_NANOS - now, watchProcesses(now));
    selector.select(key -> ((Runnable) key.attachment()).run(), Math.max(1, wait / 1_000_000 + 1));
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      task.run();
    }
  }

  private Runnable reader(LocalLink link) {
    return () -> {
      try {
        for (int i = 0; i < DATAGRAMS_PER_TURN; i++) {
          if (!(link.receive(incoming) instanceof InetSocketAddress from)) {
            return;
          }
          receive(link, from, false);
        }
      } catch (IOException e) {
        LOG.debug("link {}: {}", link.index, e.toString());
      }
    };
  }

  /** Processes a packet. {@code answer} is true if it arrived on a sending socket. */
  private void receive(LocalLink link, InetSocketAddress source, boolean answer) {
    int length = incoming.flip().remaining();
    incoming.get(datagram, 0, length);
    try {
      PacketReceiver.Origin origin = new PacketReceiver.Origin(link, source, answer);
      reception.take(origin, datagram, length, System.nanoTime());
    } catch (RuntimeException e) {
      LOG.error("dropped a packet that caused an error", e);
    }
  }

  private Runnable answers(Peer peer, PeerLink path) {
    return () -> {
      try {
        for (int i = 0; i < DATAGRAMS_PER_TURN && path.receive(incoming); i++) {
          receive(ownLinks.get(path.link), path.remote, true);
        }
      } catch (PortUnreachableException e) {
        peer.unreachable(path);
      }
    };
  }

  /**
   * Probes peers whose port appears closed, and reports those that are gone.
   *
   * @return nanoseconds until the next call is due
   */
  private long watchProcesses(long now) {
    long wait = TICK_NANOS;
    for (Peer peer : peers.values()) {
      PeerIdentity who = peer.identity();
      if (who != null && peer.goneProcess != null && !who.equals(peer.goneProcess)) {
        peer.goneProcess = null;
        events.hint(new PeerHint.ProcessStarted(peer.name));
      }
      if (peer.reportedGone && peer.gone.takeReply()) {
        events.hint(new PeerHint.PortStillClosed(peer.name));
      }
      if (who != null && !peer.reportedGone && peer.gone.gone(now) && !peer.isDeaf(now)) {
        peer.reportedGone = true;
        peer.goneProcess = who;
        LOG.info("node {}: its host reports that the daemon's port is closed", peer.name);
        events.hint(new PeerHint.ProcessGone(peer.name, who.incarnation()));
      }
      long until = peer.gone.untilProbe(now);
      if (until <= 0) {
        peer.gone.probed();
        if (peer.session() != null) {
          peer.paths.forEach(path -> ping(peer, path));
        }
        until = peer.gone.untilProbe(now);
      }
      wait = Math.min(wait, Math.max(0, until));
    }
    return wait;
  }

  /** The number of ticks needed to service every peer once. */
  int turns() {
    return peers.size() < ClusterSettings.FEW_NODES
        ? 1
        : Math.ceilDiv(peers.size(), PEERS_PER_TICK);
  }

  long linkTimeoutNanos() {
    return config.tuning().linkTimeout().toNanos() * turns();
  }

  void tick(long now) {
    if (ticks % TICKS_PER_SECOND == 0) {
      reopen();
    }
    int turns = turns();
    long place = ticks++;
    for (Peer peer : peers.values()) {
      // A handshake in progress does not wait for the peer's turn.
      boolean turn = place % turns == 0;
      if (peer.isSilent(now, linkTimeoutNanos()) ? turn : !peer.isAcquainted(sender.salt())) {
        hello(peer, now);
      }
      if (turn) {
        servicePeer(peer, now, place / turns % TICKS_PER_SECOND == 0);
      }
      place++;
    }
    reception.duplicates.tick(now);
    events.tick(now);
  }

  private void servicePeer(Peer peer, long now, boolean measure) {
    for (PeerLink path : peer.paths) {
      if (path.expired(now, linkTimeoutNanos())) {
        events.hint(new PeerHint.LinkDown(peer.name, path.link));
      }
    }
    if (peer.hasStoppedAcknowledging(now)) {
      // After a memory snapshot was restored, the peer drops our counters as replays.
      LOG.info("node {} acknowledges no packets; starting a new session", peer.name);
      sender.renew();
      greet(now);
    }
    if (peer.session() != null) {
      for (PeerLink path : peer.paths) {
        sendLinkReport(peer, path, now, measure);
        path.lookedAfter();
      }
    }
  }

  /**
   * Sends a link report and probes the MTU. If the link works only inbound, the report also goes to
   * the peer's source address, because firewalls pass replies.
   */
  private void sendLinkReport(Peer peer, PeerLink path, long now, boolean measure) {
    PathState state = path.state;
    // On a healthy link with heartbeat traffic, the report in the MTU probe is sufficient.
    boolean doubt = !path.hasSentMeanwhile() || !state.isBeyondDoubt(now);
    if (!doubt && !measure) {
      return;
    }
    LinkReport receipt = peer.receipt();
    if (doubt) {
      sender.send(PacketFormat.LINK_REPORT, receipt.encode(0), peer, path);
    }
    if (measure || state.isSearching()) {
      int length = state.probe(now) - PacketFormat.MIN_LENGTH;
      sender.send(PacketFormat.LINK_REPORT, receipt.encode(length), peer, path);
    }
    if (state.way(now) == LinkStatus.Direction.ONLY_THEIRS) {
      answer(peer, path, PacketFormat.LINK_REPORT, receipt.encode(0));
    }
    if (doubt && measure) {
      ping(peer, path);
    }
  }

  /** Sends to the source address of the peer's packets on this link. */
  private void answer(Peer peer, PeerLink path, byte type, byte[] body) {
    InetSocketAddress source = path.state.source();
    if (source != null) {
      sender.send(peer.pair(), type, body, ownLinks.get(path.link).channel(), source);
    }
  }

  private void reopen() {
    for (LocalLink link : ownLinks) {
      try {
        link.ensureOpen(selector, reader(link));
      } catch (LinksException e) {
        LOG.warn("{}", e.getMessage());
      }
    }
    openPaths();
  }

  /** Sends a hello to each peer whose handshake is incomplete. */
  private void greet(long now) {
    for (Peer peer : peers.values()) {
      if (!peer.isAcquainted(sender.salt())) {
        hello(peer, now);
      }
    }
  }

  private void ping(Peer peer, PeerLink path) {
    long id = random.nextLong();
    path.pinged(id);
    sender.send(PacketFormat.PING, ByteBuffer.allocate(Long.BYTES).putLong(id).array(), peer, path);
  }

  @Override
  public void close() {
    closed = true;
    if (thread.getState() == Thread.State.NEW) {
      release();
      return;
    }
    selector.wakeup();
    try {
      thread.join(Duration.ofSeconds(5));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void release() {
    ownLinks.forEach(LocalLink::close);
    peers.values().forEach(Peer::close);
    try {
      selector.close();
    } catch (IOException e) {
      LOG.debug("selector: {}", e.toString());
    }
  }
}
