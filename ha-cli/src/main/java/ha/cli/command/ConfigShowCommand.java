package ha.cli.command;

import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.model.ledger.Revision;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code hactl config show}. */
@Command(name = "show", description = "Prints the definitions as they were applied.")
final class ConfigShowCommand implements Callable<Integer> {
  private final Context context;

  @Parameters(arity = "0..1", paramLabel = "REVISION", description = "Else the one in force.")
  private @Nullable Long revision;

  ConfigShowCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    Revision found = new Session(context).revision(Optional.ofNullable(revision));
    if (context.json()) {
      context.printJson(found);
    } else if (context.surroundings().outputIsTerminal()) {
      context.print(context.page().verbatim(found.yaml()));
    } else {
      // A file that is edited and applied again: each letter counts, whatever the locale.
      context.out().writeBytes(found.yaml().getBytes(StandardCharsets.UTF_8));
    }
    return ExitCode.OK;
  }
}
