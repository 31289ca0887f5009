package ha.daemon.http;

import ha.model.NodeName;
import ha.model.json.Json;
import ha.posix.PtyProcess;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Sends the output of one serial console or screen to a browser, as server-sent events. It reads
 * more output only after the previous output was sent, so a slow browser needs no buffer.
 */
final class SerialStream {
  private static final Duration SEND_TIMEOUT = Duration.ofSeconds(10);

  /** The reason why a stream ended. */
  enum SerialEnd {
    EXITED("the connection to the VM has ended"),
    REPLACED("this console was opened in another tab or by another user"),
    UNAUTHORIZED("the session has ended, or no longer has the admin role"),
    SHUTDOWN("the web console was closed"),
    DISCONNECTED("the browser has disconnected");

    final String text;

    SerialEnd(String text) {
      this.text = text;
    }
  }

  private record OpenEvent(String id, NodeName node) {}

  private record EndEvent(SerialEnd reason, String message) {}

  private final String id = UUID.randomUUID().toString();
  private final Sessions.Pass session;
  private final PtyProcess terminal;
  private final Response response;
  private final CompletableFuture<SerialEnd> end = new CompletableFuture<>();

  SerialStream(Sessions.Pass session, PtyProcess terminal, Response response) {
    this.session = session;
    this.terminal = terminal;
    this.response = response;
  }

  boolean accepts(Sessions.Pass sender, String streamId) {
    return session.equals(sender) && id.equals(streamId) && !end.isDone();
  }

  /** Returns the number of accepted bytes. Any thread may call this. */
  int write(byte[] input) {
    return terminal.write(input);
  }

  /** Any thread may call this. Only the first reason is kept. */
  void stop(SerialEnd reason) {
    end.complete(reason);
    terminal.kill();
  }

  /** Blocks until the stream has ended. It sends an event at least once per {@code heartbeat}. */
  SerialEnd run(NodeName node, Duration heartbeat, BooleanSupplier allowed, Callback done) {
    try (terminal) {
      response.getHeaders().put(HttpHeader.CONTENT_TYPE, "text/event-stream");
      send("open", new OpenEvent(id, node));
      while (!end.isDone()) {
        Optional<byte[]> output = terminal.read(heartbeat);
        if (!allowed.getAsBoolean()) {
          stop(SerialEnd.UNAUTHORIZED);
        } else if (output.isEmpty()) {
          stop(SerialEnd.EXITED);
        } else {
          send("output", Base64.getEncoder().encodeToString(output.get()));
        }
      }
      send("end", new EndEvent(end.join(), end.join().text));
      done.succeeded();
    } catch (CompletionException e) {
      stop(SerialEnd.DISCONNECTED);
      done.failed(new EofException(e));
    }
    return end.join();
  }

  private void send(String event, Object data) {
    Callback.Completable sent = new Callback.Completable();
    response.write(false, EventStream.event(event, Json.text(data)), sent);
    sent.orTimeout(SEND_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).join();
  }
}
