package ha.cli.command;

import ha.api.ClusterStatus;
import ha.api.ClusterStatus.Waiting;
import ha.api.Order;
import ha.api.OrderAccepted;
import ha.cli.Context;
import ha.cli.Session;
import ha.model.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code hactl fence confirm}. */
@Command(
    name = "confirm",
    description =
        "Says that a lost node is off, when no device can. What it held is then started elsewhere.")
final class FenceConfirmCommand implements Callable<Integer> {
  private static final Duration TO_LEAD = Duration.ofSeconds(10);
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(200);

  private final Context context;

  @Mixin private final OrderOptions options = new OrderOptions();

  @Parameters(paramLabel = "NODE", description = "The node that you have seen to be off.")
  private NodeName node = new NodeName("none");

  FenceConfirmCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() throws InterruptedException {
    OrderRunner runner = new OrderRunner(context, options);
    String reason = runner.requiredReason("how you made sure that " + node + " is off");
    runner.confirm(
        List.of(
            "On your word, what " + node + " held is started elsewhere.",
            "If " + node + " still runs, both sides write to the same disks and data is lost.",
            "Make sure that its power is off, not only that it does not answer."),
        "Is " + node + " certainly off?");
    OrderAccepted accepted = runner.session().order(new Order.FenceConfirmOrder(node, reason));
    String off = node + " counts as off";
    if (options.waits()) {
      ClusterStatus status = onceLed(runner.session());
      if (status.leader().isEmpty()) {
        String text = off + "; this node still waits: " + wayOut(status);
        return runner.finish(
            new OrderOutcome(true, false, text, accepted.cursor(), status.problems()),
            Duration.ZERO);
      }
    }
    return runner.follow(accepted.cursor(), accepted.text(), Verdict.settled(off));
  }

  /**
   * The cluster as soon as it is led. The word may be all that a node waited for to lead; if it was
   * not, nothing would ever settle, and the cluster is given as it is after a while.
   */
  private ClusterStatus onceLed(Session session) throws InterruptedException {
    Duration patience = options.timeout().compareTo(TO_LEAD) < 0 ? options.timeout() : TO_LEAD;
    long began = System.nanoTime();
    ClusterStatus status = session.status();
    while (status.leader().isEmpty() && System.nanoTime() - began < patience.toNanos()) {
      Thread.sleep(BETWEEN_LOOKS);
      status = session.status();
    }
    return status;
  }

  private static String wayOut(ClusterStatus status) {
    return status
        .quorum()
        .waiting()
        .map(Waiting::wayOut)
        .filter(way -> !way.isEmpty())
        .orElse("hactl status");
  }
}
