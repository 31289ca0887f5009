package ha.agents.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.agents.AgentResult;
import ha.agents.vm.GuestShutdown;
import ha.model.ResourceId;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The search for a second copy, and the stop that waits for its guest. */
final class SearchAndWaitTest extends ExecutorFixture {
  @Test
  void aSearchReportsOnlyARunningResource() {
    agent.on("monitor stopped", call -> AgentResult.NOT_RUNNING);
    agent.on("monitor broken", call -> AgentResult.failed("the tool is missing"));
    agent.on("monitor copy", call -> AgentResult.OK);
    Executor executor = executor(2);
    executor.search(request("monitor", "stopped").action());
    executor.search(request("monitor", "broken").action());
    executor.search(request("monitor", "copy").action());
    await().until(() -> !results.isEmpty());
    assertThat(agent.count("monitor broken")).isOne();
    assertThat(results).containsExactly(new OperationResult.Found(new ResourceId("copy")));
  }

  @Test
  void aSearchSkipsAResourceThatIsStarting() {
    CountDownLatch started = new CountDownLatch(1);
    agent.on("start web", until(started));
    Executor executor = executor(4);
    executor.run(request("start", "web"));
    executor.search(request("monitor", "web").action());
    started.countDown();
    await().until(() -> finished().size() == 1);
    executor.run(request("stop", "web"));
    await().until(() -> finished().size() == 2);
    assertThat(agent.count("monitor web")).isZero();
  }

  @Test
  void onlyTheStopOfAVmGetsItsRule() {
    PlainOrders vms = new PlainOrders("libvirt", Map.of());
    assertThat(GuestShutdown.environment(vms.of("1", 1, "stop", "web", Duration.ZERO).action()))
        .containsEntry(GuestShutdown.RULE, "test");
    assertThat(GuestShutdown.environment(request("stop", "disk").action())).isEmpty();
  }

  @Test
  void aPendingShutdownIsRepeatedWithoutForceAndLeavesItsSlotToOthers() {
    force = true;
    CountDownLatch off = new CountDownLatch(1);
    AtomicInteger attempts = new AtomicInteger();
    agent.on(
        "stop web",
        call -> attempts.incrementAndGet() < 2000 ? GuestShutdown.PENDING : until(off).run(call));
    Executor executor = executor(1);
    executor.run(request("stop", "web"));
    executor.run(request("start", "mail"));
    await().until(() -> finished().size() == 1);
    assertThat(finished().getFirst().request().action().operation()).isEqualTo("start");

    executor.run(request("start", "web"));
    off.countDown();
    await().until(() -> finished().size() == 3);
    assertThat(finished()).allMatch(end -> end.result().equals(AgentResult.OK));
    assertThat(results).filteredOn(OperationResult.Lingering.class::isInstance).hasSize(1);
    assertThat(results).noneMatch(OperationResult.Forcing.class::isInstance);
  }
}
