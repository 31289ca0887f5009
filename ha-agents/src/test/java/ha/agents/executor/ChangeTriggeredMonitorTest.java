package ha.agents.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.agents.AgentResult;
import ha.model.OperationKey;
import ha.model.ResourceId;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** A change that an agent notices triggers a monitor immediately. */
final class ChangeTriggeredMonitorTest extends ExecutorFixture {
  private Executor watched() {
    Executor executor = executor(4);
    executor.run(request("start", "a"));
    executor.run(request("monitor", "a", LONG, LONG, 1));
    await().until(() -> finished().size() == 2 && agent.observers.containsKey("a"));
    return executor;
  }

  @Test
  void burstOfChangesTriggersOneMonitor() {
    Executor executor = watched();
    agent.on("monitor", c -> AgentResult.failed("changed"));
    for (int i = 0; i < 50; i++) {
      agent.changed("a");
    }
    await().until(() -> finished().size() == 3);
    assertThat(finished().getLast().result().reason()).isEqualTo("changed");
    executor.cancelRecurring(new OperationKey(new ResourceId("a"), "monitor", LONG));
    assertThat(agent.count("monitor a")).isEqualTo(2);
  }

  @Test
  void changeDuringAMonitorTriggersAnotherMonitor() {
    Executor executor = watched();
    CountDownLatch gate = new CountDownLatch(1);
    agent.on("monitor", until(gate));
    agent.changed("a");
    await().until(() -> agent.count("monitor a") == 2);
    agent.changed("a");
    gate.countDown();
    await().until(() -> agent.count("/monitor a") == 3);
    executor.cancelRecurring(new OperationKey(new ResourceId("a"), "monitor", LONG));
    agent.changed("a");
    await("nobody looks any more")
        .during(Duration.ofMillis(300))
        .until(() -> agent.count("monitor a") == 3);
  }

  @Test
  void nothingIsWatchedAfterAStop() {
    Executor executor = watched();
    executor.run(request("stop", "a"));
    await().until(() -> agent.count("/stop a") == 1 && agent.observers.isEmpty());
  }
}
