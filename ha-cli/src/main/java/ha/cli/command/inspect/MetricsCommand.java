package ha.cli.command.inspect;

import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.MetricFacts;
import ha.api.UsageMessages.OfUsage;
import ha.api.metrics.Metrics;
import ha.api.metrics.UsageMetrics;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** {@code hactl metrics}. */
@Command(name = "metrics", description = "Print this node's metrics in the Prometheus text format.")
public record MetricsCommand(Context context) implements Callable<Integer> {
  @Override
  public Integer call() {
    Session session = new Session(context);
    Instant began = context.now();
    MetricFacts facts = session.ask(Endpoints.METRIC_FACTS);
    if (context.json()) {
      context.printJson(facts);
      return ExitCode.OK;
    }
    Optional<ClusterStatus> status = session.attempt(Endpoints.STATUS).done();
    Duration took = Duration.between(began, context.now());
    context.out().print(Metrics.text(status, facts, took));
    session
        .attempt(Endpoints.NODE_USAGE, new OfUsage(facts.node(), Optional.empty()))
        .done()
        .map(UsageMetrics::text)
        .ifPresent(context.out()::print);
    context.out().flush();
    return ExitCode.OK;
  }
}
