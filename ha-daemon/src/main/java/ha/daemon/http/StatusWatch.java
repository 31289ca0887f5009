package ha.daemon.http;

import ha.api.Endpoints;
import ha.api.ProgressPage;
import ha.api.Queries;
import ha.api.QueryString;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.json.Json;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Polls the cluster status once for all connected clients, and not at all without clients. It polls
 * after each progress event, and every second for other changes such as link state. Not
 * thread-safe.
 */
final class StatusWatch {
  private static final Duration AT_THE_LATEST = Duration.ofSeconds(1);
  private static final Duration MIN_PAUSE = Duration.ofMillis(200);

  /** The pause as a multiple of the time that the status took, to limit load in large clusters. */
  private static final int REST = 3;

  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Matches the timestamp, which differs even if the status is unchanged. */
  private static final Pattern MOMENT = Pattern.compile("^\\{\"at\":\"[^\"]*\",");

  private final Function<ApiCall, CompletableFuture<ApiReply>> loop;
  private final HttpCaller self;
  private final ScheduledExecutorService thread;
  private final EventStreams streams;
  private Optional<String> cursor = Optional.empty();
  private String last = "";
  private boolean watching;

  StatusWatch(ListenerBackend backend, ScheduledExecutorService thread, EventStreams streams) {
    this.loop = backend.loop();
    this.self = new HttpCaller("console@" + backend.node(), Optional.empty(), Optional.empty());
    this.thread = thread;
    this.streams = streams;
  }

  /** Polls until no client is left. */
  void begin() {
    if (!watching) {
      watching = true;
      look();
    }
  }

  private void look() {
    if (!streams.hasReaders()) {
      watching = false;
      return;
    }
    long began = System.nanoTime();
    ask(
        self.call(Endpoints.STATUS),
        status -> {
          status.ifPresent(this::found);
          long pause =
              Math.clamp(
                  REST * (System.nanoTime() - began), MIN_PAUSE.toNanos(), LONGEST_PAUSE.toNanos());
          var _ = thread.schedule(this::awaitProgress, pause, TimeUnit.NANOSECONDS);
        });
  }

  private void found(String status) {
    String timeless = MOMENT.matcher(status).replaceFirst("");
    streams.found(status, !timeless.equals(last));
    last = timeless;
  }

  private void awaitProgress() {
    String query = QueryString.of(new Queries.OfProgress(cursor, cursor.map(_ -> AT_THE_LATEST)));
    ask(
        self.call(Endpoints.PROGRESS.method().name(), Endpoints.PROGRESS.path(), query, ""),
        progress -> {
          cursor = progress.map(json -> Json.read(json, ProgressPage.class).cursor());
          look();
        });
  }

  /** The callback gets an empty value on failure, for example if the leader is lost. */
  private void ask(ApiCall call, Consumer<Optional<String>> then) {
    var _ =
        loop.apply(call)
            .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
            .handle((reply, _) ->
                Optional.ofNullable(reply).filter(ApiReply::succeeded).map(ApiReply::body))
            .thenAcceptAsync(then, thread);
  }
}
