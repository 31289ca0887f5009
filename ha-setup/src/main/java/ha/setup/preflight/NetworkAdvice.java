package ha.setup.preflight;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The changes that a server's network needs for VMs.
 *
 * @param notes the explanation; empty if nothing is missing
 * @param commands the lines of a shell script, whose changes take effect at the next boot
 */
public record NetworkAdvice(List<String> notes, List<String> commands) {
  static final NetworkAdvice NONE = new NetworkAdvice(List.of(), List.of());

  static NetworkAdvice note(String text) {
    return new NetworkAdvice(List.of(text), List.of());
  }

  /** A command that gets the lines as its input, without any expansion by the shell. */
  static NetworkAdvice command(String command, List<String> input) {
    List<String> lines = new ArrayList<>(List.of(command + " <<'END'"));
    lines.addAll(input);
    lines.add("END");
    return new NetworkAdvice(List.of(), lines);
  }

  static NetworkAdvice command(String command) {
    return new NetworkAdvice(List.of(), List.of(command));
  }

  NetworkAdvice and(NetworkAdvice more) {
    return new NetworkAdvice(
        Stream.concat(notes.stream(), more.notes.stream()).toList(),
        Stream.concat(commands.stream(), more.commands.stream()).toList());
  }
}
