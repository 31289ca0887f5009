package ha.vm.host;

import ha.api.job.HostInventory;
import ha.api.job.HostInventory.InventoryQuery;
import ha.model.NodeName;
import ha.storage.host.HostInspector;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import ha.vm.image.ImageFiles;
import ha.vm.image.ImageInspector;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Takes the inventory of a node's storage, hypervisor or image library. It changes nothing. */
public record NodeInventory(StorageHost host, ImageFiles images) {
  /**
   * Stops its programs at the limit. Otherwise the abandoned queries of a slow node would delay
   * each retry beyond the limit too.
   */
  public HostInventory inventory(
      NodeName node, List<String> addresses, InventoryQuery query, Duration limit)
      throws IOException, InterruptedException, TimeoutException {
    FutureTask<HostInventory> task = new FutureTask<>(() -> inventory(node, addresses, query));
    Thread.ofPlatform().daemon().name("inventory").start(task);
    try {
      return task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
    } finally {
      task.cancel(true);
    }
  }

  public HostInventory inventory(NodeName node, List<String> addresses, InventoryQuery query)
      throws IOException, InterruptedException {
    StorageTools tools = new StorageTools(host);
    if (query.image().isPresent()) {
      return HostInventory.of(
          node, addresses, new ImageInspector(tools, node).facts(query.image().get(), images));
    }
    HostInventory found =
        new HostInspector(host)
            .inventory(
                node,
                addresses,
                query,
                query.vm().isPresent()
                    ? Optional.of(new VmHostInspector(tools, node, query.vm().get()).inspect())
                    : Optional.empty());
    return query.xenGuest().isPresent()
        ? found.with(new XenGuestInspector(tools, query.xenGuest().get()).inspect())
        : found;
  }
}
