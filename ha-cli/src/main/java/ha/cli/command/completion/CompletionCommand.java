package ha.cli.command.completion;

import ha.api.ClusterStatus;
import ha.api.RequestError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Hactl;
import ha.cli.Session;
import ha.cli.command.support.SimilarNames;
import ha.model.message.Fix;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code hactl completion}. */
@Command(
    name = "completion",
    description = {
      "Print a shell completion script for commands, options, and the names of nodes and"
          + " resources.",
      "In bash, run: source <(hactl completion bash). In zsh, run the same command with 'zsh'"
          + " instead of 'bash'.",
      "In fish, run: hactl completion fish | source."
    })
public final class CompletionCommand implements Callable<Integer> {
  private final Context context;

  @Parameters(
      paramLabel = "bash|zsh|fish|names",
      description =
          "Name of the shell. The completion scripts pass the special value 'names' to get the"
              + " names of nodes and resources.")
  private String what = "";

  public CompletionCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    context
        .out()
        .print(
            switch (what) {
              case "bash", "zsh" -> BashCompletion.script(Hactl.commands());
              case "fish" -> FishCompletion.script(Hactl.commands());
              case "names" -> names(new Session(context).status());
              default ->
                  throw new CommandFailure(
                      RequestError.INVALID_ARGUMENT,
                      "no completion for '" + what + "'",
                      Fix.advice("use bash, zsh or fish"));
            });
    return ExitCode.OK;
  }

  /** One name on each line, prefixed with its placeholder, NODE or RESOURCE. */
  private static String names(ClusterStatus status) {
    StringBuilder lines = new StringBuilder();
    SimilarNames.nodes(status).forEach(name -> lines.append("NODE ").append(name).append('\n'));
    SimilarNames.resources(status)
        .forEach(name -> lines.append("RESOURCE ").append(name).append('\n'));
    return lines.toString();
  }
}
