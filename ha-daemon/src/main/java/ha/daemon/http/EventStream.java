package ha.daemon.http;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * The server-sent event stream of one client. During a write, only the newest status is queued. Not
 * thread-safe.
 */
final class EventStream {
  private final Response response;
  private final Callback done;
  private final Executor thread;
  private Optional<ByteBuffer> waiting = Optional.empty();
  private int beatsMissed;
  private boolean writing;
  private boolean over;

  EventStream(Response response, Callback done, Executor thread) {
    this.response = response;
    this.done = done;
    this.thread = thread;
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, "text/event-stream");
  }

  /** Encodes an event. {@code json} must not contain a line break. */
  static ByteBuffer event(String name, String json) {
    String text = "event: " + name + "\ndata: " + json + "\n\n";
    return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
  }

  void status(ByteBuffer event) {
    if (writing) {
      waiting = Optional.of(event);
    } else {
      write(event);
    }
  }

  /** Sends a keepalive unless a write is in progress. Returns the number skipped in a row. */
  int beat(ByteBuffer event) {
    if (writing) {
      return ++beatsMissed;
    }
    write(event);
    return 0;
  }

  private void write(ByteBuffer event) {
    if (!over) {
      writing = true;
      response.write(
          false,
          event.slice(),
          Callback.from(
              () -> thread.execute(this::written), e -> thread.execute(() -> breakOff(e))));
    }
  }

  private void written() {
    writing = false;
    beatsMissed = 0;
    Optional<ByteBuffer> next = waiting;
    waiting = Optional.empty();
    next.ifPresent(this::write);
  }

  /** Closes the stream cleanly, or aborts it if a write is still pending. */
  void end() {
    if (writing) {
      breakOff(new EofException("ended"));
    } else if (!over) {
      over = true;
      response.write(true, ByteBuffer.allocate(0), done);
    }
  }

  private void breakOff(Throwable why) {
    if (!over) {
      over = true;
      done.failed(why);
    }
  }

  boolean isOver() {
    return over;
  }
}
