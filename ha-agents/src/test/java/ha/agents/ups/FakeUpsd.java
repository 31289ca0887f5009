package ha.agents.ups;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Sends a fixed response to each client, and keeps the connection open as upsd does. */
final class FakeUpsd implements AutoCloseable {
  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"));
  volatile String response = list("OL", "100");

  FakeUpsd() throws IOException {
    Thread.ofPlatform().daemon().start(this::serve);
  }

  static String list(String status, String charge) {
    return """
    BEGIN LIST VAR rack
    VAR rack battery.charge "%s"
    VAR rack ups.model "19\\" rack"
    VAR rack ups.status "%s"
    END LIST VAR rack
    """
        .formatted(charge, status);
  }

  String address() {
    return "rack@127.0.0.1:" + server.getLocalPort();
  }

  private void serve() {
    while (!server.isClosed()) {
      try (Socket client = server.accept()) {
        client.getOutputStream().write(response.getBytes(US_ASCII));
        client.getInputStream().readAllBytes();
      } catch (IOException e) {
        // The client has given up, or the test has ended.
      }
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
