package ha.cli;

import ha.api.ApiError;
import ha.model.Phrases;
import ha.model.message.Fix;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code hactl help}. picocli's own help command would clash with the inherited -h option. */
@Command(name = "help", helpCommand = true, description = "Show the help for a command.")
final class HelpCommand implements Callable<Integer> {
  @Parameters(
      arity = "0..*",
      paramLabel = "COMMAND",
      description = "The command, such as 'migrate' or 'config diff' (default: list all commands).")
  private List<String> names = new ArrayList<>();

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() {
    CommandLine line = spec.root().commandLine();
    for (String name : names) {
      if (line.getSubcommands().isEmpty()) {
        break; // The remaining words are arguments, as in "import pacemaker".
      }
      CommandLine named = line.getSubcommands().get(name);
      if (named == null) {
        throw new CommandFailure(
            ApiError.of(
                    ApiError.Kind.USAGE,
                    CommandError.INVALID_COMMAND,
                    "there is no command '" + name + "'",
                    Fix.hactl("--help"))
                .at("", Phrases.perhaps(name, line.getSubcommands().keySet(), "")));
      }
      line = named;
    }
    line.usage(line.getOut());
    return ExitCode.OK;
  }
}
