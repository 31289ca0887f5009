package ha.cli.command.control;
import ha.cli.command.support.Verdict;
import ha.cli.command.support.RequestRunner;
import ha.cli.command.support.RequestOptions;

import ha.api.Order;
import ha.cli.Context;
import ha.model.NodeName;
import ha.model.ResourceId;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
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
          .description("What to move.")
          .build();
  private final OptionSpec to =
      OptionSpec.builder("--to")
          .type(NodeName.class)
          .paramLabel("NODE")
          .description("Where to (else wherever is best).")
          .build();

  public MigrateCommand(Context context) {
    this.context = context;
  }

  /** The command with its options. */
  public CommandSpec spec() {
    CommandSpec spec = CommandSpec.wrapWithoutInspection(this).name("migrate");
    spec.usageMessage()
        .description(
            "Moves a resource to another node: live where it can, else stopped and started there.",
            "Leaves nothing behind: no constraint, no preference.");
    options.addTo(spec);
    return spec.addPositional(what).addOption(to);
  }

  @Override
  public Integer call() {
    RequestRunner runner = new RequestRunner(context, options);
    ResourceId resource = what.getValue();
    Optional<NodeName> target = Optional.ofNullable(to.getValue());
    // Where it ran counts only if any other place will do.
    SortedSet<NodeName> before =
        target.isPresent() ? new TreeSet<>() : Verdict.running(runner.session().status(), resource);
    return runner.run(
        new Order.MigrateOrder(resource, target, Optional.empty(), options.reason()),
        Verdict.moved(resource, target, before));
  }
}
