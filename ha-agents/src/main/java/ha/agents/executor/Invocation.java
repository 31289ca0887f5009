package ha.agents.executor;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentResult.TimedOut;
import ha.agents.AgentResult.Unknown;
import ha.agents.Operation;
import ha.agents.ResourceAgent;
import ha.agents.command.Pause;
import ha.model.Durations;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls an agent on a thread of its own and comes back in time, whatever the agent does. */
final class Invocation {
  private static final Logger LOG = LoggerFactory.getLogger(Invocation.class);

  /** For an agent that ends by its own deadline to say so. */
  private static final Duration GRACE = Duration.ofMillis(500);

  /** For an interrupted agent to kill its programs and return. */
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  private Invocation() {}

  /**
   * How a call ended.
   *
   * @param hanging the thread of an agent that did not even heed its interruption
   */
  record Ended(AgentResult result, Optional<AgentThread> hanging) {}

  /**
   * Calls the agent, if {@code gate} lets it: asked on the agent's own thread, with nothing between
   * its answer and the agent.
   *
   * @return empty if the gate was closed
   */
  static Optional<Ended> call(ResourceAgent agent, AgentCall call, BooleanSupplier gate)
      throws InterruptedException {
    AtomicReference<Optional<AgentResult>> answer = new AtomicReference<>(Optional.empty());
    AgentThread worker =
        AgentThread.begin(
            call.operation().wireName() + " " + call.resource(),
            () -> answer.set(perform(agent, call, gate)));
    if (worker.join(call.remaining().plus(GRACE))) {
      return answer.get().map(result -> new Ended(result, Optional.empty()));
    }
    String where = where(worker);
    worker.interrupt();
    boolean ended = worker.join(PATIENCE);
    String reason =
        "the agent did not answer within "
            + Durations.rounded(call.timeout())
            + "; it was "
            + where;
    return Optional.of(
        new Ended(
            ended ? late(answer.get(), reason) : new TimedOut(reason + " and does not end"),
            ended ? Optional.empty() : Optional.of(worker)));
  }

  private static AgentResult late(Optional<AgentResult> answer, String reason) {
    return answer.filter(TimedOut.class::isInstance).orElseGet(() -> new TimedOut(reason));
  }

  private static Optional<AgentResult> perform(
      ResourceAgent agent, AgentCall call, BooleanSupplier gate) {
    try {
      if (Thread.interrupted()) {
        return Optional.of(new TimedOut("not begun by its deadline"));
      }
      return gate.getAsBoolean() ? Optional.of(insist(agent, call, gate)) : Optional.empty();
    } catch (InterruptedException e) {
      return Optional.of(new TimedOut("interrupted at its deadline"));
    } catch (RuntimeException | Error e) {
      LOG.error("Bug in the agent of {}: {} failed", call.resource(), call, e);
      return Optional.of(new Unknown("bug in the agent: " + e));
    }
  }

  /**
   * Asks again as long as the operation may take, where the agent cannot tell: what it asks itself
   * (systemd that is being replaced, a hypervisor that is busy, a machine short of memory) answers
   * a moment later. Only what may be done twice is; a start needs its leave each time.
   */
  private static AgentResult insist(ResourceAgent agent, AgentCall call, BooleanSupplier gate)
      throws InterruptedException {
    AgentResult result = answer(agent, call);
    Pause pause = new Pause();
    while (result instanceof Unknown unknown && mayRepeat(call.operation())) {
      pause.rest(call.remaining());
      if (!call.remaining().isPositive()) {
        return new TimedOut(
            "no answer within " + Durations.rounded(call.timeout()) + ": " + unknown.reason());
      }
      if (call.operation() == Operation.START && !gate.getAsBoolean()) {
        return unknown;
      }
      result = answer(agent, call);
    }
    return result;
  }

  private static AgentResult answer(ResourceAgent agent, AgentCall call)
      throws InterruptedException {
    try {
      return agent.perform(call);
    } catch (OutOfMemoryError e) {
      // Also thrown where the machine has no thread left for the output of a program.
      return new Unknown("this node is short of memory: " + e.getMessage());
    }
  }

  private static boolean mayRepeat(Operation operation) {
    return switch (operation) {
      case START, STOP, FORCE_STOP, MONITOR, RELOAD, VALIDATE -> true;
      case PROMOTE, DEMOTE, NOTIFY, MIGRATE_TO, MIGRATE_FROM -> false;
    };
  }

  private static String where(AgentThread worker) {
    return worker.stack().stream()
        .filter(f -> f.getClassName().startsWith("ha.") || !f.getClassName().startsWith("java."))
        .findFirst()
        .map(f -> "in " + f.getClassName() + "." + f.getMethodName() + ":" + f.getLineNumber())
        .orElse("nowhere");
  }
}
