package ha.cli.command;

import ha.api.ClusterStatus;
import ha.api.NodeStatus;
import ha.api.Order;
import ha.cli.Context;
import ha.model.NodeName;
import ha.model.snapshot.Standing;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code hactl unstandby}. */
@Command(name = "unstandby", description = "Lets a node take part again.")
final class UnstandbyCommand implements Callable<Integer> {
  private final Context context;

  @Mixin private final OrderOptions options = new OrderOptions();

  @Parameters(paramLabel = "NODE", description = "Which node.")
  private NodeName node = new NodeName("none");

  UnstandbyCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    return new OrderRunner(context, options)
        .run(new Order.StandbyOrder(node, false, Optional.empty(), options.reason()), this::back);
  }

  private Verdict back(ClusterStatus status) {
    Optional<NodeStatus> found = status.node(node);
    if (found.filter(NodeStatus::standby).isPresent()) {
      return new Verdict(false, node + " is still on standby: the definitions say so");
    }
    return found.filter(n -> n.standing() == Standing.MEMBER).isPresent()
        ? new Verdict(true, node + " takes part again")
        : new Verdict(true, node + " takes part again as soon as it is a member");
  }
}
