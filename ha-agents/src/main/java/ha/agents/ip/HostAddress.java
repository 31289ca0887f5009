package ha.agents.ip;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;

/** Announces an address of this host that is not a resource. */
public final class HostAddress {
  private static final int ETHERNET_ADDRESS_BYTES = 6;

  private HostAddress() {}

  /**
   * Sends one gratuitous ARP request or unsolicited neighbor advertisement. Does nothing if no
   * Ethernet interface has the address.
   *
   * @throws IOException if the interface is down or the process lacks CAP_NET_RAW
   */
  public static void announce(InetAddress address) throws IOException {
    NetworkInterface device = NetworkInterface.getByInetAddress(address);
    byte[] hardware = device == null ? null : device.getHardwareAddress();
    if (device == null || hardware == null || hardware.length != ETHERNET_ADDRESS_BYTES) {
      return;
    }
    Announcement announcement = new Announcement(address, hardware);
    try (PacketSocket socket = PacketSocket.open(announcement.protocol(), device.getIndex())) {
      socket.send(announcement.packets().getFirst(), announcement.to());
    }
  }
}
