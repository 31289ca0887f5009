package ha.membership.links;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The socket on which this node receives the packets of one link. */
final class LocalLink {
  private static final Logger LOG = LoggerFactory.getLogger(LocalLink.class);
  private static final int RECEIVE_BUFFER = 2 << 20;

  final int index;
  final InetSocketAddress address;
  private @Nullable DatagramChannel channel;

  LocalLink(int index, InetSocketAddress address) {
    this.index = index;
    this.address = address;
  }

  @Nullable DatagramChannel channel() {
    return channel;
  }

  /**
   * Opens the socket unless it is open.
   *
   * @return whether it is open now; if not, this host lacks the address at the moment
   * @throws LinksException if another process uses the port
   */
  boolean ensureOpen(Selector selector, Object attachment) throws LinksException {
    if (channel != null) {
      return true;
    }
    DatagramChannel opened = null;
    try {
      opened = DatagramChannel.open();
      opened.configureBlocking(false);
      opened.setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BUFFER);
      opened.bind(address);
      opened.register(selector, SelectionKey.OP_READ, attachment);
      channel = opened;
      LOG.info("link {}: listening on {}", index, LinksConfig.text(address));
      return true;
    } catch (IOException e) {
      PeerLink.close(opened);
      if (isOfThisMachine(address)) {
        throw new LinksException(
            "link "
                + index
                + ": cannot listen on "
                + LinksConfig.text(address)
                + ": "
                + e.getMessage()
                + "; check whether the daemon is already running, or whether another program uses"
                + " this UDP port",
            e);
      }
      return false;
    }
  }

  /** Reads one packet and returns its source; null if no packet is available. */
  @Nullable SocketAddress receive(ByteBuffer into) throws IOException {
    return channel == null ? null : channel.receive(into.clear());
  }

  /** Whether this host currently has the address. */
  static boolean isOfThisMachine(InetSocketAddress address) {
    try (DatagramChannel any = DatagramChannel.open()) {
      any.bind(new InetSocketAddress(address.getAddress(), 0));
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** The MTU of the interface that has the address; empty if there is none. */
  static OptionalInt interfaceMtu(InetSocketAddress address) {
    try {
      NetworkInterface port = NetworkInterface.getByInetAddress(address.getAddress());
      return port == null ? OptionalInt.empty() : OptionalInt.of(port.getMTU());
    } catch (IOException e) {
      return OptionalInt.empty();
    }
  }

  void close() {
    PeerLink.close(channel);
    channel = null;
  }
}
