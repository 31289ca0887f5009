package ha.agents.libvirt;

import ha.model.definition.MigrationSettings;
import ha.model.vm.PrivateNetwork;
import java.io.IOException;
import java.net.ConnectException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;

/**
 * QEMU's own, unencrypted TCP connection for the memory of a migrating VM.
 *
 * @param target the only address on which the receiving QEMU listens
 */
public record NativeTransport(InetAddress target) {
  /** The default range in libvirt's qemu.conf. Each migration takes the first free port. */
  public static final int FIRST_PORT = 49_152;

  public static final int LAST_PORT = 49_215;

  public static final String PORTS = "TCP ports " + FIRST_PORT + " to " + LAST_PORT;

  public static final String FIREWALL_FIX =
      "allow the firewall service had-migration (" + PORTS + ") on the private link";

  /**
   * Present if both ends of the connection are in the private network. If the local link has lost
   * its address, the default route would otherwise send the memory through the LAN.
   */
  public static Optional<NativeTransport> to(String host, MigrationSettings settings) {
    return new PrivateNetwork(settings.privateNetwork())
        .privateAddress(host)
        .filter(target ->
            sourceAddress(target)
                .filter(new PrivateNetwork(settings.privateNetwork())::isPrivate)
                .isPresent())
        .map(NativeTransport::new);
  }

  /** Connecting a UDP socket selects the route, and sends nothing. */
  private static Optional<InetAddress> sourceAddress(InetAddress target) {
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(new InetSocketAddress(target, LAST_PORT));
      return Optional.of(socket.getLocalAddress());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /**
   * Present if packets to the ports are dropped, for which libvirtd would wait for two minutes. The
   * test uses the last port, because a QEMU that waits on an earlier one would take the test for
   * its migration.
   */
  public Optional<String> problem(Duration timeout) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(target, LAST_PORT), (int) timeout.toMillis());
      return Optional.empty();
    } catch (ConnectException e) {
      return Optional.empty(); // The target has answered that nothing listens there.
    } catch (IOException e) {
      return Optional.of("the " + PORTS + " cannot be reached (" + e.getMessage() + ")");
    }
  }
}
