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
 * Runs three commands. These may lie on a file system that is mounted only where the resource is to
 * run: where they are missing it does not run, unless it was begun or seen on this node.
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

  /** Noted first: from then on something may run, whatever becomes of the commands. */
  private AgentResult begin(AgentCall call, ExecParameters p) throws InterruptedException {
    return AgentResult.inOrder(
        () -> usable(p), () -> note(call, p), () -> run(call, p, p.start(), Operation.START));
  }

  /** With the user's numbers: a stop must not fail because nobody can say who that is. */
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
      return mark.clear(call); // Nothing was begun, and the node is not to be fenced for them.
    }
    AgentResult stopped =
        Settling.stop(call, c -> look(c, p), c -> run(c, p, p.stop(), Operation.STOP));
    return stopped instanceof Ok ? mark.clear(call) : stopped;
  }

  @Override
  public AgentResult monitor(AgentCall call) throws InterruptedException {
    AgentResult seen = look(call, parameters(call));
    if (seen instanceof NotRunning && mark.isSet(call)) {
      // Stopped by somebody else; its commands may vanish next.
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
      // "Not installed" would mean that it cannot run here, and it may.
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
      // Somebody else may have started it, and later it may be the commands that are missing.
      note(call, parameters);
    }
    return Tools.result(call, command, outcome);
  }
}
