package ha.daemon.runtime;

import ha.api.ApiClient;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.ProgressPage;
import ha.api.Queries;
import ha.api.Reply;
import ha.daemon.runtime.host.ScratchHost;
import ha.membership.links.KeyFile;
import ha.membership.links.LinksException;
import ha.model.ResourceId;
import ha.model.yaml.NodeConfig;
import ha.model.yaml.NodeConfigReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs a temporary single-node cluster with dummy resources. The JVM records the loaded classes,
 * which more than halves the startup time of later daemons.
 */
public final class CacheTraining {
  /** Uses a loopback address that no other cluster on this host listens on. */
  private static final String DEFINITIONS =
      """
      cluster: {name: rehearsal, fencing: false}
      nodes:
        rehearsal: {links: [127.0.77.1]}
      resources:
        first: {agent: dummy}
        second: {agent: dummy, clone: {}}
      constraints:
        - order: [first, second]
      """;

  private static final String NODE =
      """
      node: rehearsal
      state-directory: state
      run-directory: run
      key-file: key
      cluster-file: cluster.yaml
      """;

  private static final Duration LONGEST = Duration.ofSeconds(45);
  private static final Duration BEFORE_ASKING_AGAIN = Duration.ofMillis(50);
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private CacheTraining() {}

  /**
   * Runs the cluster and returns the process exit code.
   *
   * @throws IOException if temporary files cannot be created
   */
  public static int run()
      throws IOException,
          LinksException,
          NodeConfigReader.InvalidNodeConfig,
          StartupException,
          InterruptedException {
    Path stage = Files.createTempDirectory("had-rehearsal-");
    try {
      Files.writeString(stage.resolve("cluster.yaml"), DEFINITIONS);
      KeyFile.create(stage.resolve("key"));
      NodeConfig config =
          NodeConfigReader.read(Files.writeString(stage.resolve("had.yaml"), NODE), _ -> {});
      Daemon daemon = Daemon.prepare(config, new ScratchHost(stage.resolve("host")), false);
      Thread.ofPlatform()
          .daemon()
          .start(() -> {
            try {
              ApiClient client = new ApiClient(config.socket(), TIMEOUT);
              waitUntilSettled(client);
              askAsPeopleDo(client);
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
            }
            daemon.shutDown();
          });
      return daemon.serve(() -> {});
    } finally {
      delete(stage);
    }
  }

  /** Waits until at least one event has occurred and the cluster is settled. */
  private static void waitUntilSettled(ApiClient client) throws InterruptedException {
    long end = System.nanoTime() + LONGEST.toNanos();
    // From the beginning.
    Optional<String> since = Optional.of("0.0");
    boolean begun = false;
    while (System.nanoTime() < end) {
      Reply<ProgressPage> reply =
          client.call(
              Endpoints.PROGRESS, new Queries.OfProgress(since, Optional.of(TIMEOUT)), TIMEOUT);
      if (reply instanceof Reply.Done<ProgressPage>(ProgressPage page)) {
        since = Optional.of(page.cursor());
        begun |= !page.events().isEmpty();
        if (begun && page.settled()) {
          return;
        }
      } else {
        Thread.sleep(BEFORE_ASKING_AGAIN);
      }
    }
  }

  /** Sends typical requests only to load their classes. The results are ignored. */
  private static void askAsPeopleDo(ApiClient client) {
    ResourceId first = new ResourceId("first");
    OrderRequest move =
        new OrderRequest(new Order.MigrateOrder(first, Optional.empty(), Optional.empty(), ""));
    client.call(Endpoints.STATUS, new Queries.All());
    client.call(Endpoints.EXPLAIN, new Queries.OfResource(first, Optional.empty()));
    client.call(Endpoints.PREVIEW, move);
    client.call(Endpoints.ORDER, move);
  }

  private static void delete(Path directory) throws IOException {
    try (Stream<Path> tree = Files.walk(directory)) {
      List<Path> innerFirst = tree.sorted(Comparator.reverseOrder()).toList();
      for (Path each : innerFirst) {
        Files.deleteIfExists(each);
      }
    }
  }
}
