package ha.e2e;

import static ha.e2e.TestCluster.standing;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterStatus;
import ha.api.Order;
import ha.api.ResourceStatus;
import ha.membership.agreement.Build;
import ha.model.NodeName;
import ha.model.snapshot.Standing;
import ha.testing.Slow;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests a rolling upgrade while resources run; see docs/owner/patch-and-upgrade.md. */
@Slow
class UpgradeTest {
  @RegisterExtension
  static final ClusterGuard GUARD =
      new ClusterGuard(2, Site.Fencing.BMC, node -> node.knows(Build.OLDEST));

  @Test
  void daemonsAreReplacedUnderWhatRuns(TestCluster cluster) {
    String home = cluster.webNode();
    long starts = cluster.starts();

    for (TestNode node : cluster.nodes()) {
      assertThat(cluster.historyText(node.name())).noneMatch(UpgradeTest::isRaised);
      replace(cluster, node);
    }

    assertThat(cluster.webNode()).isEqualTo(home);
    assertThat(cluster.starts()).as("web was not begun anew").isEqualTo(starts);
    for (TestNode node : cluster.nodes()) {
      assertThat(cluster.fencings(node.name())).isZero();
    }
    assertThat(cluster.historyText(home)).anyMatch(UpgradeTest::isRaised);
  }

  /** Changing the links or the port requires this. */
  @Test
  void allDaemonsAreStoppedAndStartedUnderWhatRuns(TestCluster cluster) {
    String home = cluster.webNode();
    long starts = cluster.starts();
    handsOff(cluster, Optional.empty(), true);

    for (TestNode node : cluster.nodes()) {
      assertThat(node.stopDaemon().join()).isEqualTo(TestNode.ASKED_TO_END);
    }
    cluster.nodes().forEach(TestNode::startDaemon);

    cluster.awaitWhole();
    handsOff(cluster, Optional.empty(), false);
    cluster.awaitWhole();
    assertThat(cluster.webNode()).isEqualTo(home);
    assertThat(cluster.starts()).as("web was not begun anew").isEqualTo(starts);
    for (TestNode node : cluster.nodes()) {
      assertThat(cluster.fencings(node.name())).isZero();
    }
  }

  private static boolean isRaised(String line) {
    return line.contains("data format version " + Build.NEWEST);
  }

  private static void replace(TestCluster cluster, TestNode node) {
    String other = cluster.other(node.name()).name();
    String home = cluster.webNode();
    handsOff(cluster, Optional.of(node), true);
    assertThat(node.stopDaemon().join()).isEqualTo(TestNode.ASKED_TO_END);
    ClusterStatus away =
        cluster.await(
            other,
            node.name() + " has left",
            s -> standing(s, node.name()) == Standing.LEFT && s.quorum().held());
    assertThat(away.nodes())
        .filteredOn(n -> n.name().value().equals(node.name()))
        .allMatch(n -> !n.keeps().isEmpty());
    assertThat(away.allResources())
        .filteredOn(r -> r.id().value().equals(Site.WEB))
        .flatExtracting(ResourceStatus::instances)
        .extracting(ResourceStatus.Instance::node)
        .containsExactly(Optional.of(new NodeName(home)));

    node.knows(Build.NEWEST);
    node.startDaemon();

    cluster.awaitWhole();
    handsOff(cluster, Optional.of(node), false);
    cluster.awaitWhole();
  }

  /** Sets maintenance mode for one node, or for the cluster. */
  private static void handsOff(TestCluster cluster, Optional<TestNode> node, boolean on) {
    cluster.order(
        cluster.leader(),
        new Order.MaintenanceOrder(
            node.map(n -> new NodeName(n.name())),
            Optional.empty(),
            on,
            on ? Optional.of(Instant.now().plus(Duration.ofMinutes(10))) : Optional.empty(),
            "a new version"));
  }
}
