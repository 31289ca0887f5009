package ha.cli.command.agent;

import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.command.Commands;
import ha.model.Durations;
import ha.model.MonoTime;
import java.io.PrintStream;

/**
 * Prints each command with its output and exit status. Omits the environment, which may contain
 * secrets.
 */
record TracingCommands(Commands commands, PrintStream out) implements Commands {
  @Override
  public CommandOutcome run(Command command, MonoTime deadline) throws InterruptedException {
    out.println("+ " + String.join(" ", command.arguments()));
    CommandOutcome outcome = commands.run(command, deadline);
    outcome.output().lines().forEach(line -> out.println("| " + line));
    out.println("= " + ending(outcome));
    return outcome;
  }

  private static String ending(CommandOutcome outcome) {
    return switch (outcome) {
      case CommandOutcome.Exited exited ->
          "exit code " + exited.code() + " after " + Durations.rounded(exited.took());
      case CommandOutcome.Signalled signalled -> "killed by signal " + signalled.signal();
      case CommandOutcome.Expired expired ->
          "killed when the timeout expired; these processes were still running: "
              + String.join(", ", expired.running());
      case CommandOutcome.NotStarted not -> "not started: " + not.reason();
    };
  }
}
