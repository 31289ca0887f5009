package ha.e2e;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Ports for servers that start later, or that stop and start again. An ephemeral port is not
 * suitable, because the kernel can give it to any other socket while the server is not running.
 */
final class ServerPorts {
  private static final int FIRST = 20_000;

  /** Linux's ephemeral ports start at 32768. */
  private static final int COUNT = 12_000;

  /** The random start separates the ports of concurrent builds. */
  private static int offset = ThreadLocalRandom.current().nextInt(COUNT);

  private ServerPorts() {}

  /** A port that is free for UDP and TCP on this address, and that no earlier call has returned. */
  static synchronized int next(String address) {
    InetAddress host = InetAddress.ofLiteral(address);
    for (int attempt = 0; attempt < COUNT; attempt++) {
      int port = FIRST + offset++ % COUNT;
      if (isFree(host, port)) {
        return port;
      }
    }
    throw new IllegalStateException("no free port on " + address);
  }

  private static boolean isFree(InetAddress host, int port) {
    try (DatagramSocket _ = new DatagramSocket(port, host);
        ServerSocket _ = new ServerSocket(port, 1, host)) {
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
