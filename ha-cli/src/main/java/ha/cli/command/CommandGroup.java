package ha.cli.command;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Commands that do nothing themselves and only hold others. */
enum CommandGroup {
  CONFIG(
      "config",
      "The definitions in force, and those before.",
      "say show, diff, history or rollback"),
  TICKET(
      "ticket",
      "Whether this site may run what needs a ticket; status shows which it holds.",
      "say grant, standby or revoke"),
  FENCE(
      "fence",
      "Fencing: what was done, and what only a person can do.",
      "say history, test, confirm, now, password or disk"),
  FENCE_DISK(
      "disk",
      "Shared disks with message slots, for devices of agent disk.",
      "say create, list or clear"),
  KEY(
      "key",
      "The cluster's key, and those with which the nodes prove their names.",
      "say show, accept or renew"),
  AGENTS("agents", "The agents of this machine: what can be managed.", "say list, show or test"),
  AGENT("agent", "Runs the agent of one resource by hand.", "say run RESOURCE OPERATION"),
  DRBD(
      "drbd",
      "Replicated volumes: both sides of each, and what to do.",
      "say status, resolve or fence-peer");

  private final String word;
  private final String description;
  private final String hint;

  CommandGroup(String word, String description, String hint) {
    this.word = word;
    this.description = description;
    this.hint = hint;
  }

  /** The group as a command that holds {@code commands}. */
  CommandLine with(Object... commands) {
    CommandLine line = new CommandLine(new Alone(hint));
    line.getCommandSpec().name(word).usageMessage().description(description);
    for (Object command : commands) {
      line.addSubcommand(command);
    }
    return line;
  }

  /** What runs when none of the group's commands is named. */
  @Command
  private static final class Alone implements Runnable {
    private final String hint;

    @Spec private CommandSpec spec = CommandSpec.create();

    Alone(String hint) {
      this.hint = hint;
    }

    @Override
    public void run() {
      throw new ParameterException(spec.commandLine(), hint);
    }
  }
}
