package ha.agents.process;

import ha.agents.ActiveMark;
import ha.agents.AgentCall;
import ha.agents.AgentDescription;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.Kind;
import ha.agents.AgentResult.NotRunning;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentSettings;
import ha.agents.Operation;
import ha.agents.ResourceAgent;
import ha.agents.RunAs;
import ha.agents.Settling;
import ha.agents.Tools;
import ha.agents.WrongParameter;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Runs configured commands for start, stop and monitor. The programs may be on a file system that
 * is mounted only on the active node. If a program is missing, the resource is considered stopped,
 * unless it was started or found running on this node.
 */
public final class ExecAgent implements ResourceAgent {
  private final ActiveMark mark;

  public ExecAgent(AgentSettings settings) {
    this.mark = new ActiveMark(settings, "exec");
  }

  @Override
  public AgentDescription describe() {
    return ExecParameters.METADATA;
  }

  private ExecParameters parameters(AgentCall call) {
    return ExecParameters.of(call, mark.note(call));
  }

  @Override
  public AgentResult start(AgentCall call) throws InterruptedException {
    ExecParameters p = parameters(call);
    return Settling.start(call, c -> look(c, p), c -> begin(c, p));
  }

  /** Sets the mark first, because even a failed start may leave processes running. */
  private AgentResult begin(AgentCall call, ExecParameters p) throws InterruptedException {
    return AgentResult.inOrder(
        () -> usable(p), () -> note(call, p), () -> run(call, p, p.start(), Operation.START));
  }

  /** Stores the user and group IDs in the mark, so that a stop needs no user lookup. */
  private AgentResult note(AgentCall call, ExecParameters p) throws InterruptedException {
    Optional<RunAs> runAs = p.context().user();
    Optional<String> user = runAs.isEmpty() ? Optional.empty() : runAs.get().numbers(call);
    return user.map(numbers -> mark.set(call, numbers)).orElseGet(() -> mark.set(call));
  }

  @Override
  public AgentResult stop(AgentCall call) throws InterruptedException {
    ExecParameters p;
    try {
      p = parameters(call);
    } catch (WrongParameter e) {
      if (mark.isSet(call)) {
        throw e;
      }
      return mark.clear(call); // Nothing was started, so this must not cause fencing.
    }
    AgentResult stopped =
        Settling.stop(call, c -> look(c, p), c -> run(c, p, p.stop(), Operation.STOP));
    return stopped instanceof Ok ? mark.clear(call) : stopped;
  }

  @Override
  public AgentResult monitor(AgentCall call) throws InterruptedException {
    AgentResult seen = look(call, parameters(call));
    if (seen instanceof NotRunning && mark.isSet(call)) {
      // The resource was stopped externally, and its commands may disappear next.
      mark.clear(call);
    }
    return seen;
  }

  @Override
  public AgentResult reload(AgentCall call) throws InterruptedException {
    ExecParameters p = parameters(call);
    return p.reload().isPresent()
        ? run(call, p, p.reload().get(), Operation.RELOAD)
        : AgentResult.unimplemented(Operation.RELOAD);
  }

  @Override
  public AgentResult validate(AgentCall call) {
    return usable(parameters(call));
  }

  private static AgentResult usable(ExecParameters p) {
    for (List<String> command : List.of(p.start(), p.stop(), p.monitor())) {
      if (p.program(command).isEmpty()) {
        return missing(p, command);
      }
    }
    return AgentResult.OK;
  }

  private static AgentResult missing(ExecParameters p, List<String> command) {
    return new Failed(
        Kind.NOT_INSTALLED,
        "program '"
            + command.getFirst()
            + "' or its working directory "
            + p.context().directory()
            + " does not exist, or the program is not executable");
  }

  private static AgentResult run(
      AgentCall call, ExecParameters parameters, List<String> words, Operation operation)
      throws InterruptedException {
    Optional<Path> program = parameters.program(words);
    if (program.isEmpty()) {
      return missing(parameters, words);
    }
    Command command = parameters.command(words, program.get(), call, operation);
    return Tools.result(call, command, call.run(command));
  }

  private AgentResult look(AgentCall call, ExecParameters parameters) throws InterruptedException {
    Optional<Path> program = parameters.program(parameters.monitor());
    if (program.isEmpty()) {
      String missing = missing(parameters, parameters.monitor()).reason();
      // "Not installed" would imply that the resource cannot be running here, but it may be.
      return mark.isSet(call) ? AgentResult.failed(missing) : new NotRunning(missing);
    }
    Command command =
        parameters.command(parameters.monitor(), program.get(), call, Operation.MONITOR);
    CommandOutcome outcome = call.run(command);
    if (outcome instanceof CommandOutcome.Exited exited
        && parameters.stoppedExits().contains(exited.code())) {
      return new NotRunning("");
    }
    if (!mark.isSet(call)) {
      // It may have been started externally. Record that, in case its commands disappear.
      note(call, parameters);
    }
    return Tools.result(call, command, outcome);
  }
}
