package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import ha.testing.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A daemon crashes and restarts before the watchdog of its node expires. */
@Slow
class QuickDaemonRestartTest {
  @RegisterExtension
  static final ClusterGuard GUARD = new ClusterGuard(3, Site.Fencing.PATIENT_WATCHDOG);

  @Test
  void quickRestartAvoidsTheResetAndKeepsTheService(TestCluster cluster) {
    String victim = cluster.webNode();
    long starts = cluster.starts();

    cluster.node(victim).killDaemon();
    TestCluster.await("the daemon is gone", () -> !cluster.node(victim).daemonIsAlive());
    cluster.node(victim).startDaemon();

    cluster.awaitWhole();
    assertThat(cluster.resets()).isZero();
    assertThat(cluster.webNode()).isEqualTo(victim);
    assertThat(cluster.starts()).isEqualTo(starts);
  }
}
