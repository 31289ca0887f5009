package ha.e2e;

import ha.e2e.Requires.HostFeature;
import ha.testing.NeedsRoot;
import ha.testing.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Nodes without any BMC: the others rely on each one's watchdog. */
@Slow
class WatchdogTest {
  @RegisterExtension static final ClusterGuard GUARD = new ClusterGuard(3, Site.Fencing.WATCHDOG);

  /**
   * The node may rejoin after its reset before the others take over, and then restart the service
   * itself. The history check verifies S1.
   */
  @Test
  void frozenNodeIsResetAndItsServiceRunsAgain(TestCluster cluster) {
    String victim = cluster.webNode();
    long starts = cluster.starts();

    cluster.node(victim).freeze();

    TestCluster.await("web is begun anew", () -> cluster.starts() > starts);
    ThreeNodesTest.report("one of three frozen, watchdogs only", cluster);
    cluster.awaitWhole();
  }

  @Test
  @Requires(HostFeature.LINK_CUTS)
  @NeedsRoot
  void nodeThatIsCutOffIsResetAndItsServiceRunsElsewhere(TestCluster cluster) {
    String victim = cluster.webNode();
    try (Cuts cuts = Cuts.none(cluster.site())) {
      cuts.around(victim);

      cluster.awaitWebElsewhere(victim);
      ThreeNodesTest.report("one of three cut off, watchdogs only", cluster);
      cuts.heal();
      cluster.awaitWhole();
    }
  }
}
