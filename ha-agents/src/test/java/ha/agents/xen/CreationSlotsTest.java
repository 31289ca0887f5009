package ha.agents.xen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.agents.AgentResult;
import ha.agents.Calls;
import ha.agents.Operation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

final class CreationSlotsTest {
  private final CreationSlots slots = new CreationSlots(1);
  private final List<String> created = new CopyOnWriteArrayList<>();

  private AgentResult create(String name, Duration timeout, AgentResult.Part meanwhile)
      throws InterruptedException {
    return slots.run(
        new Calls("xen", name).of(Operation.START, timeout),
        () -> {
          AgentResult result = AgentResult.inOrder(meanwhile);
          created.add(name);
          return result;
        });
  }

  @Test
  void aCreationWaitsForTheRunningOne() throws Exception {
    FutureTask<AgentResult> second =
        new FutureTask<>(() -> create("mail", Duration.ofHours(1), () -> AgentResult.OK));
    create(
        "web",
        Duration.ofHours(1),
        () -> {
          Thread thread = Thread.ofPlatform().start(second);
          await()
              .atMost(Duration.ofMinutes(1))
              .until(() -> second.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
          return AgentResult.OK;
        });
    second.get();
    assertThat(created).containsExactly("web", "mail");
  }

  @Test
  void aHungCreationDoesNotBlockTheNext() throws Exception {
    create(
        "web",
        Duration.ofHours(1),
        () -> create("mail", Duration.ofMillis(20), () -> AgentResult.OK));
    assertThat(created).containsExactly("mail", "web");
  }
}
