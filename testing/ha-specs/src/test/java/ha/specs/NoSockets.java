package ha.specs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.rmi.server.RMISocketFactory;

/**
 * Keeps TLC off the network. Its set of visited states is an RMI object, which would listen on all
 * addresses even when TLC runs on one machine.
 */
final class NoSockets extends RMISocketFactory {
  static void install() {
    // Without this, RMI resolves the host's name.
    System.setProperty("java.rmi.server.hostname", "127.0.0.1");
    try {
      RMISocketFactory.setSocketFactory(new NoSockets());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    throw new IOException("TLC must not connect to " + host + ":" + port);
  }

  /** An exception would make TLC fail. A closed socket only ends RMI's accept loop. */
  @Override
  public ServerSocket createServerSocket(int port) throws IOException {
    ServerSocket socket = new ServerSocket();
    socket.close();
    return socket;
  }
}
