package ha.membership.links;

import ha.model.NodeName;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The daemon's connections to its peers. Thread-safe. Only {@link #open}, {@link #awaitPacket} and
 * {@link #close} can block on the network.
 */
public final class Links implements AutoCloseable {
  /** The maximum message size in bytes. */
  public static final int MAX_MESSAGE = 16 << 20;

  /** The maximum heartbeat size in bytes. Heartbeats above about 1400 bytes are fragmented. */
  public static final int MAX_BEAT = 16 << 10;

  /** How long {@link #duplicates} lists a duplicate after its last packet. */
  public static final Duration DUPLICATE_REPORTED_FOR = Duration.ofMinutes(5);

  private static final Duration LOOK_AGAIN = Duration.ofMillis(250);

  private static final Logger LOG = LoggerFactory.getLogger(Links.class);

  private final LinksConfig config;
  private final LinksListener listener;
  private final PeerIdentity self;
  private final Wire wire;
  private final JGroupsChannel stack;
  private final Map<NodeName, PeerStream> streams = new ConcurrentHashMap<>();
  private final AtomicInteger epochs = new AtomicInteger();

  private Links(LinksConfig config, ThreadFactory threads, LinksListener listener)
      throws LinksException {
    this.config = config;
    this.listener = listener;
    this.self = PeerIdentity.draw(config.self(), config.incarnation());
    this.wire = Wire.open(config, self, threads, new FromWire());
    try {
      this.stack = new JGroupsChannel(config, wire, self, threads, this::received);
    } catch (LinksException e) {
      wire.close();
      throw e;
    }
  }

  /**
   * Binds the links and starts to connect to the peers.
   *
   * @param threads creates the I/O threads, which are time-critical because peers wait for them
   * @throws LinksException if no link can be bound, or another process uses one of the ports
   */
  public static Links open(LinksConfig config, ThreadFactory threads, LinksListener listener)
      throws LinksException {
    SerialGuard.install();
    Links links = new Links(config, threads, listener);
    links.readInterfaces();
    links.wire.start();
    try {
      links.stack.start();
    } catch (LinksException e) {
      links.close();
      throw e;
    }
    return links;
  }

  /**
   * Sends a heartbeat immediately over every link, without retransmission.
   *
   * @param to selects the recipients among the configured peers
   * @param beat called only if there is a recipient
   * @throws IllegalArgumentException if the heartbeat exceeds {@link #MAX_BEAT}
   */
  public void beat(Predicate<NodeName> to, Supplier<byte[]> beat) {
    List<Peer> addressees = new ArrayList<>();
    for (Peer peer : wire.peers().values()) {
      if (to.test(peer.name)) {
        addressees.add(peer);
      }
    }
    if (addressees.isEmpty()) {
      return;
    }
    byte[] payload = beat.get();
    if (payload.length > MAX_BEAT) {
      throw new IllegalArgumentException(
          "beat has " + payload.length + " bytes; at most " + MAX_BEAT + " are allowed");
    }
    wire.sender().send(PacketFormat.BEAT, payload, 0, payload.length, addressees);
  }

  /**
   * Sends a message. It is delivered once and in order while both processes are connected. It is
   * lost if either process exits, or the peer is unreachable for longer than {@link
   * LinksTuning#forget}. The caller must not modify the array afterward.
   *
   * @return false if the peer has not connected yet, or its queue is full
   * @throws IllegalArgumentException if the message exceeds {@link #MAX_MESSAGE}
   */
  public boolean send(NodeName to, byte[] payload) {
    PeerStream stream = streamFor(to, payload);
    return stream != null && stream.outbox.offer(payload, System.nanoTime());
  }

  /**
   * Like {@link #send}, for urgent messages that may overtake ordinary ones. The two queues take
   * turns, regardless of their lengths.
   */
  public boolean sendUrgent(NodeName to, byte[] payload) {
    PeerStream stream = streamFor(to, payload);
    return stream != null && stream.outbox.offerBetween(payload, System.nanoTime());
  }

  private @Nullable PeerStream streamFor(NodeName to, byte[] payload) {
    if (payload.length > MAX_MESSAGE) {
      throw new IllegalArgumentException(
          "message has " + payload.length + " bytes; at most " + MAX_MESSAGE + " are allowed");
    }
    return streams.get(to);
  }

  /**
   * Replaces the peers. Connections to those whose links stay the same are not touched.
   *
   * @throws IllegalArgumentException if a peer has no usable links or is this node itself
   */
  public void reconfigure(Map<NodeName, List<InetSocketAddress>> peers) {
    var checked = LinksConfig.checked(config.self(), peers);
    wire.execute(() -> {
      wire.setPeers(checked);
      streams.keySet().stream().filter(n -> !checked.containsKey(n)).forEach(this::end);
    });
  }

  /** Replaces the cluster keys. The first key encrypts, and all keys decrypt. */
  public void rekey(KeyRing keys) {
    wire.rekey(keys);
  }

  /** Pins the node keys. These peers are accepted only with the given keys. */
  public void pinKeys(Map<NodeName, NodeKey> keys) {
    Map<NodeName, NodeKey> copy = Map.copyOf(keys);
    wire.execute(() -> wire.receiver().peerKeys.know(copy));
  }

  /** The node keys with which peers have authenticated. */
  public SortedMap<NodeName, NodeKey> provenKeys() {
    SortedMap<NodeName, NodeKey> keys = new TreeMap<>();
    wire.peers().forEach((name, peer) -> peer.provenKey().ifPresent(key -> keys.put(name, key)));
    return keys;
  }

  /** The current node key mismatches, by peer. */
  public SortedMap<NodeName, KeyMismatch> keyMismatches() {
    return wire.receiver().peerKeys.troubles(System.nanoTime());
  }

  /**
   * Returns the nodes for which two processes recently sent packets. The key is the peer that is
   * duplicated, or the peer that reported a duplicate of this node.
   */
  public SortedMap<NodeName, NodeName> duplicates() {
    return wire.receiver().duplicates.recent(System.nanoTime());
  }

  /**
   * Returns the shortest silence of a peer on this link that exceeds {@code threshold}, or zero if
   * there is none. The threshold is scaled in large clusters, where peers send less often.
   */
  public Duration silence(int link, Duration threshold) {
    long now = System.nanoTime();
    long thresholdNanos = threshold.toNanos() * wire.turns();
    long shortest = 0;
    for (Peer peer : wire.peers().values()) {
      PeerLink path = peer.path(link);
      long silent = path == null ? 0 : path.silenceNanos(now);
      if (silent > thresholdNanos && (shortest == 0 || silent < shortest)) {
        shortest = silent;
      }
    }
    return Duration.ofNanos(shortest);
  }

  /** The status of all links to all peers, sorted by peer name and link index. */
  public List<LinkStatus> status() {
    long now = System.nanoTime();
    return paths().map(path -> path.status(now)).toList();
  }

  /**
   * Reads the MTU of each link's interface, which sets the size of its probes. The kernel can block
   * this query, so the caller must not be a time-critical thread.
   */
  public void readInterfaces() {
    for (InetSocketAddress own : config.ownLinks()) {
      LocalLink.interfaceMtu(own).ifPresent(mtu -> setInterfaceMtu(own, mtu));
    }
  }

  void setInterfaceMtu(InetSocketAddress own, int mtu) {
    paths().filter(path -> path.local.equals(own)).forEach(path -> path.setInterfaceMtu(mtu));
  }

  /**
   * Whether the link to this address of a peer is up, but loses packets that both interfaces
   * accept.
   */
  public boolean dropsLargePackets(InetAddress peer) {
    return paths()
        .anyMatch(path -> peer.equals(path.remote.getAddress()) && path.dropsLargePackets());
  }

  private Stream<PeerLink> paths() {
    return wire.peers().values().stream().flatMap(peer -> peer.paths.stream());
  }

  /** The number of packets received with this verdict since startup. */
  long count(PacketReceiver.Verdict verdict) {
    return wire.receiver().count(verdict);
  }

  /** Waits for a new packet from the peer. Returns false as soon as all its links are down. */
  public boolean awaitPacket(NodeName peer) {
    long beganNanos = System.nanoTime();
    while (true) {
      Duration waited = Duration.ofNanos(System.nanoTime() - beganNanos);
      List<LinkStatus> up = status().stream().filter(l -> l.peer().equals(peer) && l.up()).toList();
      if (up.isEmpty() || Thread.currentThread().isInterrupted()) {
        return false;
      }
      // Ignore packets that were already in flight when the wait started.
      Duration lately = waited.minus(LOOK_AGAIN);
      if (up.stream().anyMatch(l -> l.silence().orElse(waited).compareTo(lately) < 0)) {
        return true;
      }
      LockSupport.parkNanos(LOOK_AGAIN.toNanos());
    }
  }

  /** The number of bytes queued for a peer. */
  public long backlog(NodeName peer) {
    PeerStream stream = streams.get(peer);
    return stream == null ? 0 : stream.outbox.backlog();
  }

  /** Waits until the peers have acknowledged all messages, but no longer than the limit. */
  public void flush(Duration limit) {
    long began = System.nanoTime();
    while (!streams.values().stream().allMatch(stream -> stream.outbox.isEmpty())
        && System.nanoTime() - began < limit.toNanos()) {
      LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
    }
  }

  /** Discards unsent messages. Takes at most a few seconds. */
  @Override
  public void close() {
    stack.close();
    wire.close();
  }

  /** The number of unacknowledged messages that JGroups keeps for a peer. */
  int unacknowledged(NodeName peer) {
    PeerStream stream = streams.get(peer);
    return stream == null ? 0 : stack.unacknowledged(stream.process.address());
  }

  private void end(NodeName name) {
    PeerStream stream = streams.remove(name);
    if (stream != null) {
      stack.forget(stream.process.address());
    }
  }

  private void received(Message message) {
    for (PeerStream stream : streams.values()) {
      if (stream.process.address().equals(message.getSrc())) {
        StreamFrame.decode(message.getArray(), message.getOffset(), message.getLength())
            .ifPresent(stream::received);
        return;
      }
    }
  }

  private void safely(Runnable callback) {
    try {
      callback.run();
    } catch (RuntimeException e) {
      LOG.error("the listener of the links failed", e);
    }
  }

  private final class FromWire implements WireEvents {
    @Override
    public void beat(PeerIdentity from, byte[] payload) {
      safely(() -> listener.beat(from.name(), from.incarnation(), payload));
    }

    @Override
    public void stack(Peer from, byte[] data, int offset, int length) {
      stack.incoming(from, data, offset, length);
    }

    @Override
    public void proven(PeerIdentity process) {
      PeerStream known = streams.get(process.name());
      if (known != null && known.process.equals(process)) {
        return;
      }
      end(process.name());
      LOG.info("node {}: incarnation {} is connected", process.name(), process.incarnation());
      PeerStream stream =
          new PeerStream(
              process,
              frame -> stack.send(process.address(), frame),
              message ->
                  safely(() -> listener.message(process.name(), process.incarnation(), message)),
              epochs::incrementAndGet,
              config.tuning());
      streams.put(process.name(), stream);
    }

    @Override
    public void hint(PeerHint hint) {
      safely(() -> listener.hint(hint));
    }

    @Override
    public void tick(long nowNanos) {
      for (PeerStream stream : streams.values()) {
        Peer peer = wire.peers().get(stream.process.name());
        Address address = stream.process.address();
        boolean delivering = stack.unacknowledged(address) > 0;
        if (peer != null && stream.tick(nowNanos, peer.heardNanos(), delivering)) {
          stack.forget(address);
        }
      }
    }
  }
}
