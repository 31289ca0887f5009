package ha.agents.process;

import ha.agents.ParameterValues;
import ha.agents.RunAs;
import ha.agents.Tools;
import ha.agents.Words;
import ha.agents.command.Command;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The user, working directory and environment of a resource's programs. */
record ProgramContext(Optional<RunAs> user, Path directory, SortedMap<String, String> environment) {
  static ProgramContext of(Optional<RunAs> user, ParameterValues values) {
    String variables = values.text("environment").orElse("");
    return new ProgramContext(
        user,
        Path.of(values.need("directory")),
        ParameterValues.read("environment", () -> Words.variables(variables)));
  }

  /** The file of a command's program, if there is one that can be run. */
  Optional<Path> program(List<String> command) {
    String name = command.getFirst();
    String file = name.contains("/") ? directory.resolve(name).toString() : name;
    return Tools.find(file, environment.getOrDefault("PATH", Tools.PATH));
  }

  /**
   * Builds the command. {@code program} is the resolved executable.
   *
   * @param ours variables that the parameters cannot override
   */
  Command command(List<String> command, Path program, Map<String, String> ours) {
    SortedMap<String, String> all = new TreeMap<>(Map.of("PATH", Tools.PATH, "LANG", "C.UTF-8"));
    user.ifPresent(u -> all.putAll(u.environment()));
    all.putAll(environment);
    all.putAll(ours);
    List<String> words = new ArrayList<>(command);
    words.set(0, program.toString());
    return new Command(
        user.map(u -> u.arguments(words)).orElse(words), all, Optional.of(directory), true);
  }
}
