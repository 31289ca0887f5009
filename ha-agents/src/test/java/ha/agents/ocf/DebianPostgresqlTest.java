package ha.agents.ocf;

import static ha.agents.ocf.ClusterDouble.ALICE;
import static ha.agents.ocf.ClusterDouble.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentResult;
import ha.agents.Operation;
import ha.model.snapshot.Standing;
import ha.testing.Needs;
import ha.testing.NeedsRoot;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ocf:heartbeat:pgsql} with two real servers that replicate, one of which dies. */
@NeedsRoot
class DebianPostgresqlTest {
  private static final String SCORE = "promotion-db";
  private static final int PATIENCE = 12;

  @TempDir Path directory;
  private final ClusterDouble cluster = new ClusterDouble();
  private PostgresqlNode alice;
  private PostgresqlNode bob;

  @BeforeEach
  void twoServers() throws Exception {
    Needs.root();
    Needs.file("/usr/lib/ocf/resource.d/heartbeat/pgsql", "resource-agents");
    Needs.file("/usr/lib/postgresql", "postgresql");
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
    Path programs = programs();
    int port = freePort();
    alice = new PostgresqlNode(ALICE, 1, port, programs, directory, cluster);
    bob = new PostgresqlNode(BOB, 2, port, programs, directory, cluster);
    alice.create();
    bob.copy(alice);
  }

  private static Path programs() throws IOException {
    try (Stream<Path> versions = Files.list(Path.of("/usr/lib/postgresql"))) {
      return versions.sorted().reduce((first, last) -> last).orElseThrow().resolve("bin");
    }
  }

  private static int freePort() throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.ofLiteral("127.77.6.1"))) {
      return free.getLocalPort();
    }
  }

  @AfterEach
  void endBoth() throws Exception {
    for (PostgresqlNode node : Stream.of(alice, bob).filter(n -> n != null).toList()) {
      node.die();
    }
  }

  @Test
  void standbyTakesOverImmediatelyWithAllData() throws Exception {
    assertThat(alice.perform(Operation.START, "")).isEqualTo(AgentResult.OK);
    cluster.runs("db", ALICE, false);
    assertThat(bob.perform(Operation.START, "alice")).isEqualTo(AgentResult.OK);
    cluster.runs("db", BOB, false);
    monitorUntil("1000", alice, bob);

    assertThat(alice.perform(Operation.PROMOTE, "alice bob")).isEqualTo(AgentResult.OK);
    cluster.runs("db", ALICE, true);
    assertThat(alice.perform(Operation.MONITOR, "bob")).isEqualTo(AgentResult.PROMOTED);
    monitorUntil("100", bob, alice);
    alice.ask("create table t (x int); insert into t values (42)");

    alice.die();
    cluster.copies.removeIf(copy -> copy.node().equals(ALICE));
    cluster.nodes.put(ALICE, Standing.FENCED);
    assertThat(cluster.attribute(BOB, SCORE)).contains("100");
    assertThat(bob.perform(Operation.PROMOTE, "bob")).isEqualTo(AgentResult.OK);
    cluster.runs("db", BOB, true);
    assertThat(bob.ask("insert into t values (43); select sum(x) from t")).isEqualTo("85");

    assertThat(bob.perform(Operation.DEMOTE, "")).isEqualTo(AgentResult.OK);
    assertThat(bob.perform(Operation.STOP, "")).isEqualTo(AgentResult.OK);
    assertThat(bob.lock()).as("keeps it from being started again").doesNotExist();
  }

  /** The promoted instance sets the score of the other one, so both are monitored. */
  private void monitorUntil(String score, PostgresqlNode of, PostgresqlNode other)
      throws InterruptedException {
    Optional<String> said = Optional.empty();
    for (int i = 0; i < PATIENCE && !said.equals(Optional.of(score)); i++) {
      other.perform(Operation.MONITOR, "");
      of.perform(Operation.MONITOR, "");
      said = cluster.attribute(of == alice ? ALICE : BOB, SCORE);
    }
    assertThat(said).as("promotion score of " + of).contains(score);
  }
}
