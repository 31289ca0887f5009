package ha.agents.command;

import ha.model.FixedMap;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A program to run. Secrets belong into the environment, never into the arguments, which every user
 * of the machine can read.
 *
 * @param arguments the program's path and its arguments, passed as they are
 * @param environment all of it; nothing is inherited
 * @param errorsToo whether what it writes to its error output is captured along with the rest, else
 *     it is dropped and the normal output is {@linkplain #forParsing never shortened}
 */
public record Command(
    List<String> arguments,
    SortedMap<String, String> environment,
    Optional<Path> directory,
    boolean errorsToo) {
  public Command {
    if (arguments.isEmpty()) {
      throw new IllegalArgumentException("a command needs a program");
    }
    arguments = List.copyOf(arguments);
    environment = FixedMap.copyOf(environment);
  }

  /** One whose normal and error output are captured together. */
  public static Command of(List<String> arguments, SortedMap<String, String> environment) {
    return new Command(arguments, environment, Optional.empty(), true);
  }

  /**
   * The same command for a caller that parses the output. Error output is dropped. With exit code 0
   * the output is complete; a program that writes more than 4 MiB counts as failed.
   */
  public Command forParsing() {
    return new Command(arguments, environment, directory, false);
  }

  /** The program alone: arguments and environment are not for logs. */
  @Override
  public String toString() {
    return arguments.getFirst();
  }
}
