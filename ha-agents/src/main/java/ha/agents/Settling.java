package ha.agents;

import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.NotRunning;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentResult.Promoted;
import ha.agents.AgentResult.TimedOut;
import ha.agents.AgentResult.Unknown;
import ha.agents.command.Pause;
import ha.model.Durations;

/**
 * Idempotent start and stop. Does nothing if the resource is already in the target state. Otherwise
 * runs the action and polls until that state is reached, because a program's exit code does not
 * prove it.
 */
public final class Settling {
  private Settling() {}

  /** An action or a status check of an agent. */
  @FunctionalInterface
  public interface Step {
    AgentResult take(AgentCall call) throws InterruptedException;
  }

  /** Runs {@code act}, then polls {@code look} until the resource is active. */
  public static AgentResult start(AgentCall call, Step look, Step act) throws InterruptedException {
    AgentResult before = look.take(call);
    switch (before) {
      case Ok ok -> {
        return AgentResult.OK;
      }
      case Promoted promoted -> {
        return AgentResult.failed("the resource is already running and promoted");
      }
      case TimedOut timedOut -> {
        return timedOut;
      }
      case Unknown unknown -> {
        return unknown;
      }
      case NotRunning n -> {}
      case Failed failed -> {}
    }
    AgentResult acted = act.take(call);
    if (!(acted instanceof Ok)) {
      return acted;
    }
    AgentResult last = look.take(call);
    Pause pause = new Pause();
    while (!(last instanceof Ok)) {
      if (!call.remaining().isPositive()) {
        return late(call, "active", last);
      }
      pause.rest(call.remaining());
      last = look.take(call);
    }
    return AgentResult.OK;
  }

  /** Runs {@code act}, then polls {@code look} until the resource is inactive. */
  public static AgentResult stop(AgentCall call, Step look, Step act) throws InterruptedException {
    if (look.take(call) instanceof NotRunning) {
      return AgentResult.OK;
    }
    AgentResult acted = act.take(call);
    AgentResult last = look.take(call);
    Pause pause = new Pause();
    while (!(last instanceof NotRunning)) {
      if (!(acted instanceof Ok)) {
        return acted;
      }
      if (!call.remaining().isPositive()) {
        return late(call, "stopped", last);
      }
      pause.rest(call.remaining());
      last = look.take(call);
    }
    return AgentResult.OK;
  }

  private static AgentResult late(AgentCall call, String wanted, AgentResult last) {
    String seen = last.reason().isEmpty() ? "" : "; last status: " + last.reason();
    return new TimedOut("not " + wanted + " after " + Durations.rounded(call.timeout()) + seen);
  }
}
