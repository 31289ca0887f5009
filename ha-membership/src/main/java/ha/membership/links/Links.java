package ha.membership.links;

import ha.model.NodeName;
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
import org.jgroups.Address;
import org.jgroups.Message;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The daemon's connection to the others. Any thread may call any method; none blocks on the network
 * but {@link #open}, {@link #speaks} and {@link #close}.
 */
public final class Links implements AutoCloseable {
  /** Most bytes of one message. */
  public static final int LONGEST_MESSAGE = 16 << 20;

  /** Most bytes of one beat; more than about 1400 travel in fragments. */
  public static final int LONGEST_BEAT = 16 << 10;

  /** How long {@link #duplicates} lists a duplicate after its last packet. */
  public static final Duration DUPLICATE_REPORTED_FOR = Duration.ofMinutes(5);

  private static final Duration LOOK_AGAIN = Duration.ofMillis(250);

  private static final Logger LOG = LoggerFactory.getLogger(Links.class);

  private final LinksConfig config;
  private final LinksListener listener;
  private final PeerIdentity self;
  private final Wire wire;
  private final Stack stack;
  private final Map<NodeName, PeerStream> streams = new ConcurrentHashMap<>();
  private final AtomicInteger epochs = new AtomicInteger();

  private Links(LinksConfig config, ThreadFactory threads, LinksListener listener)
      throws LinksException {
    this.config = config;
    this.listener = listener;
    this.self = PeerIdentity.draw(config.self(), config.incarnation());
    this.wire = Wire.open(config, self, threads, new FromWire());
    try {
      this.stack = new Stack(config, wire, self, threads, this::received);
    } catch (LinksException e) {
      wire.close();
      throw e;
    }
  }

  /**
   * Binds the links and begins to look for the peers; returns when messages can be sent.
   *
   * @param threads makes the few threads that speak and listen; other nodes wait for them
   * @throws LinksException if no link can be bound, or another process holds one
   */
  public static Links open(LinksConfig config, ThreadFactory threads, LinksListener listener)
      throws LinksException {
    SerialGuard.install();
    Links links = new Links(config, threads, listener);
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
   * Sends a beat over every link: one datagram each, unreliable, at once.
   *
   * @param to which of the configured peers
   * @param beat asked only if it is for anybody
   * @throws IllegalArgumentException if it is longer than {@link #LONGEST_BEAT}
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
    if (payload.length > LONGEST_BEAT) {
      throw new IllegalArgumentException(
          "beat has " + payload.length + " bytes; at most " + LONGEST_BEAT + " are allowed");
    }
    wire.sender().send(Datagram.BEAT, payload, 0, payload.length, addressees);
  }

  /**
   * Sends a message. While both processes live and hear each other it arrives once, after all
   * messages accepted before it. It is lost with either process, and when the peer is silent for
   * longer than {@link LinksTuning#forget}. The caller leaves the array alone from now on.
   *
   * @return whether it was accepted; if not, nothing was heard of that node yet, or too much waits
   *     for it already
   * @throws IllegalArgumentException if it is longer than {@link #LONGEST_MESSAGE}
   */
  public boolean send(NodeName to, byte[] payload) {
    PeerStream stream = streamFor(to, payload);
    return stream != null && stream.outbox.offer(payload, System.nanoTime());
  }

  /**
   * As {@link #send}, for what somebody waits for and what has no place in the order of the other
   * messages: every other turn is its own, however many of them wait.
   */
  public boolean sendBetween(NodeName to, byte[] payload) {
    PeerStream stream = streamFor(to, payload);
    return stream != null && stream.outbox.offerBetween(payload, System.nanoTime());
  }

  private @Nullable PeerStream streamFor(NodeName to, byte[] payload) {
    if (payload.length > LONGEST_MESSAGE) {
      throw new IllegalArgumentException(
          "message has " + payload.length + " bytes; at most " + LONGEST_MESSAGE + " are allowed");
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

  /** Changes the keys: seals with the first of the new ring from now on, opens with all of it. */
  public void rekey(KeyRing keys) {
    wire.rekey(keys);
  }

  /** From now on these peers are heard with these keys only. */
  public void know(Map<NodeName, NodeKey> keys) {
    Map<NodeName, NodeKey> copy = Map.copyOf(keys);
    wire.execute(() -> wire.reception().peerKeys.know(copy));
  }

  /** The keys with which peers have proved their names; of older daemons there is none. */
  public SortedMap<NodeName, NodeKey> provenKeys() {
    SortedMap<NodeName, NodeKey> keys = new TreeMap<>();
    wire.peers().forEach((name, peer) -> peer.provenKey().ifPresent(key -> keys.put(name, key)));
    return keys;
  }

  /** Where a node's own key stands in the way at present, by peer. */
  public SortedMap<NodeName, KeyMismatch> keyTroubles() {
    return wire.reception().peerKeys.troubles(System.nanoTime());
  }

  /**
   * Returns the nodes of which two processes were recently heard. The key is the peer that is
   * duplicated, or the peer that reported a duplicate of this node.
   */
  public SortedMap<NodeName, NodeName> duplicates() {
    return wire.reception().duplicates.recent(System.nanoTime());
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

  /** How every link to every configured peer does, by name and link. */
  public List<LinkStatus> status() {
    long now = System.nanoTime();
    return wire.peers().values().stream()
        .flatMap(peer -> peer.paths.stream())
        .map(path -> path.status(now))
        .toList();
  }

  /** How many of the datagrams that came in since the start were judged so. */
  long count(PacketReceiver.Verdict verdict) {
    return wire.reception().count(verdict);
  }

  /** Waits until a peer is heard anew; false as soon as all its links are down. */
  public boolean speaks(NodeName peer) {
    long beganNanos = System.nanoTime();
    while (true) {
      Duration waited = Duration.ofNanos(System.nanoTime() - beganNanos);
      List<LinkStatus> up = status().stream().filter(l -> l.peer().equals(peer) && l.up()).toList();
      if (up.isEmpty() || Thread.currentThread().isInterrupted()) {
        return false;
      }
      // What was on its way when the wait began proves nothing.
      Duration lately = waited.minus(LOOK_AGAIN);
      if (up.stream().anyMatch(l -> l.silence().orElse(waited).compareTo(lately) < 0)) {
        return true;
      }
      LockSupport.parkNanos(LOOK_AGAIN.toNanos());
    }
  }

  /** Bytes of messages that wait for a peer. */
  public long backlog(NodeName peer) {
    PeerStream stream = streams.get(peer);
    return stream == null ? 0 : stream.outbox.backlog();
  }

  /** Takes at most a few seconds. */
  @Override
  public void close() {
    stack.close();
    wire.close();
  }

  /** Messages that JGroups itself keeps for a peer. */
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
