package ha.agents.executor;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.Calls;
import ha.agents.Operation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class InvocationTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final AgentResult BUSY = new AgentResult.Unknown("busy");

  @TempDir Path directory;

  /**
   * Observed with OCFS2 waiting for a lost node: a file lookup blocked the only carrier of the
   * virtual threads. For 76 s, no agent ran and no BMC response was processed.
   */
  @Test
  void agentsBlockedInTheKernelDoNotBlockOtherAgents() throws Exception {
    Path held = directory.resolve("held");
    assertThat(new ProcessBuilder("mkfifo", held.toString()).start().waitFor()).isZero();
    ScriptedAgent agent = new ScriptedAgent();
    int many = 2 * Runtime.getRuntime().availableProcessors();
    CountDownLatch begun = new CountDownLatch(many);
    agent.on(
        "start",
        call -> {
          begun.countDown();
          return opened(held);
        });
    List<Thread> calls = new ArrayList<>();
    for (int i = 0; i < many; i++) {
      AgentCall start = new Calls("scripted", "held" + i).of(Operation.START, LONG);
      calls.add(Thread.ofPlatform().start(() -> call(agent, start)));
    }
    try {
      assertThat(begun.await(20, TimeUnit.SECONDS)).as("all are called").isTrue();
      AgentCall monitor =
          new Calls("scripted", "free").of(Operation.MONITOR, Duration.ofSeconds(20));

      assertThat(Invocation.await(agent, monitor, () -> true))
          .hasValueSatisfying(e -> assertThat(e.result()).isEqualTo(AgentResult.OK));
    } finally {
      letGo(held, calls);
    }
  }

  /** The next job may run on the same thread. */
  @Test
  void interruptFlagIsClearedAfterTheCall() {
    ScriptedAgent agent = new ScriptedAgent();
    agent.on(
        "monitor",
        call -> {
          while (!Thread.currentThread().isInterrupted()) {
            LockSupport.park();
          }
          return AgentResult.OK;
        });
    AgentCall monitor = new Calls("scripted", "a").of(Operation.MONITOR, Duration.ofMillis(1));
    CompletableFuture<Optional<Invocation.Ended>> ended = new CompletableFuture<>();

    Invocation.call(agent, monitor, () -> true, ended::complete);

    assertThat(Thread.interrupted()).isFalse();
    assertThat(ended.join().orElseThrow().result()).isInstanceOf(AgentResult.TimedOut.class);
  }

  @Test
  void unknownResultIsRetried() throws Exception {
    ScriptedAgent agent = new ScriptedAgent();
    agent.on("monitor", call -> agent.log.size() < 6 ? BUSY : AgentResult.NOT_RUNNING);
    AgentCall monitor = new Calls("scripted", "a").of(Operation.MONITOR, LONG);

    assertThat(result(agent, monitor, () -> true)).isEqualTo(AgentResult.NOT_RUNNING);
  }

  @Test
  void permanentlyUnknownResultTimesOut() throws Exception {
    ScriptedAgent agent = new ScriptedAgent();
    agent.on("monitor", call -> BUSY);
    AgentCall monitor = new Calls("scripted", "a").of(Operation.MONITOR, Duration.ofMillis(100));

    assertThat(result(agent, monitor, () -> true))
        .isInstanceOfSatisfying(
            AgentResult.TimedOut.class, t -> assertThat(t.reason()).contains("busy"));
  }

  /** The permission to start applied only at the time of the check. */
  @Test
  void startIsNotRetriedWithoutPermission() throws Exception {
    ScriptedAgent agent = new ScriptedAgent();
    agent.on("start", call -> BUSY);
    AgentCall start = new Calls("scripted", "a").of(Operation.START, LONG);

    assertThat(result(agent, start, agent.log::isEmpty)).isEqualTo(BUSY);
    assertThat(agent.count("start a")).isEqualTo(1);
  }

  /** The agent would not know whether the first attempt had partly succeeded. */
  @Test
  void migrationIsNotRepeated() throws Exception {
    ScriptedAgent agent = new ScriptedAgent();
    agent.on("migrate_to", call -> BUSY);
    AgentCall migrate = new Calls("scripted", "a").of(Operation.MIGRATE_TO, LONG);

    assertThat(result(agent, migrate, () -> true)).isEqualTo(BUSY);
  }

  private static AgentResult result(ScriptedAgent agent, AgentCall call, BooleanSupplier gate)
      throws InterruptedException {
    return Invocation.await(agent, call, gate).orElseThrow().result();
  }

  /** Blocks in the kernel until the other end of the pipe is opened. */
  private static AgentResult opened(Path pipe) {
    try (FileChannel reading = FileChannel.open(pipe, StandardOpenOption.READ)) {
      return reading.read(ByteBuffer.allocate(1)) < 0 ? AgentResult.OK : AgentResult.failed("read");
    } catch (IOException e) {
      return AgentResult.failed(e.toString());
    }
  }

  private static void call(ScriptedAgent agent, AgentCall call) {
    try {
      assertThat(Invocation.await(agent, call, () -> true)).isPresent();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void letGo(Path pipe, List<Thread> calls) throws Exception {
    while (calls.stream().anyMatch(Thread::isAlive)) {
      FileChannel.open(pipe, StandardOpenOption.READ, StandardOpenOption.WRITE).close();
      for (Thread call : calls) {
        call.join(Duration.ofMillis(20));
      }
    }
  }
}
