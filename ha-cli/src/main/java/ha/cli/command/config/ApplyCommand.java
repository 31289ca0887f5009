package ha.cli.command.config;

import ha.cli.Context;
import ha.cli.command.support.PreviewOptions;
import ha.cli.command.support.RequestOptions;
import ha.cli.input.DefinitionsFile;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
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

  @Option(
      names = "--base",
      paramLabel = "REVISION",
      description =
          "The revision that the file was made from. It is refused if another one is current.")
  private @Nullable Long base;

  @Mixin private final PreviewOptions preview = new PreviewOptions();
  @Mixin private final LossOptions losses = new LossOptions();

  public ApplyCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    DefinitionsFile file = DefinitionsFile.read(name, context);
    return new ApplyRunner(context, options, preview, Optional.ofNullable(base))
        .allowing(losses)
        .run(file, options.reason());
  }
}
