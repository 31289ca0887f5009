package ha.cli.command.fence;

import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.FenceHistory;
import ha.api.FenceHistory.FenceRecord;
import ha.api.NodeStatus;
import ha.api.Order;
import ha.api.OrderAccepted;
import ha.api.TakeoverStatus;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.support.CommandGroup;
import ha.cli.command.support.RequestOptions;
import ha.cli.command.support.RequestOutcome;
import ha.cli.command.support.RequestRunner;
import ha.cli.command.support.Verdict;
import ha.cli.text.Line;
import ha.cli.text.Table;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.Durations;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.message.Fix;
import ha.model.plan.PlannedAction.FenceMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl fence}; its longer commands have files of their own. */
public record FenceCommands(Context context) {
  public CommandLine group() {
    return CommandGroup.of(
        "fence",
        "Show, test and control fencing.",
        "use the subcommand 'history', 'test', 'confirm', 'now', 'clear', 'password', 'certificate'"
            + " or 'disk'",
        new History(),
        new Confirm(),
        new FenceTestCommand(context),
        new Now(),
        new Clear(),
        new FencePasswordCommand(context),
        new FenceCertificateCommand(context),
        new FenceDiskCommands(context).group());
  }

  /** For example {@code " in 1.8 s"}. Empty if the fence is in progress or has no duration. */
  static String took(FenceRecord fencing) {
    return fencing
        .ended()
        .filter(end -> end.isAfter(fencing.ordered()))
        .map(end -> " in " + Times.precise(Duration.between(fencing.ordered(), end)))
        .orElse("");
  }

  /** {@code hactl fence history}. */
  @Command(
      name = "history",
      description = "List fencing operations with their time, reason, device and result.")
  private final class History implements Callable<Integer> {
    @Override
    public Integer call() {
      FenceHistory history = new Session(context).ask(Endpoints.FENCE_HISTORY);
      context.show(
          history,
          page -> {
            if (history.fencings().isEmpty()) {
              page.remark("No node has been fenced.");
            }
            Table table = new Table(Table.KEEP, Table.KEEP, Table.KEEP, 1, Table.KEEP);
            for (FenceRecord fencing : history.fencings()) {
              table.row(
                  Line.of(Tone.FAINT, Times.moment(fencing.ordered(), context.zone())),
                  Line.of(Tone.STRONG, fencing.node().value()),
                  outcome(fencing),
                  Line.of(Tone.FAINT, "by " + fencing.author()),
                  Line.of(fencing.reason()).plus(Tone.FAINT, detail(fencing)));
            }
            table.onto(page, 0);
          });
      return ExitCode.OK;
    }

    private static Line outcome(FenceRecord fencing) {
      String by = fencing.by().isEmpty() ? "" : " by " + fencing.by();
      return switch (fencing.outcome()) {
        case UNDER_WAY -> Line.of(Tone.WARNING, "◐ in progress" + by);
        case CONFIRMED -> Line.GOOD.plus("off" + by + took(fencing));
        case FAILED ->
            fencing.outcomeUnknown().orElse(false)
                ? Line.of(Tone.WARNING, "▲ outcome unknown")
                : Line.of(Tone.BAD, "✖ failed" + by);
      };
    }

    private static String detail(FenceRecord fencing) {
      List<String> told = new ArrayList<>();
      if (!fencing.detail().isEmpty() && !fencing.detail().equals(fencing.reason())) {
        told.add(fencing.detail());
      }
      if (fencing.attempts() > 1) {
        told.add(fencing.attempts() + " attempts");
      }
      return told.isEmpty() ? "" : " (" + String.join(", ", told) + ")";
    }
  }

  /** {@code hactl fence confirm}. */
  @Command(
      name = "confirm",
      description =
          "Confirm manually that a lost node is powered off, when no fence device can confirm it."
              + " The node's resources then start on other nodes. A wrong confirmation can destroy"
              + " data. A reason is required.")
  private final class Confirm implements Callable<Integer> {
    private static final Duration TO_LEAD = Duration.ofSeconds(10);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(200);

    @Mixin private final RequestOptions options = new RequestOptions();

    @Parameters(
        paramLabel = "NODE",
        description = "The node that you have verified to be powered off.")
    private NodeName node = new NodeName("none");

    @Option(
        names = "--accept-data-loss",
        description =
            "Take over even if the node may have written to its volumes after the takeover window.")
    private boolean acceptDataLoss;

    @Option(
        names = "--ignore-power-state",
        description =
            "Continue even if the node's fence device reports that it is powered on. If the node is"
                + " really running, data can be destroyed.")
    private boolean ignorePowerState;

