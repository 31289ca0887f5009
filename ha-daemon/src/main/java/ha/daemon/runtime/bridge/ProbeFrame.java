package ha.daemon.runtime.bridge;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/**
 * A test packet between two MAC addresses. It is UDP over IPv4, because a host's firewall would not
 * see a private EtherType.
 *
 * @param source the sender's address. The payload repeats it, because a bond in the mode {@code
 *     balance-tlb} or {@code balance-alb} replaces the one in the Ethernet header.
 * @param acknowledges the sender has recently received a packet from the destination
 */
public record ProbeFrame(long destination, long source, boolean acknowledges) {
  /**
   * The EtherType, and the IP and UDP headers, from 169.254.0.1 to 169.254.0.2 and port 9
   * (discard). No host may select these addresses (RFC 3927). Both directions use the same headers,
   * so that a firewall never accepts a packet as part of an established connection.
   */
  private static final byte[] HEADERS =
      HexFormat.of()
          .parseHex("0800" + "4500003400004000011125baa9fe0001a9fe0002" + "0009000900200000");

  private static final byte[] LABEL = "had network test ".getBytes(StandardCharsets.US_ASCII);
  private static final int MAC_BYTES = 6;
  private static final int LABEL_OFFSET = 2 * MAC_BYTES + HEADERS.length;
  private static final int FLAG_OFFSET = LABEL_OFFSET + LABEL.length;
  private static final int LENGTH = FLAG_OFFSET + 1 + MAC_BYTES;

  byte[] bytes() {
    return ByteBuffer.allocate(LENGTH)
        .put(mac(destination))
        .put(mac(source))
        .put(HEADERS)
        .put(LABEL)
        .put((byte) (acknowledges ? 1 : 0))
        .put(mac(source))
        .array();
  }

  /** Ignores the IP and UDP headers, which a NAT rule may have changed. */
  static Optional<ProbeFrame> parse(byte[] frame) {
    if (frame.length <= FLAG_OFFSET
        || !Arrays.equals(frame, LABEL_OFFSET, FLAG_OFFSET, LABEL, 0, LABEL.length)) {
      return Optional.empty();
    }
    // The packets of version 1.2.0 end after the flag.
    int sender = frame.length < LENGTH ? MAC_BYTES : FLAG_OFFSET + 1;
    return Optional.of(
        new ProbeFrame(address(frame, 0), address(frame, sender), frame[FLAG_OFFSET] == 1));
  }

  private static long address(byte[] frame, int offset) {
    return ByteBuffer.allocate(Long.BYTES).put(frame, offset, MAC_BYTES).getLong(0) >>> Short.SIZE;
  }

  static byte[] mac(long address) {
    return Arrays.copyOf(
        ByteBuffer.allocate(Long.BYTES).putLong(address << Short.SIZE).array(), MAC_BYTES);
  }
}
