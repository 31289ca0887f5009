package ha.membership.links;

import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.logging.CustomLogFactory;
import org.jgroups.logging.Log;
import org.jgroups.logging.LogFactory;
import org.jgroups.logging.Slf4jLogImpl;
import org.jgroups.protocols.FRAG4;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.stack.Protocol;
import org.jgroups.util.NameCache;

/**
 * The JGroups channel on top of {@link Wire}. It delivers unicast messages reliably and in order to
 * every authenticated process. It has no views, because the membership protocol determines the
 * members (ADR 4). Connections never expire automatically, and {@link Outbox} limits the data in
 * transit.
 */
final class JGroupsChannel implements AutoCloseable {
  /** The wire already separates clusters. A short name saves bytes in every message. */
  private static final String CHANNEL = "ha";

  /** An upper bound for the JGroups headers of a fragment. */
  private static final int FRAGMENT_OVERHEAD = 150;

  static {
    LogFactory.setCustomLogFactory(new Slf4j());
  }

  private final HaTransport transport;
  private final UNICAST3 unicast = new BackoffUnicast();
  private final FRAG4 fragmentation = new FRAG4();
  private final JChannel channel;

  /** {@code receiver} runs on JGroups threads. The message's array is reused after it returns. */
  JGroupsChannel(
      LinksConfig config,
      Wire wire,
      PeerIdentity self,
      ThreadFactory threads,
      Consumer<Message> receiver)
      throws LinksException {
    int bundle = config.tuning().bundleBytes();
    transport = new HaTransport(wire, config.ownLinks().getFirst(), bundle, threads);
    try {
      channel = new JChannel(protocols(bundle));
      channel.addAddressGenerator(self::address);
      channel.setName(self.name().value());
      channel.setDiscardOwnMessages(true);
      channel.setReceiver(new Incoming(receiver));
    } catch (Exception e) {
      throw new LinksException("cannot set up JGroups: " + e.getMessage(), e);
    }
  }

  private List<Protocol> protocols(int bundle) {
    unicast.setXmitInterval(100).setMaxRetransmitTime(0);
    unicast.setConnExpiryTimeout(0).setConnCloseTimeout(0);
    fragmentation.setFragSize(bundle - FRAGMENT_OVERHEAD);
    return List.of(transport, unicast, fragmentation);
  }

  void start() throws LinksException {
    try {
      channel.connect(CHANNEL);
    } catch (Exception e) {
      throw new LinksException("cannot start JGroups: " + e.getMessage(), e);
    }
  }

  /** Sends, reliably and in order; returns immediately. */
  void send(Address to, byte[] payload) {
    channel.down(new BytesMessage(to, payload));
  }

  void incoming(Peer from, byte[] data, int offset, int length) {
    transport.incoming(from, data, offset, length);
  }

  /** Discards all connection state for a process. */
  void forget(Address process) {
    unicast.removeSendConnection(process);
    unicast.removeReceiveConnection(process);
    fragmentation.clearFragmentsFor(process);
    NameCache.remove(process);
  }

  /** Messages that JGroups keeps for a process because they are not acknowledged. */
  int unacknowledged(Address process) {
    return unicast.getNumUnackedMessages(process);
  }

  @Override
  public void close() {
    channel.close();
  }

  private record Incoming(Consumer<Message> receiver) implements Receiver {
    @Override
    public void receive(Message message) {
      if (message.hasArray()) {
        receiver.accept(message);
      }
    }
  }

  /** JGroups logs through SLF4J, whatever else is on the class path. */
  private static final class Slf4j implements CustomLogFactory {
    @Override
    @SuppressWarnings("rawtypes") // JGroups' signature
    public Log getLog(Class type) {
      return new Slf4jLogImpl(type);
    }

    @Override
    public Log getLog(String category) {
      return new Slf4jLogImpl(category);
    }
  }
}
