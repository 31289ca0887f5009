package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.Queries;
import ha.cli.ExitCode;
import ha.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A cluster loses all its state and keys, and is restored from its backups. */
@Slow
class RestoreTest {
  @RegisterExtension static final ClusterGuard GUARD = new ClusterGuard(2);

  @Test
  void aClusterThatIsGoneBeginsAnewWithItsDefinitions(TestCluster cluster) throws IOException {
    cluster.applyWith(cluster.leader(), "kept");
    cluster.awaitAny("it runs", s -> TestCluster.runs(s, "kept") && s.settled());
    hactl(cluster, cluster.nodes().getFirst(), "token", "create", "old", "--role", "admin");
    for (TestNode node : cluster.nodes()) {
      hactl(
          cluster,
          node,
          "node",
          "backup",
          backup(cluster, node),
          "--config",
          config(cluster, node));
    }
    Tool.Result alive =
        cluster.hactl(
            cluster.leader(),
            "node",
            "restore",
            backup(cluster, cluster.nodes().getFirst()),
            "--yes");
    assertThat(alive.exitCode()).as(alive.said()).isEqualTo(ExitCode.REFUSED);

    cluster.atOnce(TestNode::killDaemon);
    TestCluster.await(
        "all are gone", () -> cluster.nodes().stream().noneMatch(TestNode::daemonIsAlive));
    for (TestNode node : cluster.nodes()) {
      delete(cluster.site().directory(node.name()).resolve("state"));
      Files.delete(cluster.site().key(node.name()));
    }
    for (TestNode node : cluster.nodes()) {
      hactl(cluster, node, "node", "restore", backup(cluster, node), "--yes");
      node.startDaemon();
    }

    cluster.awaitWhole();
    cluster.awaitAny("what was defined last runs", s -> TestCluster.runs(s, "kept"));
    assertThat(cluster.call(cluster.leader(), Endpoints.TOKENS, new Queries.All()).done())
        .as("a token may have been revoked since the backup")
        .hasValueSatisfying(list -> assertThat(list.tokens()).isEmpty());
  }

  private static void hactl(TestCluster cluster, TestNode node, String... arguments) {
    Tool.Result result = cluster.hactl(node.name(), arguments);
    assertThat(result.exitCode()).as(result.said()).isEqualTo(ExitCode.OK);
  }

  private static String backup(TestCluster cluster, TestNode node) {
    return cluster.site().root().resolve(node.name() + ".zip").toString();
  }

  /** Writes the node's configuration to a directory without the test node's other files. */
  private static String config(TestCluster cluster, TestNode node) throws IOException {
    Path etc = Files.createDirectories(cluster.site().root().resolve("etc-" + node.name()));
    String its =
        """
        node: %1$s
        state-directory: ../%1$s/state
        run-directory: ../%1$s/run
        key-file: ../%1$s/key
        cluster-file: ../cluster.yaml
        """
            .formatted(node.name());
    return Files.writeString(etc.resolve("had.yaml"), its).toString();
  }

  private static void delete(Path directory) throws IOException {
    List<Path> all;
    try (var found = Files.walk(directory)) {
      all = found.sorted(Comparator.reverseOrder()).toList();
    }
    for (Path each : all) {
      Files.delete(each);
    }
  }
}