    @Override
    public Integer call() throws InterruptedException {
      RequestRunner runner = new RequestRunner(context, options);
      String reason = runner.requiredReason("how you made sure that " + node + " is off");
      List<String> consequences =
          new ArrayList<>(
              List.of(
                  "After your confirmation, the resources of " + node + " start on other nodes.",
                  "If "
                      + node
                      + " is still running, two nodes write to the same disks and data is lost.",
                  "Make sure that it is powered off, not just unresponsive."));
      if (acceptDataLoss) {
        runner
            .session()
            .status()
            .quorum()
            .takeover()
            .flatMap(TakeoverStatus::possibleLoss)
            .ifPresent(loss -> consequences.add("The takeover window has ended: " + loss + "."));
      }
      runner.confirm(consequences, "Is " + node + " definitely powered off?");
      Optional<Boolean> accepts = Optional.of(true).filter(_ -> acceptDataLoss);
      OrderAccepted accepted =
          runner
              .session()
              .order(
                  new Order.FenceConfirmOrder(
                      node, reason, accepts, Optional.of(true).filter(_ -> ignorePowerState)));
      String off = node + " is confirmed off";
      if (options.waits()) {
        ClusterStatus status = onceLed(runner.session());
        if (status.leader().isEmpty()) {
          String text = off + "; this node is still waiting: " + wayOut(status);
          return runner.finish(
              new RequestOutcome(true, false, text, accepted.cursor(), status.problems()),
              Duration.ZERO);
        }
      }
      return runner.follow(accepted.cursor(), accepted.text(), Verdict.settled(off));
    }

    /**
     * Waits briefly for a leader, and returns the status. The confirmation may be enough for an
     * election. If it is not, the cluster would never settle, so the wait is limited.
     */
    private ClusterStatus onceLed(Session session) throws InterruptedException {
      Duration timeout = Durations.min(options.timeout(), TO_LEAD);
      long began = System.nanoTime();
      ClusterStatus status = session.status();
      while (status.leader().isEmpty() && System.nanoTime() - began < timeout.toNanos()) {
        Thread.sleep(BETWEEN_LOOKS);
        status = session.status();
      }
      return status;
    }

    private static String wayOut(ClusterStatus status) {
      return status
          .quorum()
          .waiting()
          .map(waiting -> Fix.text(waiting.fixes()))
          .filter(way -> !way.isEmpty())
          .orElse("hactl status");
    }
  }

  /** {@code hactl fence clear}. */
  @Command(
      name = "clear",
      description =
          "Allow the cluster to use a node's fence devices again after they were suspected of"
              + " controlling another server.")
  private final class Clear implements Callable<Integer> {
    @Mixin private final RequestOptions options = new RequestOptions();

    @Parameters(paramLabel = "NODE", description = "The node whose devices you have verified.")
    private NodeName node = new NodeName("none");

    @Override
    public Integer call() {
      RequestRunner runner = new RequestRunner(context, options);
      String reason = runner.requiredReason("how you verified the fence devices of " + node);
      runner.confirm(
          List.of(
              "If a device controls another server, the next fencing operation will power off that"
                  + " server."),
          "Do these fence devices belong to " + node + "?");
      OrderAccepted accepted = runner.session().order(new Order.FenceClearOrder(node, reason));
      return runner.finish(
          new RequestOutcome(true, true, accepted.text(), accepted.cursor(), List.of()),
          Duration.ZERO);
    }
  }

  /** {@code hactl fence now}. */
  @Command(
      name = "now",
      description = "Power a node off and on again. Its resources start on other nodes.")
  private final class Now implements Callable<Integer> {
    @Mixin private final RequestOptions options = new RequestOptions();

    @Parameters(paramLabel = "NODE", description = "Name of the node.")
    private NodeName node = new NodeName("none");

    @Option(names = "--off", description = "Leave the node powered off.")
    private boolean off;

    @Override
    public Integer call() {
      RequestRunner runner = new RequestRunner(context, options);
      String reason = runner.requiredReason("fencing kills all resources on " + node);
      ClusterStatus status = runner.session().status();
      Order order = new Order.FenceOrder(node, off ? FenceMode.OFF : FenceMode.REBOOT, reason);
      Verdict.Test fenced =
          Verdict.fenced(
              node, status.node(node).map(NodeStatus::incarnation).orElse(Incarnation.UNKNOWN));
      return status.leader().isEmpty()
              && status.nodes().size() - status.witnesses().size() == 2
              && (options.yes() || runner.canAsk())
          ? withoutLeader(runner, order, fenced)
          : runner.runDisruptive(order, "Fence " + node + " now?", fenced);
    }

    /** There is no preview, and the daemon answers when the node is off. */
    private int withoutLeader(RequestRunner runner, Order order, Verdict.Test fenced) {
      runner.confirm(
          List.of(
              node + " is unreachable, but may still be running its resources.",
              "If it may have newer data, they do not fail over to this node."),
          "Fence " + node + " now?");
      OrderAccepted accepted = runner.session().order(order);
      if (runner.session().status().leader().isPresent()) {
        // A leader that was elected meanwhile may only have recorded the request.
        return runner.follow(accepted.cursor(), accepted.text(), fenced);
      }
      return runner.finish(
          new RequestOutcome(true, false, accepted.text(), accepted.cursor(), List.of()),
          Duration.ZERO);
    }
  }
}
