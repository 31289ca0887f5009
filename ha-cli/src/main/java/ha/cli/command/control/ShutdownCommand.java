package ha.cli.command.control;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderAccepted;
import ha.api.OrderRequest;
import ha.api.Reply;
import ha.api.RequestError;
import ha.api.ShutdownResult;
import ha.cli.CommandFailure;
import ha.cli.Consent;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.model.Durations;
import ha.model.ledger.ShutdownRequest;
import ha.model.message.Fix;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hactl shutdown}. */
@Command(
    name = "shutdown",
    description = {
      "Stop all resources in order and power off all nodes, for example on a power failure.",
      "Nothing is migrated. All resources start again when the nodes boot."
    })
public final class ShutdownCommand implements Callable<Integer> {
  private static final Duration POLL = Duration.ofMillis(250);

  /** Long enough for an election, and short enough for a battery. */
  private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(10);

  /** From the deadline until the daemon has exited. */
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(20);

  private final Context context;

  @Option(names = "--all", description = "Shut down the whole cluster. This option is required.")
  private boolean all;

  @Option(
      names = "--deadline",
      paramLabel = "TIME",
      description =
          "Time until the nodes start to power off, from 1min to 1h (default: 5min). VMs that still"
              + " run after two thirds of it are destroyed.")
  private Duration deadline = Duration.ofMinutes(5);

  @Option(
      names = "--no-poweroff",
      description = "Stop the resources and the daemons, but leave the servers running.")
  private boolean noPowerOff;

  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask for confirmation.")
  private boolean yes;

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "Reason for the shutdown, recorded in the history.")
  private String reason = "";

  @Option(names = "--no-wait", description = "Return as soon as the request is accepted.")
  private boolean noWait;

  public ShutdownCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (!all) {
      throw new CommandFailure(
          RequestError.INVALID_ARGUMENT,
          "this command shuts down the whole cluster, so it requires --all",
          Fix.hactl("shutdown", "--all"),
          Fix.run("systemctl", "poweroff")
              .after("to move the resources and shut down only this node"));
    }
    Session session = new Session(context);
    ClusterStatus status =
        retrying(() -> session.attempt(Endpoints.STATUS), s -> s.leader().isPresent());
    confirm(new ShutdownPreview(status, new ShutdownRequest(deadline, !noPowerOff)));
    OrderRequest request = new OrderRequest(new Order.ShutdownOrder(deadline, !noPowerOff, reason));
    OrderAccepted accepted = retrying(() -> session.attempt(Endpoints.ORDER, request), _ -> true);
    ShutdownResult result = noWait ? new ShutdownResult(true, accepted.text()) : await(accepted);
    context.show(result, page -> page.add(result.ok() ? Line.GOOD : Line.BAD, result.text()));
    return result.ok() ? ExitCode.OK : ExitCode.FAILED;
  }

  private void confirm(ShutdownPreview preview) {
    new Consent(context, yes).ask(preview::onto, "Shut down the cluster?");
    if (yes && !context.json()) {
      Page page = context.page();
      preview.warningsOnto(page);
      context.print(page);
    }
  }

  /** A UPS monitor runs this command only once, so a leader change must not make it fail. */
  private static <T> T retrying(Supplier<Reply<T>> request, Predicate<T> wanted)
      throws InterruptedException {
    long end = System.nanoTime() + LEADER_TIMEOUT.toNanos();
    while (true) {
      boolean last = System.nanoTime() - end > 0;
      switch (request.get()) {
        case Reply.Done<T>(T answer) when last || wanted.test(answer) -> {
          return answer;
        }
        case Reply.Failed<T>(ApiError error) when last || !isTemporary(error.kind()) ->
            throw new CommandFailure(error);
        case Reply<T> _ -> Thread.sleep(POLL);
      }
    }
  }

  private static boolean isTemporary(Kind kind) {
    return kind == Kind.NO_QUORUM || kind == Kind.TIMED_OUT || kind == Kind.CONFLICT;
  }

  private ShutdownResult await(OrderAccepted accepted) throws InterruptedException {
    if (!context.json()) {
      context.print(context.page().add(accepted.text()));
    }
    long end = System.nanoTime() + deadline.plus(EXIT_TIMEOUT).toNanos();
    while (System.nanoTime() - end < 0) {
      Optional<ShutdownResult> result = ShutdownResult.read(context.socket());
      if (result.isPresent()) {
        return result.get();
      }
      Thread.sleep(POLL);
    }
    return new ShutdownResult(
        false,
        "the shutdown has not finished within " + Durations.text(deadline) + "; run: hactl status");
  }
}
