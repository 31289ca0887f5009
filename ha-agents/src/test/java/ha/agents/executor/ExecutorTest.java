package ha.agents.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.agents.AgentMetadata;
import ha.agents.AgentMetadata.Action;
import ha.agents.AgentResult;
import ha.agents.AgentResult.TimedOut;
import ha.agents.Operation;
import ha.agents.executor.OperationResult.Finished;
import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.Term;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

final class ExecutorTest extends ExecutorFixture {
  /** The file may exist on another node, so the error applies only to this node. */
  @Test
  void missingSecretFileFailsTheStartButNotTheStop() {
    parameters.put("password-file", "missing");
    Executor executor = executor(4);
    executor.run(request("start", "a"));
    executor.run(request("stop", "a"));
    await().until(() -> finished().size() == 2);
    assertThat(finished().getFirst().result())
        .isInstanceOfSatisfying(
            AgentResult.Failed.class,
            f -> {
              assertThat(f.kind()).isEqualTo(AgentResult.Kind.INVALID_PARAMETER);
              assertThat(f.reason()).endsWith("missing does not exist");
            });
    assertThat(finished().getLast().result()).isEqualTo(AgentResult.OK);
    assertThat(agent.log).doesNotContain("start a").contains("stop a");
  }

  /** A script that suggests a stop timeout of 90 s is not killed after 20 s. */
  @Test
  void unsetTimeoutUsesTheAgentsSuggestion() {
    agent.description =
        new AgentMetadata(
            "scripted",
            "",
            "",
            "",
            List.of(),
            List.of(
                Action.of(Operation.START, Duration.ofSeconds(5)),
                Action.of(Operation.STOP, Duration.ofSeconds(90))),
            List.of());
    assertThat(timesGiven()).containsExactly("start 20s", "stop 20s", "monitor 20s");
    timeOpen = true;
    assertThat(timesGiven()).containsExactly("start 20s", "stop 90s", "monitor 20s");
  }

  private List<String> timesGiven() {
    List<String> given = new CopyOnWriteArrayList<>();
    Executor executor = executor(4);
    for (String operation : List.of("start", "stop", "monitor")) {
      agent.on(
          operation,
          call -> {
            given.add(operation + " " + call.timeout().toSeconds() + "s");
            return AgentResult.OK;
          });
      executor.run(request(operation, "a", Duration.ZERO, Duration.ofSeconds(20), 1));
    }
    await().until(() -> given.size() == 3);
    return given;
  }

  @Test
  void aMigrationIsRefusedIfItsTermEndsDuringThePreparation() {
    Executor executor = executor(4);
    executor.beforeMigration(() -> executor.termBegan(new Term(2)));
    executor.run(request("start", "a"));
    executor.run(request("migrate_to", "a"));
    await().until(() -> results.size() == 2);
    assertThat(finished()).map(end -> end.request().action().operation()).containsExactly("start");
  }

  @Test
  void aMigrationThatIsCanceledDuringThePreparationNeverBegins() {
    Executor executor = executor(4);
    executor.beforeMigration(() -> executor.cancelQueued("canceled"));
    executor.run(request("migrate_to", "a"));
    await().until(() -> results.size() == 1);
    executor.run(request("stop", "a"));
    await().until(() -> results.size() == 2);
    assertThat(agent.log).contains("stop a").doesNotContain("migrate_to a");
  }

  @Test
  void operationsAreSerialPerResourceAndParallelAcrossResources() {
    CountDownLatch gate = new CountDownLatch(1);
    agent.on("start a", until(gate));
    Executor executor = executor(4);
    executor.run(request("start", "a"));
    executor.run(request("stop", "a"));
    executor.run(request("start", "b"));
    await().until(() -> finished().size() == 1);
    assertThat(agent.log).contains("/start b").doesNotContain("stop a");
    gate.countDown();
    await().until(() -> finished().size() == 3);
    assertThat(agent.log.indexOf("stop a")).isGreaterThan(agent.log.indexOf("/start a"));
  }

