package ha.setup;

import ha.model.json.Json;
import ha.setup.preflight.SetupCode;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Predicate;

/** Either end of a join connection. Each message is one line of JSON. Not thread-safe. */
public final class JoinConnection implements AutoCloseable {
  private static final int LONGEST = 16 * 1024 * 1024;

  /** The maximum number of bytes to read from a peer that has not presented the secret. */
  static final int MAX_BEFORE_SECRET = 64 << 10;

  private static final String AGAIN =
      "run hactl join again, with the new code if hactl init was restarted; finished steps are"
          + " kept";

  private final Socket socket;
  private final InputStream in;
  private final OutputStream out;

  JoinConnection(Socket socket) throws IOException {
    this.socket = socket;
    this.in = new BufferedInputStream(socket.getInputStream());
    this.out = socket.getOutputStream();
  }

  /** Sends a message. */
  public void say(JoinMessage message) throws SetupFailure {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    line.writeBytes(Json.text(new Envelope(message)).getBytes(StandardCharsets.UTF_8));
    line.write('\n');
    try {
      out.write(line.toByteArray());
      out.flush();
    } catch (IOException e) {
      throw lost(e);
    }
  }

  /** Waits for the next message. */
  public JoinMessage hear(Duration limit) throws SetupFailure {
    return receive(limit, _ -> true);
  }

  /**
   * Waits for a message.
   *
   * @param isTrusted gets the start of a long message, and decides whether the rest is read
   */
  JoinMessage receive(Duration limit, Predicate<String> isTrusted) throws SetupFailure {
    try {
      socket.setSoTimeout(Math.toIntExact(limit.toMillis()));
      ByteArrayOutputStream line = new ByteArrayOutputStream();
      for (int next = in.read(); next != '\n'; next = in.read()) {
        if (next < 0 || line.size() > LONGEST) {
          throw lost(new IOException("closed"));
        }
        if (line.size() == MAX_BEFORE_SECRET
            && !isTrusted.test(line.toString(StandardCharsets.UTF_8))) {
          throw lost(new IOException("the message is too long"));
        }
        line.write(next);
      }
      return Json.read(line.toByteArray(), Envelope.class).message();
    } catch (SocketTimeoutException e) {
      throw new SetupFailure(
          SetupCode.JOIN_CONNECTION_FAILED,
          "the other server has not responded for " + limit.toSeconds() + " s",
          AGAIN);
    } catch (IOException | IllegalArgumentException e) {
      throw lost(e);
    }
  }

  /**
   * Waits for an answer of a certain kind.
   *
   * @throws SetupFailure also if the other refuses, with its reason
   */
  public <A extends JoinMessage> A hear(Class<A> type, Duration limit) throws SetupFailure {
    JoinMessage heard = hear(limit);
    if (heard instanceof JoinMessage.Refused(String why, String remedy)) {
      throw new SetupFailure(SetupCode.JOIN_REFUSED, why, remedy);
    }
    if (!type.isInstance(heard)) {
      throw otherVersion();
    }
    return type.cast(heard);
  }

  /** Sends a message, and waits for the response. */
  public <A extends JoinMessage> A ask(JoinMessage question, Class<A> type, Duration limit)
      throws SetupFailure {
    say(question);
    return hear(type, limit);
  }

  static SetupFailure otherVersion() {
    return new SetupFailure(
        SetupCode.SETUP_VERSION_MISMATCH,
        "the other server runs an incompatible version",
        "install the same version on both servers");
  }

  private static SetupFailure lost(Exception cause) {
    return new SetupFailure(
        SetupCode.JOIN_CONNECTION_FAILED,
        "the connection to the other server was lost (" + cause.getMessage() + ")",
        AGAIN);
  }

  @Override
  public void close() {
    close(socket);
  }

  static void close(Closeable socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // The connection is no longer needed.
    }
  }

  /** Adds the message's type tag to the JSON. */
  private record Envelope(JoinMessage message) {}
}
