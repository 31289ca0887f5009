package ha.agents;

import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.Kind;
import ha.agents.AgentResult.TimedOut;
import ha.agents.AgentResult.Unknown;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.command.Commands;
import ha.host.ToolEnvironment;
import ha.host.ToolQuery;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Runs tools for one call of an agent. */
public record ToolRun(AgentCall call) {

  /** The outcome of running a tool. */
  public sealed interface Answer {
    /** The tool exited with an exit code. */
    record Exited(int code, String output) implements Answer {
      public boolean ok() {
        return code == 0;
      }

      /** A message with the exit code and the last three lines of output. */
      public String words(String tool) {
        List<String> lines = output.lines().map(String::strip).filter(l -> !l.isEmpty()).toList();
        int from = Math.max(0, lines.size() - 3);
        String last = String.join("; ", lines.subList(from, lines.size()));
        return tool + " exited with code " + code + (last.isEmpty() ? "" : ": " + last);
      }
    }

    /** The tool did not exit normally, so its effect is unknown. */
    record Lost(AgentResult result) implements Answer {}

    /** Success, or why {@code tool} did not succeed. */
    default AgentResult result(String tool) {
      return switch (this) {
        case Lost lost -> lost.result();
        case Exited exited -> exited.ok() ? AgentResult.OK : AgentResult.failed(exited.words(tool));
      };
    }

    /** The tool's output, if it succeeded. */
    default Optional<String> written() {
      return this instanceof Exited e && e.ok() ? Optional.of(e.output()) : Optional.empty();
    }
  }

  /** Runs a tool that makes a change. Captures standard output and standard error. */
  public Answer change(String... arguments) throws InterruptedException {
    return run(List.of(arguments), true, call.deadline());
  }

  public Answer change(List<String> arguments) throws InterruptedException {
    return run(arguments, true, call.deadline());
  }

  /** Empty if the query fails, or its output is malformed. */
  public <T> Optional<T> query(Duration timeout, ToolQuery<T> query) throws InterruptedException {
    return readWithin(timeout, query.words()).written().flatMap(query::tryRead);
  }

  /** Like {@link #change}, with an additional deadline. */
  public Answer changeBy(MonoTime deadline, List<String> arguments) throws InterruptedException {
    return run(arguments, true, deadline.min(call.deadline()));
  }

  /** Runs a query. The answer has the standard output, or after a failure the error output. */
  public Answer read(String... arguments) throws InterruptedException {
    return run(List.of(arguments), false, call.deadline());
  }

  /** Like {@link #read}, with an additional timeout. */
  public Answer readWithin(Duration timeout, List<String> arguments) throws InterruptedException {
    return run(arguments, false, call.clock().now().plus(timeout).min(call.deadline()));
  }

  private Answer run(List<String> arguments, boolean errorsToo, MonoTime deadline)
      throws InterruptedException {
    String tool = arguments.getFirst();
    MonoTime began = call.clock().now();
    Command command =
        new Command(arguments, ToolEnvironment.VARIABLES, Optional.empty(), errorsToo);
    Commands commands = call.commands();
    return switch (errorsToo
        ? commands.run(command, deadline)
        : commands.query(command, deadline)) {
      case CommandOutcome.Exited exited -> new Answer.Exited(exited.code(), exited.output());
      case CommandOutcome.Signalled signalled ->
          new Answer.Lost(new Unknown(tool + " was killed by signal " + signalled.signal()));
      case CommandOutcome.Expired expired ->
          new Answer.Lost(
              new TimedOut(tool + " was " + expired.sentence(call.clock().now().since(began))));
      case CommandOutcome.NotStarted failed when failed.passes() ->
          new Answer.Lost(new Unknown(failed.reason()));
      case CommandOutcome.NotStarted failed ->
          new Answer.Lost(
              new Failed(
                  Kind.NOT_INSTALLED,
                  failed.reason() + "; install the package that provides " + tool));
    };
  }
}
