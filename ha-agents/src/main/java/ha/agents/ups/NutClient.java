package ha.agents.ups;

import static java.nio.charset.StandardCharsets.US_ASCII;

import ha.model.Durations;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Queries one UPS from NUT's server, upsd. Reading needs no login. */
record NutClient(String name, String host, int port) {
  private static final int DEFAULT_PORT = 3493;
  private static final int MAX_RESPONSE_BYTES = 256 * 1024;
  private static final Pattern ADDRESS =
      Pattern.compile("([\\w.-]+)(?:@(\\w[\\w.-]*|\\[[\\w:.%]+])(?::(\\d{1,5}))?)?");

  /** Takes the notation of upsc(8). Throws IllegalArgumentException for anything else. */
  static NutClient of(String address) {
    Matcher parts = ADDRESS.matcher(address);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "expected NAME[@HOST[:PORT]], such as rack@10.0.0.5, but found '" + address + "'");
    }
    int port = parts.group(3) == null ? DEFAULT_PORT : Integer.parseInt(parts.group(3));
    if (port < 1 || port > 65535) {
      throw new IllegalArgumentException("expected a port from 1 to 65535, but found " + port);
    }
    return new NutClient(
        parts.group(1), parts.group(2) == null ? "localhost" : parts.group(2), port);
  }

  /** Returns within the timeout. Every failure gives an unknown reading. */
  UpsReading read(Duration timeout) throws InterruptedException {
    // A socket timeout would limit neither the name lookup nor a response that arrives slowly.
    try (Socket socket = new Socket()) {
      FutureTask<String> query = new FutureTask<>(() -> query(socket));
      Thread.ofPlatform().daemon().name("ups " + name).start(query);
      return UpsReading.parse(query.get(timeout.toMillis(), TimeUnit.MILLISECONDS));
    } catch (TimeoutException e) {
      return UpsReading.unknown("no response within " + Durations.text(timeout));
    } catch (ExecutionException | IOException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      return UpsReading.unknown(
          cause instanceof UnknownHostException
              ? "the host name cannot be resolved"
              : String.valueOf(cause.getMessage()));
    }
  }

  private String query(Socket socket) throws IOException {
    socket.connect(new InetSocketAddress(host, port));
    socket.getOutputStream().write(("LIST VAR " + name + "\n").getBytes(US_ASCII));
    InputStream input = new BufferedInputStream(socket.getInputStream());
    StringBuilder response = new StringBuilder();
    int lineStart = 0;
    int next;
    while (response.length() < MAX_RESPONSE_BYTES && (next = input.read()) >= 0) {
      response.append((char) next);
      if (next == '\n') {
        String line = response.substring(lineStart);
        if (line.startsWith("END ") || line.startsWith("ERR ")) {
          break;
        }
        lineStart = response.length();
      }
    }
    return response.toString();
  }

  @Override
  public String toString() {
    return name + "@" + host + ":" + port;
  }
}
