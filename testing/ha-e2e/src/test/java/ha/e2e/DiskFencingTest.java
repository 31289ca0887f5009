package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterStatus;
import ha.e2e.Requires.HostFeature;
import ha.testing.NeedsRoot;
import ha.testing.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Two nodes without any BMC: each has a watchdog, and a slot on a shared disk. */
@Slow
class DiskFencingTest {
  @RegisterExtension static final ClusterGuard GUARD = new ClusterGuard(2, Site.Fencing.DISK);

  @Test
  void frozenNodeIsResetAndItsServiceRunsElsewhere(TestCluster cluster) {
    String victim = cluster.webNode();
    // The reset comes before the fence is confirmed. If the node booted, it would simply rejoin.
    cluster.node(victim).staysOff(true);

    cluster.node(victim).freeze();

    cluster.awaitWebElsewhere(victim);
    ThreeNodesTest.report("one of two frozen, shared disk only", cluster);
    cluster.node(victim).staysOff(false);
    cluster.node(victim).startDaemon();
    cluster.awaitWhole();
  }

  /** Without a network, the nodes share only the disk. One of them must continue unharmed. */
  @Test
  @Requires(HostFeature.LINK_CUTS)
  @NeedsRoot
  void inAPartitionOneNodeIsFencedThroughTheDisk(TestCluster cluster) {
    String before = cluster.webNode();
    long boots = cluster.resets();
    try (Cuts cuts = Cuts.none(cluster.site())) {
      cuts.between(cluster.nodes().getFirst().name(), cluster.nodes().getLast().name());

      cluster.awaitAny(
          "one goes on alone",
          s ->
              s.leader().isPresent()
                  && s.settled()
                  && fenced(s)
                  && TestCluster.webNode(s).isPresent());
      assertThat(cluster.resets()).as("resets, web was on " + before).isEqualTo(boots + 1);
      cuts.heal();
      cluster.awaitWhole();
    }
  }

  private static boolean fenced(ClusterStatus status) {
    return status.nodes().stream().anyMatch(n -> n.standing() == ha.model.snapshot.Standing.FENCED);
  }
}
