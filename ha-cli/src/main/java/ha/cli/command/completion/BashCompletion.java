package ha.cli.command.completion;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Generates the completion script for bash, which zsh uses through {@code bashcompinit}. It inserts
 * a table of the commands into the function in {@code completion.bash}.
 */
final class BashCompletion {
  private BashCompletion() {}

  static String script(CommandSpec root) {
    List<String> rows = new ArrayList<>();
    rows("", root, rows);
    return function().replace("# TABLE\n", String.join("", rows));
  }

  private static String function() {
    try (InputStream in =
        Objects.requireNonNull(BashCompletion.class.getResourceAsStream("completion.bash"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** {@code 'fence now') commands='' options='--off --reason=TEXT' arguments='NODE' ;;}. */
  private static void rows(String path, CommandSpec spec, List<String> rows) {
    String options =
        spec.options().stream()
            .flatMap(option -> Stream.of(option.names()).map(name -> name + value(option)))
            .collect(Collectors.joining(" "));
    String arguments =
        spec.positionalParameters().stream()
            .map(parameter -> kinds(parameter) + (parameter.arity().max() > 1 ? "..." : ""))
            .collect(Collectors.joining(" "));
    String commands = String.join(" ", spec.subcommands().keySet());
    rows.add(
        "    '%s') commands='%s' options='%s' arguments='%s' ;;\n"
            .formatted(path, commands, options, arguments));
    for (CommandLine command : spec.subcommands().values().stream().distinct().toList()) {
      CommandSpec inner = command.getCommandSpec();
      for (String name : inner.names()) {
        rows((path + " " + name).strip(), inner, rows);
      }
    }
  }

  private static String value(OptionSpec option) {
    return option.arity().max() == 0 ? "" : "=" + kinds(option);
  }

  /** The candidates for an argument. Uppercase placeholders are resolved at completion time. */
  private static String kinds(ArgSpec argument) {
    String label = argument.paramLabel();
    return label.contains("|") || argument.completionCandidates() == null
        ? label.replaceAll("[<>\\[\\]]", "").replace(' ', '|')
        : String.join("|", argument.completionCandidates());
  }
}
