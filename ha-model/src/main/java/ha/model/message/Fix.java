package ha.model.message;

import ha.model.Shell;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A suggested fix: an instruction, a command, or an instruction that leads to a command.
 *
 * @param instruction what to do or check first; may be empty
 * @param command the program and its arguments; empty if no command helps. An argument in capital
 *     letters, such as {@code FILE}, is a placeholder.
 */
public record Fix(String instruction, List<String> command) {
  public Fix {
    command = List.copyOf(command);
  }

  /** A fix for which there is no command. */
  public static Fix advice(String instruction) {
    return new Fix(instruction, List.of());
  }

  /** A command of any program. */
  public static Fix run(Object... command) {
    return new Fix("", Arrays.stream(command).map(Object::toString).toList());
  }

  /** A command of {@code hactl}. */
  public static Fix hactl(Object... arguments) {
    return run("hactl").with(arguments);
  }

  /** The same command with more arguments. */
  public Fix with(Object... arguments) {
    return new Fix(
        instruction,
        Stream.concat(command.stream(), Arrays.stream(arguments)).map(Object::toString).toList());
  }

  /** The same command after an instruction, such as "fix the cause, then run". */
  public Fix after(String first) {
    return new Fix(first, command);
  }

  /** Whether this is the {@code hactl} command that starts with these arguments. */
  public boolean isHactl(String... arguments) {
    List<String> start = hactl((Object[]) arguments).command;
    return command.size() >= start.size() && command.subList(0, start.size()).equals(start);
  }

  /** For users, with a command that can be pasted into a shell. */
  public String text() {
    String line = command.stream().map(Fix::quoted).collect(Collectors.joining(" "));
    return instruction.isEmpty() || line.isEmpty() ? instruction + line : instruction + ": " + line;
  }

  /** Alternatives as one text. */
  public static String text(List<Fix> fixes) {
    return fixes.stream().map(Fix::text).collect(Collectors.joining("; or "));
  }

  private static String quoted(String argument) {
    return argument.matches("--?[a-zA-Z][\\w-]*") ? argument : Shell.word(argument);
  }
}
