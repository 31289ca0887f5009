package ha.cli.command.config;
import ha.cli.command.support.PreviewOptions;
import ha.cli.command.support.RequestOptions;

import ha.cli.Context;
import ha.cli.input.DefinitionsFile;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code hactl apply}. */
@Command(
    name = "apply",
    description = "Puts a file of definitions in force; shows first what that changes and causes.")
public final class ApplyCommand implements Callable<Integer> {
  private final Context context;

  @Mixin private final RequestOptions options = new RequestOptions();

  @Parameters(paramLabel = "FILE", description = "The file, or - for the input.")
  private String name = "-";

  @Mixin private final PreviewOptions preview = new PreviewOptions();

  public ApplyCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    DefinitionsFile file = DefinitionsFile.read(name, context);
    ApplyRunner runner = new ApplyRunner(context, options);
    return runner.run(file, options.reason(), preview);
  }
}
