package ha.cli.command.fence;

import ha.api.ApiError.Kind;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.FenceChecks;
import ha.api.FenceChecks.Check;
import ha.api.FenceHistory;
import ha.api.FenceHistory.FenceRecord;
import ha.api.FenceIdentity.Proof;
import ha.api.NodeStatus.CheckState;
import ha.api.Order;
import ha.api.Queries;
import ha.cli.CommandError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.support.RequestOptions;
import ha.cli.command.support.RequestRunner;
import ha.cli.command.support.Verdict;
import ha.cli.text.Times;
import ha.model.NodeName;
import ha.model.ledger.OperatorOverride.FenceWanted;
import ha.model.message.Fix;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.snapshot.Standing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl fence test}. */
@Command(
    name = "test",
    description = {
      "Check that every other member can use each fence device of a node.",
      "The node is not powered off unless you add --power-cycle.",
      "A power cycle proves that the first untested fencing level works, and measures its"
          + " power-off latency. A watchdog must reset the node."
    })
final class FenceTestCommand implements Callable<Integer> {
  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final Duration TO_RECORD = Duration.ofSeconds(5);
  private static final Duration BOOT = Duration.ofMinutes(20);
  private static final Duration TO_REPORT = Duration.ofSeconds(30);
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(200);

  private final Context context;

  @Mixin private final RequestOptions options = new RequestOptions();

  @Parameters(paramLabel = "NODE", description = "Name of the node.")
  private NodeName node = new NodeName("none");

  @Option(
      names = "--power-cycle",
      description =
          "Power the node off and on again, after showing how this affects the node's resources.")
  private boolean powerCycle;

  FenceTestCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    RequestRunner runner = new RequestRunner(context, options);
    FenceChecks checks = asked(runner);
    List<NodeName> unable = checks.unableToFence();
    boolean good = !checks.checks().isEmpty() && unable.isEmpty();
    if (!powerCycle) {
      show(checks);
      return good ? ExitCode.OK : ExitCode.FAILED;
    }
    if (!context.json()) {
      show(checks);
    }
    if (!good) {
      throw new CommandFailure(
          Kind.REFUSED,
          CommandError.FENCE_TEST_FAILED,
          node + " cannot be fenced by every other member, so the power cycle was not started",
          Fix.hactl("fence", "test", node).after("fix the failed check, then run"));
    }
    return switchOffAndOn(runner, checks);
  }

  /** Requests a device check, and waits until all members have reported their results. */
  private FenceChecks asked(RequestRunner runner) {
    FenceChecks before = checks(runner);
    if (before.checks().isEmpty()) {
      return before;
    }
    runner.session().order(new Order.FenceTestOrder(node, options.reason()));
    long end = System.nanoTime() + TIMEOUT.toNanos();
    FenceChecks now = checks(runner);
    while (!allNew(before, now) && System.nanoTime() < end) {
      LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
      now = checks(runner);
    }
    return new FenceChecks(
        node,
        now.checks().stream().map(c -> isNew(before, c) ? c : silent(c)).toList(),
        now.warnings());
  }

  private FenceChecks checks(RequestRunner runner) {
    return runner.session().ask(Endpoints.FENCE_CHECKS, new Queries.OfNode(node));
  }

  private static boolean allNew(FenceChecks before, FenceChecks now) {
    return now.checks().stream().allMatch(c -> isNew(before, c));
  }

  private static boolean isNew(FenceChecks before, Check check) {
    return check.at().isPresent()
        && before.checks().stream()
            .filter(b -> b.device().equals(check.device()) && b.by().equals(check.by()))
            .noneMatch(b -> b.at().equals(check.at()));
  }

  private static Check silent(Check check) {
    String detail = "no response within " + Times.rough(TIMEOUT);
    return new Check(
        check.level(),
        check.device(),
        check.agent(),
        check.by(),
        CheckState.FAILED,
        check.at(),
        check.at().isPresent() ? detail + "; last: " + check.detail() : detail,
        check.identity());
  }

  private void show(FenceChecks checks) {
    context.show(checks, new FenceChecksView(checks, powerCycle)::onto);
  }

  private int switchOffAndOn(RequestRunner runner, FenceChecks before) {
    String reason =
        FenceWanted.TEST + node + (options.reason().isBlank() ? "" : ": " + options.reason());
    Optional<FenceRecord> earlier = newestFence(runner);
    Optional<Integer> byWatchdog = before.levelToTest().filter(before::usesWatchdog);
    int code =
        runner.runDisruptive(
            new Order.FenceOrder(node, FenceMode.REBOOT, reason, Optional.of(true)),
            byWatchdog.isPresent()
                ? "Let the watchdog reset " + node + " now?"
                : "Power " + node + " off and on now?",
            _ ->
                byWatchdog
                    .map(level -> returned(runner, before, level))
                    .orElseGet(() -> ended(runner, earlier)));
    if (code == ExitCode.OK && byWatchdog.isEmpty() && options.waits() && !context.json()) {
      FenceChecks after = measured(runner, before);
      context.show(after, page -> new FenceChecksView(after, powerCycle).resultOnto(page, before));
    }
    return code;
  }

  /** Only the server knows whether it was reset, and reports that when it has rejoined. */
  private Verdict returned(RequestRunner runner, FenceChecks before, int level) {
    if (!context.json()) {
      context.print(context.page().add("Waiting until " + node + " reports whether it was reset"));
    }
    Session session = runner.session();
    long end = System.nanoTime() + BOOT.toNanos();
    while (end - System.nanoTime() > 0) {
      Optional<FenceChecks> now =
          session
              .attempt(Endpoints.FENCE_CHECKS, new Queries.OfNode(node))
              .done()
              .filter(checks -> checks.lastTest(level).isPresent())
              .filter(checks -> !checks.lastTest(level).equals(before.lastTest(level)));
      if (now.isPresent()) {
        return now.get().isProven(level)
            ? new Verdict(true, node + " was reset by its watchdog, and has rejoined")
            : new Verdict(false, now.get().failedWatchdogText());
      }
      if (isOnline(session) && end - System.nanoTime() > TO_REPORT.toNanos()) {
        end = System.nanoTime() + TO_REPORT.toNanos();
      }
      LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
    }
    return new Verdict(
        false, node + " has not reported a reset by its watchdog; see hactl fence history");
  }

  private boolean isOnline(Session session) {
    return session
        .attempt(Endpoints.STATUS)
        .done()
        .filter(ClusterStatus::settled)
        .flatMap(status -> status.node(node))
        .filter(one -> one.standing() == Standing.MEMBER)
        .isPresent();
  }

  /** The measurement reaches the cluster state shortly after the fence. */
  private FenceChecks measured(RequestRunner runner, FenceChecks before) {
    boolean expected =
        before.checks().stream()
            .anyMatch(c -> c.identity().isPresent() && c.proof() != Proof.NOT_NEEDED);
    long end = System.nanoTime() + (expected ? TO_RECORD.toNanos() : 0);
    FenceChecks now = checks(runner);
    while (new FenceChecksView(now, powerCycle).measuredSince(before).isEmpty()
        && System.nanoTime() < end) {
      LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
      now = checks(runner);
    }
    return now;
  }

  private Optional<FenceRecord> newestFence(RequestRunner runner) {
    FenceHistory history = runner.session().ask(Endpoints.FENCE_HISTORY);
    return history.fencings().stream().filter(f -> f.node().equals(node)).findFirst();
  }

  private Verdict ended(RequestRunner runner, Optional<FenceRecord> earlier) {
    // A fence that was canceled keeps its entry in the history, and this one completes it.
    Optional<FenceRecord> fence = newestFence(runner).filter(f -> !earlier.equals(Optional.of(f)));
    if (fence.isEmpty()) {
      return new Verdict(false, node + " was not fenced; see hactl fence history");
    }
    FenceRecord done = fence.get();
    return switch (done.outcome()) {
      case CONFIRMED ->
          new Verdict(
              true,
              node
                  + " was powered off by "
                  + done.by()
                  + FenceCommands.took(done)
                  + "; the power-off was confirmed, and a power-on command was sent");
      case FAILED, UNDER_WAY -> new Verdict(false, node + " is not off: " + done.detail());
    };
  }
}
