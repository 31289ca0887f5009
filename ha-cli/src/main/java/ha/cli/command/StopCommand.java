package ha.cli.command;

import ha.api.Order;
import ha.cli.Context;
import ha.model.ResourceId;
import ha.model.Role;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code hactl stop}. */
@Command(
    name = "stop",
    description = "Stops a resource, and what depends on it, until it is started again.")
final class StopCommand implements Callable<Integer> {
  private final Context context;

  @Mixin private final OrderOptions options = new OrderOptions();

  @Parameters(paramLabel = "RESOURCE", description = "What to stop.")
  private ResourceId resource = new ResourceId("none");

  @Mixin private final UntilOption until = new UntilOption();

  StopCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    return new OrderRunner(context, options)
        .runDisruptive(
            new Order.TargetRoleOrder(
                resource, Role.STOPPED, until.moment(context), options.reason()),
            "Stop " + resource + "?",
            Verdict.stopped(resource));
  }
}
