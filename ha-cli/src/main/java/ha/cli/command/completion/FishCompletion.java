package ha.cli.command.completion;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The completions that fish(1) reads, one line for each command and option. */
final class FishCompletion {
  private FishCompletion() {}

  static String script(CommandSpec root) {
    List<String> lines = new ArrayList<>();
    lines.add("complete -c hactl -f");
    commands(root, "__fish_use_subcommand", lines);
    return String.join("\n", lines) + "\n";
  }

  private static void commands(CommandSpec parent, String condition, List<String> lines) {
    for (String name : parent.subcommands().keySet()) {
      CommandLine command = parent.subcommands().get(name);
      CommandSpec spec = command.getCommandSpec();
      lines.add(
          "complete -c hactl -n "
              + quoted(condition)
              + " -a "
              + quoted(name)
              + " -d "
              + quoted(first(spec.usageMessage().description())));
      String seen = "__fish_seen_subcommand_from " + name;
      for (OptionSpec option : spec.options()) {
        lines.add("complete -c hactl -n " + quoted(seen) + option(option));
      }
      for (PositionalParamSpec parameter : spec.positionalParameters()) {
        String words = words(parameter);
        if (!words.isEmpty()) {
          lines.add("complete -c hactl -n " + quoted(seen) + words);
        }
      }
      String none = String.join(" ", spec.subcommands().keySet());
      if (!none.isEmpty()) {
        commands(spec, seen + "; and not __fish_seen_subcommand_from " + none, lines);
      }
    }
  }

  private static String option(OptionSpec option) {
    StringBuilder text = new StringBuilder();
    for (String name : option.names()) {
      text.append(name.startsWith("--") ? " -l " : " -s ").append(name.replaceFirst("^--?", ""));
    }
    String words = words(option);
    if (option.arity().max() > 0) {
      text.append(words.isEmpty() ? " -r" : " -x"); // Otherwise fish also offers file names.
    }
    return text.append(words).append(" -d ").append(quoted(first(option.description()))).toString();
  }

  /** The candidates for an argument: fixed words, or names from the running cluster. */
  private static String words(ArgSpec argument) {
    if (argument.completionCandidates() != null) {
      return " -a " + quoted(String.join(" ", argument.completionCandidates()));
    }
    String label = argument.paramLabel();
    return label.matches("(NODE|RESOURCE)(\\|(NODE|RESOURCE))?")
        ? " -a "
            + quoted(
                "(HACTL_ANSWER=1s hactl completion names 2>/dev/null"
                    + " | string replace -rf '^(%s) ' '')".formatted(label))
        : "";
  }

  private static String first(String[] description) {
    return description.length == 0 ? "" : description[0];
  }

  private static String quoted(String text) {
    return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
  }
}
