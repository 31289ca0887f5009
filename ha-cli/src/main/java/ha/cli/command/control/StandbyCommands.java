package ha.cli.command.control;

import ha.api.ClusterStatus;
import ha.api.NodeStatus;
import ha.api.Order;
import ha.cli.Context;
import ha.cli.command.support.RequestOptions;
import ha.cli.command.support.RequestRunner;
import ha.cli.command.support.UntilOption;
import ha.cli.command.support.Verdict;
import ha.model.NodeName;
import ha.model.snapshot.Standing;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code hactl standby} and {@code hactl unstandby}. */
public record StandbyCommands(Context context) {
  /** {@code hactl standby}. */
  @Command(
      name = "standby",
      description =
          "Put a node in standby: its resources move to other nodes, and it runs only its DRBD"
              + " replicas until you run 'hactl unstandby'.")
  public final class Standby implements Callable<Integer> {
    @Mixin private final RequestOptions options = new RequestOptions();

    @Parameters(paramLabel = "NODE", description = "Node to put in standby.")
    private NodeName node = new NodeName("none");

    @Mixin private final UntilOption until = new UntilOption();

    @Override
    public Integer call() {
      return new RequestRunner(context, options)
          .runDisruptive(
              new Order.StandbyOrder(node, true, until.moment(context), options.reason()),
              "Put " + node + " in standby?",
              Verdict.emptied(node));
    }
  }

  /** {@code hactl unstandby}. */
  @Command(
      name = "unstandby",
      description =
          "Take a node out of standby, so that it can run resources again. The VMs that the standby"
              + " has moved return by live migration.")
  public final class Unstandby implements Callable<Integer> {
    @Mixin private final RequestOptions options = new RequestOptions();

    @Parameters(paramLabel = "NODE", description = "Node to take out of standby.")
    private NodeName node = new NodeName("none");

    @Override
    public Integer call() {
      return new RequestRunner(context, options)
          .run(new Order.StandbyOrder(node, false, Optional.empty(), options.reason()), this::back);
    }

    private Verdict back(ClusterStatus status) {
      Optional<NodeStatus> found = status.node(node);
      if (found.filter(NodeStatus::standby).isPresent()) {
        return new Verdict(
            false,
            node
                + " is still in standby, because standby is set for this node in the"
                + " configuration");
      }
      return found.filter(n -> n.standing() == Standing.MEMBER).isPresent()
          ? new VmReturn(
                  context,
                  node,
                  Optional.of(options.timeout()).filter(_ -> options.hasOwnTimeout()))
              .await(status)
          : new Verdict(true, node + " can run resources again when it is back online");
    }
  }
}
