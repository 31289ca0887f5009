package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterStatus;
import ha.cli.ExitCode;
import ha.model.snapshot.Standing;
import ha.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Rotates the key and the passwords of two nodes and a witness while resources run. */
@Slow
class SecretChangesTest {
  @RegisterExtension static final ClusterGuard GUARD = new ClusterGuard(3, Site.Fencing.WITNESS);

  private static List<String> keys(TestCluster cluster) throws IOException {
    List<String> keys = new ArrayList<>();
    for (TestNode node : cluster.nodes()) {
      keys.add(Files.readString(cluster.site().key(node.name())));
      assertThat(cluster.site().key(node.name()).resolveSibling("key.accepted")).doesNotExist();
    }
    return keys;
  }

  private static void kill(TestCluster cluster, TestNode node) {
    node.killDaemon();
    cluster.await(
        cluster.other(node.name()).name(),
        node.name() + " is away",
        s -> TestCluster.standing(s, node.name()) != Standing.MEMBER && s.settled());
  }

  @Test
  void keyRenewalLosesNoNodeAndRestartsNothing(TestCluster cluster) throws IOException {
    String home = cluster.webNode();
    long starts = cluster.starts();
    ClusterStatus before = cluster.awaitWhole();
    String old = keys(cluster).getFirst();
    cluster.client().forgetGap();

    for (TestNode node : cluster.nodes().subList(0, 2)) {
      Tool.Result renewed = cluster.hactl(node.name(), "key", "rotate");
      assertThat(renewed.exitCode()).as(renewed.said()).isEqualTo(ExitCode.OK);
      assertThat(keys(cluster)).doesNotContain(old).allMatch(keys(cluster).getFirst()::equals);
      old = keys(cluster).getFirst();
    }

    ThreeNodesTest.report("key renewed twice", cluster);
    ClusterStatus after = cluster.awaitWhole();
    assertThat(after.term()).as("nobody was lost").isEqualTo(before.term());
    assertThat(cluster.webNode()).isEqualTo(home);
    assertThat(cluster.starts()).isEqualTo(starts);
    // A restarted daemon must load the stored key.
    TestNode witness = cluster.nodes().getLast();
    kill(cluster, witness);
    witness.startDaemon();
    cluster.awaitWhole();
  }

  @Test
  void aPasswordIsChangedAtTheBmcAndOnAllNodes(TestCluster cluster) throws IOException {
    String node = cluster.nodes().getFirst().name();
    String asked = cluster.nodes().get(1).name();
    String[] change = {"fence", "password", node + "-bmc", "--at-device"};

    Tool.Result refused = cluster.hactlTyping("x".repeat(21) + "\n", asked, change);
    assertThat(refused.exitCode()).isEqualTo(ExitCode.REFUSED);
    Tool.Result changed = cluster.hactlTyping("another-4711\n", asked, change);
    assertThat(changed.exitCode()).as(changed.said()).isEqualTo(ExitCode.OK);

    assertThat(changed.said()).doesNotContain("another-4711");
    assertThat(cluster.site().password(node)).hasContent("another-4711");
    Tool.Result test = cluster.hactl(asked, "fence", "test", node);
    assertThat(test.exitCode()).as(test.said()).isEqualTo(ExitCode.OK);
  }

  @Test
  void offlineNodeIsReportedAndGetsTheKeyLater(TestCluster cluster) throws IOException {
    TestNode witness = cluster.nodes().getLast();
    String asked = cluster.nodes().getFirst().name();
    String member = cluster.nodes().get(1).name();
    Tool.Result present = cluster.hactl(asked, "key", "rotate", "--without", member);
    assertThat(present.exitCode()).isEqualTo(ExitCode.REFUSED);
    kill(cluster, witness);

    Tool.Result refused = cluster.hactl(asked, "key", "rotate");
    assertThat(refused.exitCode()).isEqualTo(ExitCode.REFUSED);
    assertThat(refused.said()).contains(witness.name() + " is offline");
    Tool.Result renewed = cluster.hactl(asked, "key", "rotate", "--without", witness.name());
    assertThat(renewed.exitCode()).as(renewed.said()).isEqualTo(ExitCode.OK);

    Files.copy(
        cluster.site().key(asked),
        cluster.site().key(witness.name()),
        StandardCopyOption.REPLACE_EXISTING,
        StandardCopyOption.COPY_ATTRIBUTES);
    witness.startDaemon();
    cluster.awaitWhole();
  }
}
