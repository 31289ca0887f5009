package ha.agents.executor;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentResult.TimedOut;
import ha.agents.AgentResult.Unknown;
import ha.agents.Operation;
import ha.agents.ResourceAgent;
import ha.agents.SecretParameters;
import ha.agents.command.Pause;
import ha.model.Durations;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One call of an agent, which ends by its timeout even if the agent hangs. No second thread waits
 * for the call, because waking one costs more than a built-in monitor.
 */
final class Invocation {
  private static final Logger LOG = LoggerFactory.getLogger(Invocation.class);

  /** For an agent that ends by its own deadline to say so. */
  private static final Duration GRACE = Duration.ofMillis(500);

  /** For an interrupted agent to kill its programs and return. */
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  private final Thread thread = Thread.currentThread();
  private final Duration timeout;
  private final Consumer<Optional<Ended>> then;
  private final AtomicBoolean told = new AtomicBoolean();
  private final CompletableFuture<Boolean> hangEnded = new CompletableFuture<>();

  /** Why it is being interrupted; empty while it is in time. */
  private volatile Optional<String> overdue = Optional.empty();

  private boolean returned;

  private Invocation(Duration timeout, Consumer<Optional<Ended>> then) {
    this.timeout = timeout;
    this.then = then;
  }

  /**
   * How a call ended.
   *
   * @param hanging of an agent that did not even heed its interruption: completes when it returns
   */
  record Ended(AgentResult result, Optional<CompletionStage<?>> hanging) {}

  /**
   * Calls the agent on this thread, one of {@link AgentThreads}, if {@code gate} lets it; nothing
   * comes between its answer and the agent.
   *
   * @param then told once, with nothing if the gate was closed: on this thread, or on another if
   *     the agent hangs
   */
  static void call(
      ResourceAgent agent, AgentCall call, BooleanSupplier gate, Consumer<Optional<Ended>> then) {
    Invocation invocation = new Invocation(call.timeout(), then);
    Future<?> timeout = AgentThreads.after(call.remaining().plus(GRACE), invocation::interrupt);
    String idle = invocation.thread.getName();
    invocation.thread.setName(call.operation().wireName() + " " + call.resource());
    // Every result of every agent passes here.
    Optional<AgentResult> answer =
        perform(agent, call, gate).map(r -> SecretParameters.masked(r, call.parameters()));
    invocation.thread.setName(idle);
    timeout.cancel(false);
    invocation.returned(answer);
  }

  /** The same for whoever can wait, on any thread. */
  static Optional<Ended> await(ResourceAgent agent, AgentCall call, BooleanSupplier gate)
      throws InterruptedException {
    BlockingQueue<Optional<Ended>> end = new ArrayBlockingQueue<>(1);
    AgentThreads.begin(() -> call(agent, call, gate, end::add));
    return end.take();
  }

  private void interrupt() {
    String reason =
        "the agent did not finish within " + Durations.rounded(timeout) + "; it was " + where();
    overdue = Optional.of(reason);
    // First, for even interrupting may hang: it closes the file that the thread waits for.
    var _ = AgentThreads.after(PATIENCE, () -> giveUp(reason));
    synchronized (this) {
      if (!returned) {
        thread.interrupt();
      }
    }
  }

  private void giveUp(String reason) {
    if (told.compareAndSet(false, true)) {
      AgentResult result = new TimedOut(reason + " and is still running");
      then.accept(Optional.of(new Ended(result, Optional.of(hangEnded))));
    }
  }

  private void returned(Optional<AgentResult> answer) {
    synchronized (this) {
      returned = true;
      // Never what the thread does next.
      Thread.interrupted();
    }
    if (told.compareAndSet(false, true)) {
      Optional<AgentResult> result = overdue.map(reason -> late(answer, reason)).or(() -> answer);
      then.accept(result.map(one -> new Ended(one, Optional.empty())));
    } else {
      hangEnded.complete(true);
    }
  }

  private static AgentResult late(Optional<AgentResult> answer, String reason) {
    return answer.filter(TimedOut.class::isInstance).orElseGet(() -> new TimedOut(reason));
  }

  private static Optional<AgentResult> perform(
      ResourceAgent agent, AgentCall call, BooleanSupplier gate) {
    try {
      return gate.getAsBoolean() ? Optional.of(insist(agent, call, gate)) : Optional.empty();
    } catch (InterruptedException e) {
      return Optional.of(new TimedOut("interrupted at the timeout"));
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
            "no result within " + Durations.rounded(call.timeout()) + ": " + unknown.reason());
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
      return new Unknown("this node is low on memory: " + e.getMessage());
    }
  }

  private static boolean mayRepeat(Operation operation) {
    return switch (operation) {
      case START, STOP, FORCE_STOP, MONITOR, RELOAD, VALIDATE -> true;
      case PROMOTE, DEMOTE, NOTIFY, MIGRATE_TO, MIGRATE_FROM -> false;
    };
  }

  private String where() {
    return Arrays.stream(thread.getStackTrace())
        .filter(f -> f.getClassName().startsWith("ha.") || !f.getClassName().startsWith("java."))
        .findFirst()
        .map(f -> "in " + f.getClassName() + "." + f.getMethodName() + ":" + f.getLineNumber())
        .orElse("nowhere");
  }
}
