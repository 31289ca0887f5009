package ha.setup.preflight;

import ha.membership.links.LinksTuning;
import ha.setup.preflight.LinkProbe.OverLink;
import java.io.IOException;
import java.net.BindException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/** One end of a link test. Not thread-safe. */
final class LinkProbeSocket {
  /** A size that fits every path. It distinguishes a firewall from an MTU problem. */
  private static final int SHORT = 300;

  private static final int WHOLE = LinksTuning.DEFAULT.longestDatagram();

  private static final int UDP = 8;
  private static final int IP4 = 20;
  private static final int IP6 = 40;

  private final String own;
  private final byte[] token;
  private final @Nullable DatagramChannel listening;
  private @Nullable DatagramChannel sending;
  private final ByteBuffer buffer = ByteBuffer.allocate(WHOLE + 1);
  private String trouble;
  private String peer = "";
  private int longest;

  /** The largest packet size that the peer reports as received. */
  private int arrived;

  private LinkProbeSocket(
      String own, byte[] token, @Nullable DatagramChannel listening, String trouble) {
    this.own = own;
    this.token = token;
    this.listening = listening;
    this.trouble = trouble;
  }

  static LinkProbeSocket listen(String own, int port, String token) {
    byte[] bytes = token.getBytes(StandardCharsets.UTF_8);
    DatagramChannel channel = null;
    try {
      channel = DatagramChannel.open();
      channel.configureBlocking(false);
      channel.bind(new InetSocketAddress(InetAddress.ofLiteral(own), port));
      return new LinkProbeSocket(own, bytes, channel, "");
    } catch (BindException e) {
      close(channel);
      boolean taken = String.valueOf(e.getMessage()).contains("in use");
      return new LinkProbeSocket(
          own, bytes, null, taken ? PORT_TAKEN : String.valueOf(e.getMessage()));
    } catch (IOException e) {
      close(channel);
      return new LinkProbeSocket(own, bytes, null, String.valueOf(e.getMessage()));
    }
  }

  /** The error if the daemon is already running. */
  static final String PORT_TAKEN = "the port is in use";

  void begin(Selector selector, String to, int port) throws IOException {
    peer = to;
    if (listening != null) {
      listening.register(selector, SelectionKey.OP_READ);
    }
    try {
      DatagramChannel channel = DatagramChannel.open();
      sending = channel;
      channel.configureBlocking(false);
      if (channel.supportedOptions().contains(ExtendedSocketOptions.IP_DONTFRAGMENT)) {
        channel.setOption(ExtendedSocketOptions.IP_DONTFRAGMENT, true);
      }
      channel.bind(new InetSocketAddress(InetAddress.ofLiteral(own), 0));
      channel.connect(new InetSocketAddress(InetAddress.ofLiteral(to), port));
    } catch (IOException e) {
      trouble = trouble.isEmpty() ? String.valueOf(e.getMessage()) : trouble;
    }
  }

  /** Sends a small and a large packet. Each has the largest size received so far. */
  void send() {
    send(SHORT);
    send(WHOLE);
  }

  private void send(int length) {
    DatagramChannel channel = sending;
    try {
      if (channel != null && channel.isConnected()) {
        byte[] datagram = new byte[length];
        ByteBuffer.wrap(datagram).putInt(token.length).put(token).putInt(longest);
        channel.write(ByteBuffer.wrap(datagram));
      }
    } catch (IOException e) {
      return; // The peer's result shows whether packets arrive.
    }
  }

  void receive() {
    try {
      while (listening != null && listening.receive(buffer.clear()) != null) {
        buffer.flip();
        int length = buffer.remaining();
        if (length >= SHORT && buffer.getInt() == token.length) {
          byte[] theirs = new byte[token.length];
          buffer.get(theirs);
          if (Arrays.equals(theirs, token)) {
            longest = Math.max(longest, length);
            arrived = Math.max(arrived, buffer.getInt());
          }
        }
      }
    } catch (IOException e) {
      failed(e);
    }
  }

  /** True if full-size packets have arrived in both directions. */
  boolean isKnown() {
    return longest == WHOLE && arrived == WHOLE;
  }

  void failed(IOException e) {
    trouble = String.valueOf(e.getMessage());
  }

  String peer() {
    return peer;
  }

  OverLink heard(boolean neighbour) {
    int headers = UDP + (InetAddress.ofLiteral(own) instanceof Inet6Address ? IP6 : IP4);
    return new OverLink(
        own, peer, longest == 0 ? 0 : longest + headers, WHOLE + headers, neighbour, trouble);
  }

  void close() {
    close(listening);
    close(sending);
  }

  private static void close(@Nullable DatagramChannel channel) {
    try {
      if (channel != null) {
        channel.close();
      }
    } catch (IOException e) {
      return; // No data can be lost.
    }
  }
}
