package ha.vm.host;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ha.api.job.HostInventory.InventoryQuery;
import ha.model.NodeName;
import ha.storage.host.StorageHost;
import ha.vm.image.ImageFiles;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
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
    InvocationHandler hanging =
        (_, _, _) -> {
          running.incrementAndGet();
          try {
            return new SynchronousQueue<>().take();
          } finally {
            running.decrementAndGet();
          }
        };
    StorageHost host =
        (StorageHost)
            Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {StorageHost.class}, hanging);
    InventoryQuery query = new InventoryQuery(Optional.empty(), Optional.empty(), Optional.empty());

    assertThatThrownBy(() ->
            new NodeInventory(host, ImageFiles.LOCAL)
                .inventory(new NodeName("alice"), List.of(), query, Duration.ofMillis(300)))
        .isInstanceOf(TimeoutException.class);

    await().atMost(Duration.ofSeconds(30)).until(() -> running.get() == 0);
  }
}
