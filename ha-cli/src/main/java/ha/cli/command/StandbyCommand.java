package ha.cli.command;

import ha.api.Order;
import ha.cli.Context;
import ha.model.NodeName;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code hactl standby}. */
@Command(
    name = "standby",
    description = "Moves everything off a node and keeps it free, until unstandby or a time.")
final class StandbyCommand implements Callable<Integer> {
  private final Context context;

  @Mixin private final OrderOptions options = new OrderOptions();

  @Parameters(paramLabel = "NODE", description = "Which node.")
  private NodeName node = new NodeName("none");

  @Mixin private final UntilOption until = new UntilOption();

  StandbyCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    return new OrderRunner(context, options)
        .runDisruptive(
            new Order.StandbyOrder(node, true, until.moment(context), options.reason()),
            "Put " + node + " in standby?",
            Verdict.emptied(node));
  }
}
