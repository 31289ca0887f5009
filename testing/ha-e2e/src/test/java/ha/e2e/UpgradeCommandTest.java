package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterStatus;
import ha.api.NodeStatus;
import ha.api.Product;
import ha.testing.Slow;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A new version is installed on all nodes, and one command activates it. */
@Slow
class UpgradeCommandTest {
  private static final String OLD = "2.0-old";

  @RegisterExtension
  static final ClusterGuard GUARD =
      new ClusterGuard(2, Site.Fencing.BMC, node -> node.isOutdated(OLD));

  @Test
  void daemonsAreRestartedOneAfterTheOther(TestCluster cluster) {
    ClusterStatus before =
        cluster.awaitAny(
            "all tell what is installed",
            s -> s.nodes().stream().allMatch(n -> n.installed().isPresent()));
    assertThat(before.nodes()).extracting(NodeStatus::version).containsOnly(Optional.of(OLD));
    String home = cluster.webNode();
    long starts = cluster.starts();

    Tool.Result refused = cluster.hactl(home, "upgrade");
    assertThat(refused.said()).contains("alice runs " + OLD, "bob runs " + OLD, "--yes");
    Tool.Result done = cluster.hactl(home, "upgrade", "--yes");

    assertThat(done.exitCode()).as(done.said()).isZero();
    ClusterStatus after = cluster.awaitWhole();
    assertThat(after.nodes())
        .allMatch(n -> n.version().equals(Optional.of(Product.version())))
        .allMatch(n -> n.installed().isEmpty());
    assertThat(after.overrides()).as("no maintenance is left").isEmpty();
    assertThat(cluster.webNode()).isEqualTo(home);
    assertThat(cluster.starts()).as("web was not begun anew").isEqualTo(starts);
    for (TestNode node : cluster.nodes()) {
      assertThat(cluster.fencings(node.name())).isZero();
    }
    assertThat(cluster.hactl(home, "upgrade").said())
        .contains("every node runs the installed version");

    cluster.node(home).install("1.2.0");
    Tool.Result downgrade = cluster.hactl(home, "upgrade", "--yes");
    assertThat(downgrade.said().replaceAll("\\s+", " "))
        .contains("cannot read the cluster's format");
    assertThat(cluster.awaitWhole().overrides()).isEmpty();
    assertThat(cluster.starts()).isEqualTo(starts);
  }
}
