package ha.cli.command.support;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command that does nothing itself and only holds others. */
@Command
public final class CommandGroup implements Runnable {
  private final String hint;

  @Spec private CommandSpec spec = CommandSpec.create();

  private CommandGroup(String hint) {
    this.hint = hint;
  }

  /**
   * Creates a group of subcommands.
   *
   * @param hint the error message if no subcommand is given
   */
  public static CommandLine of(String name, String description, String hint, Object... commands) {
    CommandLine line = new CommandLine(new CommandGroup(hint));
    line.getCommandSpec().name(name).usageMessage().description(description);
    for (Object command : commands) {
      line.addSubcommand(command);
    }
    return line;
  }

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), hint);
  }
}