  @Test
  void stopOvertakesMonitorsAndMonitorsNeverOccupyAllSlots() {
    CountDownLatch gate = new CountDownLatch(1);
    agent.on("monitor", until(gate));
    Executor executor = executor(4);
    for (int i = 0; i < 10; i++) {
      executor.run(request("monitor", "m" + i));
    }
    executor.run(request("stop", "a"));
    LongSupplier looks = () -> agent.log.stream().filter(l -> l.startsWith("monitor")).count();
    await().until(() -> agent.log.contains("/stop a") && looks.getAsLong() >= 3);
    assertThat(looks.getAsLong()).isEqualTo(3);
    gate.countDown();
    await().until(() -> finished().size() == 11);
  }

  @Test
  void queuedOperationOfAnOlderTermIsRefused() {
    CountDownLatch gate = new CountDownLatch(1);
    agent.on("start a", until(gate));
    Executor executor = executor(4);
    executor.run(request("start", "a"));
    executor.run(request("stop", "a"));
    await().until(() -> agent.log.contains("start a"));
    executor.termBegan(new Term(2));
    executor.termBegan(new Term(1));
    gate.countDown();
    await().until(() -> results.size() == 2);
    assertThat(refusals()).containsExactly("term 1 has ended; the current leader term is 2");
    assertThat(agent.log).doesNotContain("stop a");
  }

  @Test
  void leaseIsCheckedWhenAnOperationIsDequeued() {
    CountDownLatch gate = new CountDownLatch(1);
    AtomicBoolean lease = new AtomicBoolean(true);
    permitted = order -> lease.get();
    agent.on("start a", until(gate));
    Executor executor = executor(4);
    executor.run(request("start", "a"));
    OperationRequest stop = request("stop", "a");
    executor.run(stop);
    await().until(() -> agent.log.contains("start a"));
    lease.set(false);
    gate.countDown();
    await().until(() -> results.size() == 2);
    assertThat(refusals())
        .containsExactly(
            "this node currently has no membership lease (a time-limited confirmation that it"
                + " belongs to the cluster), so it cannot run operations");
    lease.set(true);
    executor.run(stop);
    await().until(() -> agent.log.contains("/stop a"));
  }

  @Test
  void queuedOperationsCanBeCanceled() {
    CountDownLatch gate = new CountDownLatch(1);
    agent.on("start a", until(gate));
    Executor executor = executor(4);
    executor.run(request("start", "a"));
    await().until(() -> agent.log.contains("start a"));
    executor.run(request("stop", "a"));
    executor.run(request("monitor", "a", TICK, LONG, 1));
    executor.cancelQueued("paused");
    gate.countDown();
    await().until(() -> results.size() == 3);
    assertThat(refusals()).containsExactly("paused", "paused");
    assertThat(executor.cancelRecurring(new OperationKey(new ResourceId("a"), "monitor", TICK)))
        .isFalse();
    assertThat(agent.log).containsExactly("start a", "/start a");
  }

  @Test
  void timeoutStartsWithTheOperationAndInterruptsIt() {
    CountDownLatch never = new CountDownLatch(1);
    agent.on("start a", until(never));
    Executor executor = executor(4);
    Duration timeout = Duration.ofMillis(300);
    executor.run(request("start", "a", Duration.ZERO, timeout, 1));
    executor.run(request("stop", "a", Duration.ZERO, timeout, 1));
    await().until(() -> finished().size() == 2);
    assertThat(finished().get(0).result()).isInstanceOf(TimedOut.class);
    if (java.nio.file.Files.isReadable(Path.of("/proc/pressure/cpu"))) {
      assertThat(finished().get(0).result().reason()).contains("waiting: cpu ");
    }
    assertThat(finished().get(0).took()).isGreaterThanOrEqualTo(timeout);
    assertThat(finished().get(1).result()).isEqualTo(AgentResult.OK);
  }

