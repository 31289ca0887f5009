package ha.agents.process;

import ha.agents.AgentCall;
import ha.agents.AgentMetadata;
import ha.agents.AgentTable;
import ha.agents.ParameterValues;
import ha.agents.RunAs;
import ha.agents.Words;
import ha.agents.WrongParameter;
import ha.agents.command.Signals;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The parsed parameters of a {@code process}.
 *
 * @param command the program and its arguments, as configured
 * @param settle how long the program must stay alive at the start, if it has no readiness check
 */
record ProcessParameters(
    List<String> command,
    ProgramContext context,
    Optional<Path> log,
    Optional<Readiness> ready,
    int stopSignal,
    Duration settle) {
  static final AgentMetadata METADATA = AgentTable.of("process");

  /**
   * Reads a call's parameters.
   *
   * @throws WrongParameter if one is invalid
   */
  static ProcessParameters of(AgentCall call) {
    ParameterValues values = ParameterValues.of(METADATA, call);
    List<String> command = ParameterValues.read("command", () -> Words.of(values.need("command")));
    if (command.isEmpty() || command.getFirst().isEmpty()) {
      throw new WrongParameter("parameter 'command' is empty");
    }
    return new ProcessParameters(
        command,
        ProgramContext.of(RunAs.of(call), values),
        values.path("log"),
        ready(call),
        signal(values.need("stop-signal")),
        values.duration("settle"));
  }

  /** The configured readiness check. */
  static Optional<Readiness> ready(AgentCall call) {
    return ParameterValues.read("ready", () -> call.parameter("ready").map(Readiness::parse));
  }

  /** The program's file, if there is one that can be run. */
  Optional<Path> program() {
    return context.program(command);
  }

  private static int signal(String name) {
    return Signals.number(name)
        .orElseThrow(() ->
            new WrongParameter(
                "parameter 'stop-signal': '"
                    + name
                    + "' is not a signal name such as TERM or INT"));
  }
}
