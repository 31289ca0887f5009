package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterStatus;
import ha.api.ResourceStatus.State;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Two PostgreSQL servers that replicate, run by the distribution's own agent; {@code
 * lab/postgresql} runs it. Needs root and Debian's packages postgresql and resource-agents.
 */
class PostgresqlLab {
  @RegisterExtension static final ClusterGuard GUARD = new ClusterGuard(2);

  @Test
  void theOtherTakesOverWithAllThatWasWritten(TestCluster cluster) throws Exception {
    Databases databases = Databases.create(cluster.site());
    cluster.apply(cluster.leader(), databases.definition());
    cluster.awaitAny("one is promoted", s -> promoted(s).isPresent());
    String victim = promoted(cluster.awaitWhole()).orElseThrow();
    String heir = cluster.other(victim).name();
    databases.ask(victim, "create table t (x int); insert into t values (42)");
    TestCluster.await(
        "the other one is in sync",
        () -> databases.ask(victim, "select sync_state from pg_stat_replication").equals("sync"));
    // The next monitor of the promoted instance reports that the standby can take over.
    TestCluster.letPass(Duration.ofSeconds(10));

    cluster.node(victim).staysOff(true);
    long from = System.nanoTime();
    cluster.node(victim).killDaemon();

    cluster.await(heir, "it is promoted", s -> promoted(s).equals(Optional.of(heir)));
    System.out.printf(
        "e2e: PostgreSQL promoted on the other node after %d ms%n",
        (System.nanoTime() - from) / 1_000_000);
    assertThat(databases.ask(heir, "insert into t values (43); select sum(x) from t"))
        .isEqualTo("85");
    cluster.apply(heir, "");
    cluster.await(heir, "it is gone", s -> promoted(s).isEmpty() && s.settled());
    cluster.node(victim).staysOff(false);
    cluster.node(victim).startDaemon();
  }

  private static Optional<String> promoted(ClusterStatus status) {
    return TestCluster.nodeWith(status, "db-clone", State.PROMOTED);
  }
}
