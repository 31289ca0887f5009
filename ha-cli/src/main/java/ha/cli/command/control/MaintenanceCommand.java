package ha.cli.command.control;
import ha.cli.command.support.Verdict;
import ha.cli.command.support.UntilOption;
import ha.cli.command.support.SimilarNames;
import ha.cli.command.support.RequestRunner;
import ha.cli.command.support.RequestOptions;

import ha.api.ApiError.Kind;
import ha.api.ClusterStatus;
import ha.api.NodeStatus;
import ha.api.Order;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.status.StatusLookup;
import ha.model.NodeName;
import ha.model.ResourceId;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code hactl maintenance}. */
@Command(
    name = "maintenance",
    description =
        "Hands off: nothing is started, stopped or fenced, of the whole cluster, a node or a"
            + " resource.")
public final class MaintenanceCommand implements Callable<Integer> {
  private final Context context;

  @Mixin private final RequestOptions options = new RequestOptions();

  @Parameters(index = "0", paramLabel = "on|off", description = "Hands off, or on again.")
  private String onOrOff = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NODE|RESOURCE",
      description = "Else the whole cluster. node/NAME and resource/NAME where both exist.")
  private String name = "";

  @Mixin private final UntilOption until = new UntilOption();

  public MaintenanceCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    if (!isSwitch(onOrOff)) {
      throw new CommandFailure(
          Kind.USAGE, "'" + onOrOff + "' stands where on or off is expected", meant());
    }
    boolean on = onOrOff.equalsIgnoreCase("on");
    RequestRunner runner = new RequestRunner(context, options);
    Target target = name.isEmpty() ? Target.CLUSTER : target(runner.session().status());
    String what = name.isEmpty() ? "the cluster" : name.substring(name.indexOf('/') + 1);
    return runner.run(
        new Order.MaintenanceOrder(
            target.node(), target.resource(), on, until.moment(context), options.reason()),
        on ? Verdict.settled("hands off " + what) : status -> handsOn(status, target, what));
  }

  private static boolean isSwitch(String word) {
    return word.equalsIgnoreCase("on") || word.equalsIgnoreCase("off");
  }

  /** Of who has left the first word out, or said it last, or mistyped it. */
  private String meant() {
    if (isSwitch(name)) {
      return "hactl maintenance " + name + " " + onOrOff;
    }
    return "hactl maintenance on %1$s, or to end it: hactl maintenance off %1$s"
        .formatted(name.isEmpty() ? onOrOff : name);
  }

  /** The definitions may say maintenance as well, and that for a greater part of the cluster. */
  private static Verdict handsOn(ClusterStatus status, Target target, String what) {
    boolean off =
        status.maintenance()
            || target.node().flatMap(status::node).filter(NodeStatus::maintenance).isPresent()
            || target
                .resource()
                .flatMap(r -> StatusLookup.resource(status, r))
                .filter(r -> !r.managed())
                .isPresent();
    return off
        ? new Verdict(
            false, "still hands off " + what + ": the definitions say so, or a greater maintenance")
        : new Verdict(true, what + " is looked after again");
  }

  /** What the name means. */
  private record Target(Optional<NodeName> node, Optional<ResourceId> resource) {
    static final Target CLUSTER = new Target(Optional.empty(), Optional.empty());
  }

  private Target target(ClusterStatus status) {
    String plain = name.replaceFirst("^(node|resource)/", "");
    boolean node = !name.startsWith("resource/") && SimilarNames.nodes(status).contains(plain);
    boolean resource = !name.startsWith("node/") && SimilarNames.resources(status).contains(plain);
    if (node && resource) {
      throw new CommandFailure(
          Kind.USAGE,
          "'" + plain + "' is the name of a node and of a resource",
          "",
          "node/" + plain + " or resource/" + plain,
          "say which");
    }
    if (!node && !resource) {
      throw SimilarNames.notFound(plain, status);
    }
    return node
        ? new Target(Optional.of(new NodeName(plain)), Optional.empty())
        : new Target(Optional.empty(), Optional.of(new ResourceId(plain)));
  }
}