  @Test
  void noOperationRunsOnAResourceWhoseAgentHangs() {
    CountDownLatch gate = new CountDownLatch(1);
    agent.on(
        "start a",
        call -> {
          boolean open = false;
          while (!open) {
            try {
              gate.await();
              open = true;
            } catch (InterruptedException e) {
              // Ignores the interrupt, which a real agent must not do.
              open = false;
            }
          }
          return AgentResult.OK;
        });
    Executor executor = executor(4);
    Duration brief = Duration.ofMillis(200);
    executor.run(request("start", "a", Duration.ZERO, brief, 1));
    executor.run(request("stop", "a", Duration.ZERO, brief, 1));
    await().until(() -> finished().size() == 2);
    assertThat(finished()).allMatch(f -> f.result() instanceof TimedOut);
    assertThat(finished().get(1).result().reason()).contains("still hanging in an earlier 'start'");
    assertThat(agent.log).containsExactly("start a");
    gate.countDown();
    executor.run(request("stop", "a"));
    await().until(() -> finished().size() == 3);
    assertThat(finished().get(2).result()).isEqualTo(AgentResult.OK);
  }

  @Test
  void recurringMonitorReportsFirstChangesAndFailures() {
    AtomicReference<AgentResult> state = new AtomicReference<>(AgentResult.OK);
    agent.on("monitor", call -> state.get());
    Executor executor = executor(4);
    executor.run(request("monitor", "a", TICK, LONG, 1));
    await().until(() -> agent.count("monitor a") > 5);
    assertThat(results).hasSize(1);
    state.set(AgentResult.failed("broken"));
    await().until(() -> results.size() >= 4);
    state.set(AgentResult.OK);
    await().until(() -> finished().getLast().result().equals(AgentResult.OK));
    assertThat(executor.cancelRecurring(new OperationKey(new ResourceId("a"), "monitor", TICK)))
        .isTrue();
    assertThat(executor.cancelRecurring(new OperationKey(new ResourceId("a"), "monitor", TICK)))
        .isFalse();
    long so = agent.count("monitor a");
    executor.run(request("start", "a"));
    await().until(() -> agent.log.contains("/start a"));
    assertThat(agent.count("monitor a")).isLessThanOrEqualTo(so + 1);
  }

  @Test
  void singleMonitorTimeoutIsToleratedIfTheNextMonitorSucceeds() {
    timeoutsAllowed = 1;
    AtomicInteger runs = new AtomicInteger();
    agent.on(
        "monitor disk",
        call -> runs.incrementAndGet() == 3 ? new TimedOut("hangs") : AgentResult.OK);
    executor(4).run(request("monitor", "disk", TICK, LONG, 1));
    await().until(() -> runs.get() >= 6);
    assertThat(results).hasSize(2);
    assertThat(results.getLast()).isInstanceOf(OperationResult.Excused.class);
  }

  @Test
  void consecutiveTimeoutsAboveTheLimitAreAFailure() {
    timeoutsAllowed = 1;
    AtomicInteger runs = new AtomicInteger();
    agent.on(
        "monitor disk",
        call -> runs.incrementAndGet() > 2 ? new TimedOut("hangs") : AgentResult.OK);
    Duration often = Duration.ofMillis(50);
    executor(4).run(request("monitor", "disk", often, LONG, 1));
    await().until(() -> results.size() >= 3);
    assertThat(results.get(1)).isInstanceOf(OperationResult.Excused.class);
    assertThat(results.get(2))
        .isInstanceOfSatisfying(
            Finished.class, f -> assertThat(f.result()).isInstanceOf(TimedOut.class));
  }

