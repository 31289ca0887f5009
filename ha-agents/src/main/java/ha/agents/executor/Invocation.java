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

  /** Extra time for an agent to report its own timeout. */
  private static final Duration GRACE = Duration.ofMillis(500);

  /** The time for an interrupted agent to kill its programs and return. */
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final Thread thread = Thread.currentThread();
  private final Duration timeout;
  private final Consumer<Optional<Ended>> then;
  private final AtomicBoolean told = new AtomicBoolean();
  private final CompletableFuture<Boolean> hangEnded = new CompletableFuture<>();

  /** The reason for the interruption; empty until the call has timed out. */
  private volatile Optional<String> overdue = Optional.empty();

  private boolean returned;

  private Invocation(Duration timeout, Consumer<Optional<Ended>> then) {
    this.timeout = timeout;
    this.then = then;
  }

  /**
   * How a call ended.
   *
   * @param hanging present if the agent ignored the interruption; completes when it returns
   */
  record Ended(AgentResult result, Optional<CompletionStage<?>> hanging) {}

  /**
   * Calls the agent on the current thread, which belongs to {@link AgentThreads}. {@code gate} is
   * checked immediately before the call.
   *
   * @param then called once, with empty if the gate refused. It runs on this thread, or on another
   *     one if the agent hangs.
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

  /** A blocking form of {@link #call} that can be used from any thread. */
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
    // Schedule this first. Interrupting can itself hang, because it closes the file on which the
    // thread is blocked.
    var _ = AgentThreads.after(TIMEOUT, () -> giveUp(reason));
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
      // Clear the interrupt flag, so that it does not affect the thread's next task.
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
   * Retries an unknown result until the timeout, because the cause is usually temporary: a systemd
   * upgrade, a busy hypervisor or low memory. Only idempotent operations are retried. A start needs
   * permission for each attempt.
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
      // Also thrown if no thread can be created to read a program's output.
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
