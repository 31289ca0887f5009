package ha.vm.host;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ha.agents.command.CommandOutcome;
import ha.api.job.HostInventory.InventoryQuery;
import ha.model.NodeName;
import ha.storage.simulated.SimulatedHost;
import ha.vm.image.ImageFiles;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class NodeInventoryTest {
  @Test
  void anInventoryThatTimesOutStopsItsProgram() {
    AtomicInteger running = new AtomicInteger();
    SimulatedHost host = new SimulatedHost();
    host.intercept((_, _) -> {
      running.incrementAndGet();
      try {
        return new SynchronousQueue<CommandOutcome>().take();
      } finally {
        running.decrementAndGet();
      }
    });
    InventoryQuery query = new InventoryQuery(Optional.empty(), Optional.empty(), Optional.empty());

    assertThatThrownBy(() ->
            new NodeInventory(host, ImageFiles.LOCAL)
                .inventory(new NodeName("alice"), List.of(), query, Duration.ofMillis(300)))
        .isInstanceOf(TimeoutException.class);

    await().atMost(Duration.ofSeconds(30)).until(() -> running.get() == 0);
  }
}
