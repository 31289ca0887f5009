package ha.membership.links;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.PhysicalAddress;
import org.jgroups.protocols.TP;
import org.jgroups.protocols.TransferQueueBundler;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.DefaultThreadFactory;
import org.jgroups.util.MaxOneThreadPerSender;
import org.jgroups.util.MessageBatch;
import org.jspecify.annotations.Nullable;

/**
 * The JGroups transport on top of {@link Wire}. Destinations are resolved from authenticated
 * sessions, never from the JGroups caches, so an unauthenticated process receives nothing.
 */
final class HaTransport extends TP {
  /** The capacity of the send queue. The unicast layer retransmits messages that overflow it. */
  private static final int BUNDLER_QUEUE = 4096;

  private final Wire wire;
  private volatile boolean running;

  /** The sender of the packet being processed. Owned by the wire's thread. */
  private @Nullable Address speaker;

  HaTransport(Wire wire, InetSocketAddress own, int bundleBytes, ThreadFactory threads) {
    this.wire = wire;
    TransferQueueBundler queue = new TransferQueueBundler();
    queue.setMaxSize(bundleBytes);
    queue.setCapacity(BUNDLER_QUEUE);
    bundler = queue;
    // This clock is needed only for connection expiry, which is disabled.
    setTimeServiceInterval(Duration.ofHours(1).toMillis());
    // In JDK 25 each timed wait of a virtual thread wakes three others.
    useVirtualThreads(false);
    setThreadFactory(new DaemonThreadFactory(threads));
    setLogDiscardMessages(false);
    setBindAddr(own.getAddress());
    setBindPort(own.getPort());
    setPortRange(0);
  }

  @Override
  public void init() throws Exception {
    super.init();
    msg_processing_policy = new SourceCheckingPolicy();
    msg_processing_policy.init(this);
  }

  /** Uses one delivery thread, because a pool of high-priority threads could delay heartbeats. */
  @Override
  public void start() throws Exception {
    thread_pool.setThreadPool(Executors.newSingleThreadExecutor(thread_factory));
    super.start();
  }

  /** Creates daemon threads, so that they cannot delay the exit of the process. */
  private static final class DaemonThreadFactory extends DefaultThreadFactory {
    private final ThreadFactory threads;

    DaemonThreadFactory(ThreadFactory threads) {
      super("jgroups", true);
      this.threads = threads;
    }

    @Override
    protected Thread newThread(Runnable work, String name, String address, String cluster) {
      Thread thread = threads.newThread(work);
      thread.setName(name);
      thread.setDaemon(true);
      return thread;
    }
  }

  @Override
  public boolean supportsMulticasting() {
    return false;
  }

  @Override
  protected PhysicalAddress getPhysicalAddress() {
    return new IpAddress(bind_addr, bind_port);
  }

  @Override
  protected void handleConnect() {
    running = true;
  }

  @Override
  public void stop() {
    running = false;
    super.stop();
  }

  /** Passes a packet from an authenticated session to JGroups. Runs on the wire's thread. */
  void incoming(Peer from, byte[] data, int offset, int length) {
    PeerIdentity process = from.identity();
    if (running && process != null) {
      speaker = process.address();
      receive(new IpAddress(from.links.getFirst()), data, offset, length);
    }
  }

  /** Drops messages whose source is not the authenticated sender. JGroups does not check this. */
  private final class SourceCheckingPolicy extends MaxOneThreadPerSender {
    @Override
    public boolean process(Message message, boolean outOfBand) {
      return isSpeaker(message.getSrc()) && super.process(message, outOfBand);
    }

    @Override
    public boolean process(MessageBatch batch, boolean outOfBand) {
      return isSpeaker(batch.sender())
          && !batch.anyMatch(message -> !isSpeaker(message.getSrc()))
          && super.process(batch, outOfBand);
    }

    private boolean isSpeaker(@Nullable Address named) {
      return named != null && named.equals(speaker);
    }
  }

  @Override
  protected void sendTo(Address destination, byte[] data, int offset, int length) {
    for (Peer peer : wire.peers().values()) {
      PeerIdentity process = peer.identity();
      if (process != null && process.address().equals(destination)) {
        wire.sender().send(PacketFormat.STACK, data, offset, length, List.of(peer));
        return;
      }
    }
  }

  @Override
  public void sendUnicast(PhysicalAddress destination, byte[] data, int offset, int length) {
    throw new IllegalStateException("only discovery sends to an address, and there is none");
  }
}
