package ha.agents.ip;

import ha.agents.command.MonoClock;
import ha.agents.command.Pause;
import ha.model.MonoTime;
import java.io.IOException;
import java.net.Inet4Address;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Detects whether another host uses an IPv4 address (RFC 5227, section 2.1). It waits less than the
 * RFC specifies, because the previous owner is already confirmed off before a takeover.
 */
record ConflictDetection(MonoClock clock) {
  private static final int PROBES = 3;
  private static final int MAX_OWNERS = 64;
  private static final Duration POLL = Duration.ofMillis(5);
  private static final byte[] NOBODY = new byte[4];

  /**
   * Probes for up to {@code timeout}. Returns the MAC address of the host that has the address, or
   * empty if none responds.
   *
   * @throws IOException if the probe cannot be sent
   */
  Optional<String> holder(
      Inet4Address address, byte[] hardware, int interfaceIndex, Duration timeout)
      throws IOException, InterruptedException {
    byte[] wanted = address.getAddress();
    byte[] question =
        Announcement.arp(Announcement.ARP_REQUEST, hardware, NOBODY, new byte[6], wanted);
    byte[] everybody = {-1, -1, -1, -1, -1, -1};
    try (PacketSocket socket = PacketSocket.open(PacketSocket.ARP, interfaceIndex)) {
      Duration share = timeout.dividedBy(PROBES);
      for (int i = 0; i < PROBES; i++) {
        socket.send(question, everybody);
        Optional<String> found = listen(socket, wanted, hardware, clock.now().plus(share));
        if (found.isPresent()) {
          return found;
        }
      }
    }
    return Optional.empty();
  }

  /**
   * The MAC addresses that answer for an IPv4 or IPv6 address that this node already has. A host
   * that only probes for the address is not among them, because it backs off.
   */
  Set<String> owners(Announcement ours, int interfaceIndex, Duration wait)
      throws IOException, InterruptedException {
    Set<String> owners = new TreeSet<>();
    try (PacketSocket socket = PacketSocket.open(ours.protocol(), interfaceIndex)) {
      socket.send(ours.probe(), ours.probeTo());
      MonoTime until = clock.now().plus(wait);
      while (clock.now().before(until)) {
        Optional<byte[]> packet = socket.receive();
        if (packet.isEmpty()) {
          Pause.of(POLL);
        } else if (owners.size() < MAX_OWNERS) {
          ours.owner(packet.get())
              .map(HexFormat.ofDelimiter(":")::formatHex)
              .ifPresent(owners::add);
        }
      }
    }
    return owners;
  }

  private Optional<String> listen(
      PacketSocket socket, byte[] wanted, byte[] hardware, MonoTime until)
      throws IOException, InterruptedException {
    while (until.since(clock.now()).isPositive()) {
      Optional<byte[]> packet = socket.receive();
      if (packet.isPresent()) {
        Optional<String> found = packet.flatMap(p -> claim(p, wanted, hardware));
        if (found.isPresent()) {
          return found;
        }
      } else {
        Pause.of(POLL);
      }
    }
    return Optional.empty();
  }

  /** The sender's MAC address, if another host claims or probes for the address in this packet. */
  private static Optional<String> claim(byte[] arp, byte[] wanted, byte[] hardware) {
    if (arp.length < 28) {
      return Optional.empty();
    }
    byte[] sender = Arrays.copyOfRange(arp, 8, 14);
    byte[] from = Arrays.copyOfRange(arp, 14, 18);
    byte[] target = Arrays.copyOfRange(arp, 24, 28);
    boolean claims = Arrays.equals(from, wanted);
    boolean probes = Arrays.equals(from, NOBODY) && Arrays.equals(target, wanted);
    return !Arrays.equals(sender, hardware) && (claims || probes)
        ? Optional.of(HexFormat.ofDelimiter(":").formatHex(sender))
        : Optional.empty();
  }
}
