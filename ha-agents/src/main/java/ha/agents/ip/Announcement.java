package ha.agents.ip;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Packets that announce the new location of an IP address: gratuitous ARP (RFC 5227, section 3) and
 * unsolicited neighbor advertisements (RFC 4861, section 7.2.6).
 */
final class Announcement {
  static final int ARP_REQUEST = 1;
  static final int ARP_REPLY = 2;
  private static final byte[] EVERYBODY = {-1, -1, -1, -1, -1, -1};

  /** Ethernet's form of ff02::1, all nodes (RFC 2464, section 7). */
  private static final byte[] ALL_NODES = {0x33, 0x33, 0, 0, 0, 1};

  private static final byte[] ALL_NODES_ADDRESS = {
    (byte) 0xff, 2, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1
  };

  private static final int ADVERTISEMENT_BYTES = 32;
  private static final int IPV6_HEADER = 40;
  private static final int NEXT_HEADER = 6;

  /** Offsets in a neighbor solicitation or advertisement. */
  private static final int TARGET = 8;

  private static final int OPTIONS = 24;
  private static final int ICMP6 = 58;
  private static final byte NEIGHBOR_SOLICITATION = (byte) 135;
  private static final byte NEIGHBOUR_ADVERTISEMENT = (byte) 136;
  private static final int OVERRIDE = 0x2000_0000;
  private static final byte TARGET_HARDWARE_ADDRESS = 2;

  private final InetAddress address;
  private final byte[] hardware;

  /**
   * @param hardware the MAC address of the interface
   */
  Announcement(InetAddress address, byte[] hardware) {
    this.address = address;
    this.hardware = hardware.clone();
  }

  InetAddress address() {
    return address;
  }

  int protocol() {
    return address instanceof Inet4Address ? PacketSocket.ARP : PacketSocket.IPV6;
  }

  byte[] to() {
    return address instanceof Inet4Address ? EVERYBODY.clone() : ALL_NODES.clone();
  }

  /** For IPv4, both a request and a reply, because some neighbors accept only one of them. */
  List<byte[]> packets() {
    byte[] ours = address.getAddress();
    return address instanceof Inet4Address
        ? List.of(
            arp(ARP_REQUEST, hardware, ours, new byte[6], ours),
            arp(ARP_REPLY, hardware, ours, hardware, ours))
        : List.of(advertisement(ours));
  }

  /** A packet of RFC 826 for Ethernet and IPv4. */
  static byte[] arp(int operation, byte[] fromHardware, byte[] from, byte[] toHardware, byte[] to) {
    return ByteBuffer.allocate(28)
        .putShort((short) 1)
        .putShort((short) 0x0800)
        .put((byte) 6)
        .put((byte) 4)
        .putShort((short) operation)
        .put(fromHardware)
        .put(from)
        .put(toHardware)
        .put(to)
        .array();
  }

  /** Asks who has the address: RFC 5227, section 2.1.1, or RFC 4862, section 5.4.2. */
  byte[] probe() {
    byte[] ours = address.getAddress();
    if (address instanceof Inet4Address) {
      return arp(ARP_REQUEST, hardware, new byte[4], new byte[6], ours);
    }
    ByteBuffer message = ByteBuffer.allocate(OPTIONS).put(NEIGHBOR_SOLICITATION).put(TARGET, ours);
    return icmp6(new byte[16], solicitedNode(), message.array());
  }

  /** The destination MAC address of {@link #probe}. */
  byte[] probeTo() {
    return address instanceof Inet4Address
        ? EVERYBODY.clone()
        : ByteBuffer.allocate(6).put(ALL_NODES, 0, 2).put(solicitedNode(), 12, 4).array();
  }

  /** The multicast group that every owner of the address has joined (RFC 4291, section 2.7.1). */
  private byte[] solicitedNode() {
    byte[] group = ALL_NODES_ADDRESS.clone();
    group[11] = 1;
    group[12] = (byte) 0xff;
    System.arraycopy(address.getAddress(), 13, group, 13, 3);
    return group;
  }

  /** The MAC address for which a received packet claims the address, if it does. */
  Optional<byte[]> owner(byte[] packet) {
    if (address instanceof Inet4Address) {
      return hasAddressAt(packet, 14)
          ? Optional.of(Arrays.copyOfRange(packet, 8, 14))
          : Optional.empty();
    }
    if (!hasAddressAt(packet, IPV6_HEADER + TARGET)
        || packet[NEXT_HEADER] != ICMP6
        || packet[IPV6_HEADER] != NEIGHBOUR_ADVERTISEMENT) {
      return Optional.empty();
    }
    int option = IPV6_HEADER + OPTIONS;
    while (option + 8 <= packet.length && packet[option + 1] > 0) {
      if (packet[option] == TARGET_HARDWARE_ADDRESS) {
        return Optional.of(Arrays.copyOfRange(packet, option + 2, option + 8));
      }
      option += 8 * packet[option + 1];
    }
    return Optional.empty();
  }

  private boolean hasAddressAt(byte[] packet, int offset) {
    byte[] ours = address.getAddress();
    int end = offset + ours.length;
    return end <= packet.length && Arrays.equals(packet, offset, end, ours, 0, ours.length);
  }

  private byte[] advertisement(byte[] ours) {
    ByteBuffer message =
        ByteBuffer.allocate(ADVERTISEMENT_BYTES)
            .put(NEIGHBOUR_ADVERTISEMENT)
            .put((byte) 0)
            .putShort((short) 0)
            .putInt(OVERRIDE)
            .put(ours)
            .put(TARGET_HARDWARE_ADDRESS)
            .put((byte) 1)
            .put(hardware);
    return icmp6(ours, ALL_NODES_ADDRESS, message.array());
  }

  private static byte[] icmp6(byte[] from, byte[] to, byte[] message) {
    ByteBuffer.wrap(message).putShort(2, checksum(from, to, message));
    return ByteBuffer.allocate(IPV6_HEADER + message.length)
        .putInt(0x6000_0000)
        .putShort((short) message.length)
        .put((byte) ICMP6)
        .put((byte) 255)
        .put(from)
        .put(to)
        .put(message)
        .array();
  }

  /** The ICMPv6 checksum (RFC 4443, section 2.3) with the pseudo-header (RFC 8200, section 8.1). */
  private static short checksum(byte[] from, byte[] to, byte[] message) {
    ByteBuffer all =
        ByteBuffer.allocate(IPV6_HEADER + message.length)
            .put(from)
            .put(to)
            .putInt(message.length)
            .putInt(ICMP6)
            .put(message)
            .flip();
    int sum = 0;
    while (all.hasRemaining()) {
      sum += all.getShort() & 0xffff;
    }
    sum = (sum & 0xffff) + (sum >>> 16);
    sum = (sum & 0xffff) + (sum >>> 16);
    return (short) ~sum;
  }
}
