package ha.daemon.http;

import ha.api.ApiError;
import ha.api.RequestError;
import ha.core.call.ApiReply;
import ha.model.json.Json;
import ha.model.message.Fix;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Serves all clients of {@code /v1/events} from one thread. */
final class EventStreams implements AutoCloseable {
  static final Duration BEAT = Duration.ofSeconds(2);

  /** The maximum number of streams per user. */
  static final int MAX_PER_USER = 100;

  /** A client that misses this many keepalives is dropped. Browsers reconnect automatically. */
  private static final int MAX_MISSED = 5;

  private final ScheduledExecutorService thread =
      new ScheduledThreadPoolExecutor(
          1,
          Thread.ofPlatform().daemon().name("console-events").factory(),
          new ThreadPoolExecutor.DiscardPolicy());
  private final List<Reader> readers = new ArrayList<>();
  private final StatusWatch watch;
  private Optional<ByteBuffer> newest = Optional.empty();
  private Optional<Instant> confirmed = Optional.empty();

  /** A stream with its authorization check. */
  private record Reader(
      String user, EventStream stream, Supplier<CompletableFuture<Boolean>> allowed) {}

  /** The time at which the sent status was last verified (UTC, by this node's clock). */
  private record Beat(Optional<Instant> at) {}

  EventStreams(ListenerBackend backend, Duration beat) {
    watch = new StatusWatch(backend, thread, this);
    var _ =
        thread.scheduleWithFixedDelay(
            this::beat, beat.toMillis(), beat.toMillis(), TimeUnit.MILLISECONDS);
  }

  /**
   * Responds with an event stream. Thread-safe.
   *
   * @param allowed checked at each keepalive
   */
  void add(
      String user,
      Supplier<CompletableFuture<Boolean>> allowed,
      Response response,
      Callback callback) {
    thread.execute(() -> {
      if (readers.stream().filter(reader -> reader.user().equals(user)).count() >= MAX_PER_USER) {
        String message =
            user + " already has " + MAX_PER_USER + " open event streams, which is the maximum";
        ApiHttpHandler.send(
            ApiReply.failed(
                ApiError.Kind.REFUSED,
                RequestError.DAEMON_BUSY,
                message,
                Fix.advice("close some browser tabs")),
            response,
            callback);
        return;
      }
      EventStream stream = new EventStream(response, callback, thread);
      readers.add(new Reader(user, stream, allowed));
      newest.ifPresent(stream::status);
      watch.begin();
    });
  }

  boolean hasReaders() {
    readers.removeIf(reader -> reader.stream().isOver());
    if (readers.isEmpty()) {
      newest = Optional.empty();
      confirmed = Optional.empty();
    }
    return !readers.isEmpty();
  }

  /** Publishes the current status, given as JSON. */
  void found(String status, boolean changed) {
    ByteBuffer event = EventStream.event("status", status);
    if (changed || newest.isEmpty()) {
      readers.forEach(reader -> reader.stream().status(event));
    }
    newest = Optional.of(event);
    confirmed = Optional.of(Instant.now());
  }

  private void beat() {
    ByteBuffer event = EventStream.event("beat", Json.text(new Beat(confirmed)));
    for (Reader reader : readers) {
      if (reader.stream().beat(event) >= MAX_MISSED) {
        reader.stream().end();
      }
      var _ =
          reader
              .allowed()
              .get()
              .whenCompleteAsync(
                  (allowed, _) -> {
                    if (!Boolean.TRUE.equals(allowed)) {
                      reader.stream().end();
                    }
                  },
                  thread);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
