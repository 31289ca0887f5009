package ha.agents.process;

import ha.agents.AgentCall;
import ha.agents.AgentMetadata;
import ha.agents.AgentTable;
import ha.agents.Operation;
import ha.agents.ParameterValues;
import ha.agents.RunAs;
import ha.agents.Words;
import ha.agents.WrongParameter;
import ha.agents.command.Command;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The parsed parameters of an {@code exec}.
 *
 * @param stoppedExits the exit codes of {@code monitor} that mean "not running"
 */
record ExecParameters(
    List<String> start,
    List<String> stop,
    List<String> monitor,
    Optional<List<String>> reload,
    ProgramContext context,
    Set<Integer> stoppedExits) {
  static final AgentMetadata METADATA = AgentTable.of("exec");

  /**
   * Reads a call's parameters.
   *
   * @param noted the user and group IDs, if they were stored at the start
   * @throws WrongParameter if a parameter is invalid
   */
  static ExecParameters of(AgentCall call, Optional<String> noted) {
    ParameterValues values = ParameterValues.of(METADATA, call);
    return new ExecParameters(
        words("start", values.need("start")),
        words("stop", values.need("stop")),
        words("monitor", values.need("monitor")),
        values.text("reload").map(text -> words("reload", text)),
        ProgramContext.of(RunAs.of(call, noted), values),
        exits(values.need("stopped-exit")));
  }

  private static List<String> words(String parameter, String text) {
    List<String> words = ParameterValues.read(parameter, () -> Words.of(text));
    if (words.isEmpty() || words.getFirst().isEmpty() || words.getFirst().startsWith("-")) {
      throw new WrongParameter("parameter '" + parameter + "': no program is given");
    }
    return words;
  }

  private static Set<Integer> exits(String text) {
    Set<Integer> exits = new TreeSet<>();
    for (String word : text.strip().split("[,\\s]+", -1)) {
      if (!word.matches("[0-9]{1,3}") || word.equals("0")) {
        throw new WrongParameter(
            "parameter 'stopped-exit': '" + word + "' is not an exit code from 1 to 255");
      }
      exits.add(Integer.valueOf(word));
    }
    return exits;
  }

  /** The command's executable; empty if it or the working directory is missing. */
  Optional<Path> program(List<String> command) {
    return Files.isDirectory(context.directory()) ? context.program(command) : Optional.empty();
  }

  /** Builds the command for an operation. {@code program} is the resolved executable. */
  Command command(List<String> command, Path program, AgentCall call, Operation operation) {
    Map<String, String> ours =
        Map.of(
            "HA_RESOURCE",
            call.resource().value(),
            "HA_OPERATION",
            operation.wireName(),
            "HA_NODE",
            call.node().value());
    return context.command(command, program, ours);
  }
}
