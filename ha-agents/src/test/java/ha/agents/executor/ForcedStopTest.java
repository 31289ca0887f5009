package ha.agents.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.agents.AgentResult;
import ha.agents.AgentResult.TimedOut;
import ha.model.Term;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A failed stop is followed by one forced stop. */
final class ForcedStopTest extends ExecutorFixture {
  @Test
  void failedStopIsFollowedByAForcedStop() {
    force = true;
    AtomicInteger stops = new AtomicInteger();
    agent.on(
        "stop disk",
        call -> stops.incrementAndGet() == 1 ? AgentResult.failed("it is in use") : AgentResult.OK);
    executor(4).run(request("stop", "disk"));
    await().until(() -> !finished().isEmpty());
    assertThat(finished().getFirst().result()).isEqualTo(AgentResult.OK);
    assertThat(finished().getFirst().remark())
        .isEqualTo("stop failed with exit code 1 (it is in use); the forced stop succeeded");
    assertThat(results.getFirst())
        .as("said before it is done")
        .isInstanceOfSatisfying(
            OperationResult.Forcing.class,
            f -> assertThat(f.why()).isEqualTo("stop failed with exit code 1 (it is in use)"));
    assertThat(finished()).hasSize(1);
  }

  @Test
  void failedForcedStopReportsBothReasons() {
    force = true;
    AtomicInteger stops = new AtomicInteger();
    agent.on("stop disk", call -> AgentResult.failed("reason " + stops.incrementAndGet()));
    executor(4).run(request("stop", "disk"));
    await().until(() -> !finished().isEmpty());
    assertThat(finished().getFirst().result().reason())
        .isEqualTo("reason 2 (forced, after the stop failed with exit code 1 (reason 1))");
    assertThat(agent.count("monitor disk")).isZero();
  }

  @Test
  void resourceThatIsProvenGoneCountsAsStopped() {
    agent.provesStopped = true;
    agent.on("stop disk", call -> new TimedOut("the tool hangs"));
    agent.on("monitor disk", call -> AgentResult.NOT_RUNNING);
    executor(4).run(request("stop", "disk"));
    await().until(() -> !finished().isEmpty());
    assertThat(finished().getFirst().result()).isEqualTo(AgentResult.OK);
    assertThat(finished().getFirst().remark()).contains("the resource is no longer running");
    assertThat(agent.count("stop disk")).isEqualTo(1);
  }

  /** Without the forced stop, a mere change of the leader would get the node fenced. */
  @Test
  void forcedStopRunsEvenAfterALeaderChange() {
    force = true;
    AtomicBoolean may = new AtomicBoolean(true);
    permitted = order -> order.term().number() == 2 || may.get();
    Executor executor = executor(4);
    OperationRequest newer = request("start", "disk", Duration.ZERO, LONG, 2);
    agent.on(
        "stop disk",
        call -> {
          if (!may.getAndSet(false)) {
            return AgentResult.OK;
          }
          executor.termBegan(new Term(2));
          executor.run(newer);
          return AgentResult.failed("it is in use");
        });
    executor.run(request("stop", "disk"));
    await().until(() -> finished().size() == 2);
    assertThat(finished().getFirst().result()).isEqualTo(AgentResult.OK);
    assertThat(agent.log)
        .as("what the new term orders waits for the end of it")
        .containsExactly(
            "stop disk", "/stop disk", "stop disk", "/stop disk", "start disk", "/start disk");
  }

  /** A node that joins or leaves during a stop starts a new term. */
  @Test
  void goneResourceCountsAsStoppedAfterALeaderChange() {
    agent.provesStopped = true;
    Executor executor = executor(4);
    agent.on(
        "stop disk",
        call -> {
          executor.termBegan(new Term(2));
          return new TimedOut("the tool hangs");
        });
    agent.on("monitor disk", call -> AgentResult.NOT_RUNNING);
    executor.run(request("stop", "disk"));
    await().until(() -> !results.isEmpty());
    assertThat(finished().getFirst().result()).isEqualTo(AgentResult.OK);
    assertThat(agent.count("stop disk")).isEqualTo(1);
  }
}
