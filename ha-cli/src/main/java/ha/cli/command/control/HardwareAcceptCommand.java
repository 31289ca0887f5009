package ha.cli.command.control;

import ha.api.Order;
import ha.api.OrderAccepted;
import ha.cli.Context;
import ha.cli.command.support.CommandGroup;
import ha.cli.command.support.RequestOptions;
import ha.cli.command.support.RequestOutcome;
import ha.cli.command.support.RequestRunner;
import ha.model.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code hactl hardware accept}. */
@Command(
    name = "accept",
    description =
        "Accept that the missing parts of a node were removed or replaced, and stop reporting"
            + " them.",
    footer = {"", "Example: hactl hardware accept bob --reason 'replaced a disk'"})
public final class HardwareAcceptCommand implements Callable<Integer> {
  private final Context context;

  @Mixin private final RequestOptions options = new RequestOptions();

  @Parameters(paramLabel = "NODE", description = "The node whose hardware you have changed.")
  private NodeName node = new NodeName("none");

  private HardwareAcceptCommand(Context context) {
    this.context = context;
  }

  /** {@code hactl hardware}. */
  public static CommandLine group(Context context) {
    return CommandGroup.of(
        "hardware",
        "Accept changes to the hardware of a node.",
        "use the subcommand 'accept NODE'",
        new HardwareAcceptCommand(context));
  }

  @Override
  public Integer call() {
    RequestRunner runner = new RequestRunner(context, options);
    OrderAccepted accepted =
        runner.session().order(new Order.HardwareAcceptOrder(node, options.reason()));
    return runner.finish(
        new RequestOutcome(true, true, accepted.text(), accepted.cursor(), List.of()),
        Duration.ZERO);
  }
}
