package ha.daemon.runtime.metrics;

import ha.api.ClusterStatus;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.QueryString;
import ha.api.UsageMessages.NodeUsage;
import ha.api.UsageMessages.OfUsage;
import ha.api.metrics.Metrics;
import ha.api.metrics.UsageMetrics;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.NodeName;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Renders this node's metrics. The text is cached for one second, so that many scrapers cause no
 * more load than one. Thread-safe.
 */
final class MetricPage {
  private static final Duration FRESH = Duration.ofSeconds(1);

  /** Well below the 10 s that Prometheus waits. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final Function<ApiCall, CompletableFuture<ApiReply>> loop;
  private final NodeName node;
  private final Executor threads;
  private final LongSupplier nanos;
  private Optional<Page> newest = Optional.empty();

  /** A pending or finished text, with the time of its request. */
  private record Page(long askedNanos, CompletableFuture<String> text) {}

  /**
   * @param loop answers a call of the API
   * @param threads on which the text is written
   */
  MetricPage(
      Function<ApiCall, CompletableFuture<ApiReply>> loop,
      NodeName node,
      Executor threads,
      LongSupplier nanos) {
    this.loop = loop;
    this.node = node;
    this.threads = threads;
    this.nanos = nanos;
  }

  /** The text; fails if this node's own daemon does not answer in time. */
  synchronized CompletableFuture<String> text() {
    long now = nanos.getAsLong();
    Page page =
        newest
            .filter(p -> !p.text().isDone() || now - p.askedNanos() < FRESH.toNanos())
            .orElseGet(() -> new Page(now, write(now)));
    newest = Optional.of(page);
    return page.text();
  }

  private CompletableFuture<String> write(long asked) {
    CompletableFuture<Optional<ClusterStatus>> status = ask(Endpoints.STATUS, "");
    CompletableFuture<Optional<NodeUsage>> usage =
        ask(Endpoints.NODE_USAGE, QueryString.of(new OfUsage(node, Optional.empty())));
    return ask(Endpoints.METRIC_FACTS, "")
        .thenCombineAsync(
            status,
            (facts, known) ->
                Metrics.text(
                    known, facts.orElseThrow(), Duration.ofNanos(nanos.getAsLong() - asked)),
            threads)
        .thenCombine(usage, (text, load) -> text + load.map(UsageMetrics::text).orElse(""));
  }

  /** Empty after a timeout. The reply is parsed off the loop's thread. */
  private <A> CompletableFuture<Optional<A>> ask(Endpoint<?, A> endpoint, String query) {
    CompletableFuture<ApiReply> answer =
        loop.apply(new ApiCall("GET", endpoint.path(), query, "", "metrics@" + node));
    return answer
        .copy()
        .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .handleAsync(
            (reply, failure) -> {
              if (failure != null) {
                answer.cancel(false);
                return Optional.empty();
              }
              return Optional.of(reply)
                  .filter(ApiReply::succeeded)
                  .map(r -> r.read(endpoint.answer()));
            },
            threads);
  }
}
