package ha.agents.command;

import ha.model.FixedMap;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A program to run. Pass secrets in the environment, because every local user can read the
 * arguments.
 *
 * @param arguments the program's path and its arguments, passed unchanged
 * @param environment the complete environment; nothing is inherited
 * @param errorsToo whether standard error is captured too. If false, it is dropped, and standard
 *     output is {@linkplain #forParsing never shortened}.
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

  /** A command whose standard output and standard error are captured together. */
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

  /** Only the program name, because arguments and environment must not be logged. */
  @Override
  public String toString() {
    return arguments.getFirst();
  }
}
