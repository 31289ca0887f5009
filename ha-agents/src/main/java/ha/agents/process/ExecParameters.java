package ha.agents.process;

import ha.agents.AgentCall;
import ha.agents.AgentMetadata;
import ha.agents.AgentTable;
import ha.agents.Operation;
import ha.agents.ParameterValues;
import ha.agents.RunAs;
import ha.agents.Tools;
import ha.agents.Words;
import ha.agents.WrongParameter;
import ha.agents.command.Command;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The parameters of an {@code exec}, read.
 *
 * @param stoppedExits exit codes by which {@code monitor} says that nothing runs
 */
record ExecParameters(
    List<String> start,
    List<String> stop,
    List<String> monitor,
    Optional<List<String>> reload,
    Optional<RunAs> user,
    Optional<Path> directory,
    SortedMap<String, String> environment,
    Set<Integer> stoppedExits) {
  static final AgentMetadata METADATA = AgentTable.of("exec");

  /**
   * Reads a call's parameters.
   *
   * @param noted the user's numbers, if they were noted when it was started
   * @throws WrongParameter that says which one is wrong
   */
  static ExecParameters of(AgentCall call, Optional<String> noted) {
    ParameterValues values = ParameterValues.of(METADATA, call);
    return new ExecParameters(
        words("start", values.need("start")),
        words("stop", values.need("stop")),
        words("monitor", values.need("monitor")),
        values.text("reload").map(text -> words("reload", text)),
        RunAs.of(call, noted),
        values.path("directory"),
        ParameterValues.read(
            "environment", () -> Words.variables(values.text("environment").orElse(""))),
        exits(values.need("stopped-exit")));
  }

  private static List<String> words(String parameter, String text) {
    List<String> words = ParameterValues.read(parameter, () -> Words.of(text));
    if (words.isEmpty() || words.getFirst().isEmpty() || words.getFirst().startsWith("-")) {
      throw new WrongParameter("parameter '" + parameter + "': it names no program");
    }
    return words;
  }

  private static Set<Integer> exits(String text) {
    Set<Integer> exits = new TreeSet<>();
    for (String word : text.strip().split("[,\\s]+", -1)) {
      if (!word.matches("[0-9]{1,3}") || word.equals("0")) {
        throw new WrongParameter(
            "parameter 'stopped-exit': '" + word + "' is no exit code from 1 to 255");
      }
      exits.add(Integer.valueOf(word));
    }
    return exits;
  }

  /** The file of a command's program, if that and the directory to run it in are there. */
  Optional<Path> program(List<String> command) {
    Path here = directory.orElse(Path.of("/"));
    String name = command.getFirst();
    String file = name.contains("/") ? here.resolve(name).toString() : name;
    return Files.isDirectory(here)
        ? Tools.find(file, environment.getOrDefault("PATH", Tools.PATH))
        : Optional.empty();
  }

  /** What is run for {@code call}; {@code program} is the file of the command's program. */
  Command command(List<String> command, Path program, AgentCall call, Operation operation) {
    SortedMap<String, String> variables = new TreeMap<>();
    variables.put("PATH", Tools.PATH);
    variables.put("LANG", "C.UTF-8");
    user.ifPresent(u -> variables.putAll(u.environment()));
    variables.putAll(environment);
    variables.put("HA_RESOURCE", call.resource().value());
    variables.put("HA_OPERATION", operation.wireName());
    variables.put("HA_NODE", call.node().value());
    List<String> arguments = new ArrayList<>(command);
    arguments.set(0, program.toString());
    return new Command(
        user.map(u -> u.arguments(arguments)).orElse(arguments), variables, directory, true);
  }
}