  @Test
  void firstMonitorThatTimesOutIsAFailure() {
    timeoutsAllowed = 3;
    agent.on("monitor disk", call -> new TimedOut("hangs"));
    executor(4).run(request("monitor", "disk", LONG, LONG, 1));
    await().until(() -> !results.isEmpty());
    assertThat(results.getFirst()).isInstanceOf(Finished.class);
  }

  @Test
  void monitorPausesDuringOtherOperationsAndEndsWithTheStop() {
    CountDownLatch gate = new CountDownLatch(1);
    agent.on("demote a", until(gate));
    Executor executor = executor(4);
    executor.run(request("monitor", "a", TICK, LONG, 1));
    await().until(() -> agent.count("monitor a") > 2);
    executor.run(request("demote", "a"));
    await().until(() -> agent.log.contains("demote a"));
    await().during(Duration.ofMillis(150)).until(() -> agent.log.getLast().equals("demote a"));
    gate.countDown();
    await().until(() -> agent.log.getLast().equals("/monitor a"));
    executor.run(request("stop", "a"));
    await().until(() -> agent.log.contains("/stop a"));
    await().during(Duration.ofMillis(150)).until(() -> agent.log.getLast().equals("/stop a"));
    assertThat(executor.cancelRecurring(new OperationKey(new ResourceId("a"), "monitor", TICK)))
        .isFalse();
  }

  /**
   * A start cancels the monitor for the stopped role, which would otherwise report the resource as
   * started manually.
   */
  @Test
  void startCancelsTheMonitorOfTheStoppedRole() {
    agent.on("monitor a", call -> AgentResult.NOT_RUNNING);
    Executor executor = executor(4);
    executor.run(request("monitor", "a", TICK, LONG, 1));
    await().until(() -> agent.count("monitor a") > 1);
    executor.run(request("start", "a"));
    await().until(() -> agent.log.contains("/start a"));
    assertThat(executor.cancelRecurring(new OperationKey(new ResourceId("a"), "monitor", TICK)))
        .isFalse();
  }

  /** A resource that stays after a failed migration must still be monitored. */
  @Test
  void monitorEndsOnlyWithAMigrationThatSucceeds() {
    agent.on("migrate_to a", call -> AgentResult.failed("no memory there"));
    Executor executor = executor(4);
    executor.run(request("monitor", "a", TICK, LONG, 1));
    await().until(() -> agent.count("monitor a") > 1);
    executor.run(request("migrate_to", "a"));
    await().until(() -> agent.log.contains("/migrate_to a"));
    long before = agent.count("monitor a");
    await().until(() -> agent.count("monitor a") > before + 1);

    agent.on("migrate_to a", call -> AgentResult.OK);
    executor.run(request("migrate_to", "a"));
    await().until(() -> finished().getLast().result().equals(AgentResult.OK));
    assertThat(executor.cancelRecurring(new OperationKey(new ResourceId("a"), "monitor", TICK)))
        .isFalse();
  }

  @Test
  void monitorQueuedAfterAStopKeepsRunning() {
    CountDownLatch gate = new CountDownLatch(1);
    agent.on("stop a", until(gate));
    agent.on("monitor a", call -> AgentResult.NOT_RUNNING);
    Executor executor = executor(4);
    executor.run(request("stop", "a"));
    executor.run(request("monitor", "a", TICK, LONG, 1));
    gate.countDown();
    await().until(() -> agent.count("monitor a") > 3);
    assertThat(finished()).hasSize(2);
  }

  @Test
  void agentExceptionAndUnknownOperationAreReportedAsResults() {
    agent.on(
        "start",
        call -> {
          throw new IllegalStateException("on purpose, by a test");
        });
    Executor executor = executor(4);
    executor.run(request("start", "a"));
    executor.run(request("dance", "b"));
    await().until(() -> finished().size() == 2);
    assertThat(finished())
        .extracting(f -> f.result().getClass().getSimpleName())
        .containsExactlyInAnyOrder("Unknown", "Failed");
  }
}
