package ha.daemon.runtime.check;

import ha.agents.libvirt.NativeTransport;
import ha.api.Replica;
import ha.core.controller.state.HostProblem;
import ha.model.definition.MigrationSettings;
import ha.model.volume.ManagedVolume;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;

/**
 * Opens new connections to the peer. A firewall keeps established connections, so a new rule would
 * show only when DRBD reconnects.
 */
record PeerPortCheck(PortConnector connector) implements ReadinessCheck {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** Opens and closes a TCP connection. */
  @FunctionalInterface
  interface PortConnector {
    void connect(String from, String to, int port) throws IOException;
  }

  static void connect(String from, String to, int port) throws IOException {
    try (Socket socket = new Socket()) {
      socket.bind(new InetSocketAddress(InetAddress.ofLiteral(from), 0));
      socket.connect(
          new InetSocketAddress(InetAddress.ofLiteral(to), port), (int) TIMEOUT.toMillis());
    }
  }

  @Override
  public Optional<HostProblem> run(CheckedServer server) throws IOException {
    for (ManagedVolume volume : server.volumes()) {
      // A failed link has its own problem, and a test would disturb DRBD's handshake.
      if (!volume.isSingle()
          && server.replica(volume).stream()
              .flatMap(own -> own.peers().stream())
              .anyMatch(Replica.Peer::isConnected)) {
        Optional<HostProblem> problem = check(server, volume);
        if (problem.isPresent()) {
          return problem;
        }
      }
    }
    return Optional.empty();
  }

  private Optional<HostProblem> check(CheckedServer server, ManagedVolume volume)
      throws IOException {
    ManagedVolume.Backing own = volume.on(server.self()).orElseThrow();
    ManagedVolume.Backing peer = volume.peerOf(own);
    if (isBlocked(own, peer, volume.port())) {
      return CheckedServer.problem(
          "new connections to TCP port %d of %s (%s) are blocked, so %s may be unable to reconnect"
              .formatted(volume.port(), peer.node(), peer.address(), volume.name()),
          "allow the DRBD ports of all volumes in the firewalls of both servers");
    }
    boolean migratesDirectly =
        server.libvirtVms().stream().anyMatch(vm -> vm.volume().equals(volume.name()))
            && NativeTransport.to(
                    peer.address(),
                    MigrationSettings.of(server.state().definitions().orElseThrow()))
                .isPresent();
    return migratesDirectly && isBlocked(own, peer, NativeTransport.LAST_PORT)
        ? CheckedServer.problem(
            "VMs cannot migrate live, because the %s of %s are blocked"
                .formatted(NativeTransport.PORTS, peer.node()),
            NativeTransport.FIREWALL_FIX)
        : Optional.empty();
  }

  private boolean isBlocked(ManagedVolume.Backing own, ManagedVolume.Backing peer, int port)
      throws IOException {
    try {
      connector.connect(own.address(), peer.address(), port);
      return false;
    } catch (ConnectException e) {
      return false; // The peer has answered. DRBD does not listen while it is connected.
    } catch (SocketTimeoutException | NoRouteToHostException e) {
      return true;
    }
  }
}
