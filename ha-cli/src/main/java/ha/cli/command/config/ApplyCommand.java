package ha.cli.command.config;

import ha.cli.Context;
import ha.cli.command.support.PreviewOptions;
import ha.cli.command.support.RequestOptions;
import ha.cli.input.DefinitionsFile;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code hactl apply}. */
@Command(
    name = "apply",
    description = "Apply a configuration file. Shows the diff and the planned actions first.")
public final class ApplyCommand implements Callable<Integer> {
  private final Context context;

  @Mixin private final RequestOptions options = new RequestOptions();

  @Parameters(paramLabel = "FILE", description = "Configuration file, or - for standard input.")
  private String name = "-";

  @Mixin private final PreviewOptions preview = new PreviewOptions();
  @Mixin private final RemovalOptions removals = new RemovalOptions();

  public ApplyCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    DefinitionsFile file = DefinitionsFile.read(name, context);
    return new ApplyRunner(context, options, preview, Optional.empty())
        .allowing(removals)
        .run(file, options.reason());
  }
}
