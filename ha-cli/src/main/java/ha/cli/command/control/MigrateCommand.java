package ha.cli.command.control;

import ha.api.Endpoints;
import ha.api.NodeAttributes;
import ha.api.Order;
import ha.api.Reply;
import ha.cli.Context;
import ha.cli.Session;
import ha.cli.command.support.RequestOptions;
import ha.cli.command.support.RequestRunner;
import ha.cli.command.support.Verdict;
import ha.cli.status.MigrationText;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.vm.MigrationProgress;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** {@code hactl migrate}. */
public final class MigrateCommand implements Callable<Integer> {
  private final Context context;

  private final RequestOptions options = new RequestOptions();
  private final PositionalParamSpec what =
      PositionalParamSpec.builder()
          .type(ResourceId.class)
          .required(true)
          .paramLabel("RESOURCE")
          .description("Resource to move.")
          .build();
  private final OptionSpec to =
      OptionSpec.builder("--to")
          .type(NodeName.class)
          .paramLabel("NODE")
          .description("Target node (default: the best other node).")
          .build();

  public MigrateCommand(Context context) {
    this.context = context;
  }

  /** The command with its options. */
  public CommandSpec spec() {
    CommandSpec spec = CommandSpec.wrapWithoutInspection(this).name("migrate");
    spec.usageMessage()
        .description(
            "Move a resource to another node.",
            "Uses live migration if the resource supports it. Otherwise the resource is stopped and"
                + " started, and in an interactive session the command asks for confirmation first."
                + " No constraint is left behind.");
    options.addTo(spec);
    return spec.addPositional(what).addOption(to);
  }

  @Override
  public Integer call() {
    RequestRunner runner = new RequestRunner(context, options);
    ResourceId resource = what.getValue();
    Optional<NodeName> target = Optional.ofNullable(to.getValue());
    Verdict.Test moved = Verdict.moved(resource, target, runner.session().status());
    return runner.runAskingOnTerminal(
        new Order.MigrateOrder(resource, target, Optional.empty(), options.reason()),
        "Move " + resource + "?",
        status -> withPause(runner.session(), resource, moved.of(status)));
  }

  private Verdict withPause(Session session, ResourceId resource, Verdict verdict) {
    if (!verdict.ok()
        || context.json()
        || !(session.attempt(Endpoints.ATTRIBUTES)
            instanceof Reply.Done<NodeAttributes>(NodeAttributes all))) {
      return verdict;
    }
    return MigrationProgress.lastPause(all.nodes(), resource)
        .map(pause ->
            new Verdict(
                true,
                verdict.text()
                    + "; in its last live migration, it was "
                    + MigrationText.pause(pause),
                verdict.causes()))
        .orElse(verdict);
  }
}
