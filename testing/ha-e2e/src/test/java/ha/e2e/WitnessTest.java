package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterStatus;
import ha.e2e.Requires.HostFeature;
import ha.testing.NeedsRoot;
import ha.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Two nodes with BMCs, and a third daemon that is only a witness. */
@Slow
class WitnessTest {
  @RegisterExtension static final ClusterGuard GUARD = new ClusterGuard(3, Site.Fencing.WITNESS);

  private static String witness(TestCluster cluster) {
    return cluster.nodes().getLast().name();
  }

  @Test
  void nothingHappensWhenTheWitnessDies(TestCluster cluster) {
    String before = cluster.webNode();
    String other = cluster.other(before, witness(cluster)).name();
    long starts = cluster.starts();
    long fences = cluster.fencings(before) + cluster.fencings(other);
    TestNode witness = cluster.nodes().getLast();
    witness.killDaemon();

    cluster.await(before, "two go on", s -> lost(s, witness.name()) && s.settled());
    assertThat(cluster.starts()).isEqualTo(starts);
    assertThat(cluster.fencings(before) + cluster.fencings(other)).isEqualTo(fences);
    witness.startDaemon();
    cluster.awaitWhole();
    assertThat(cluster.webNode()).isEqualTo(before);
  }

  @Test
  void witnessRefusesChanges(TestCluster cluster) {
    Tool.Result order = cluster.hactl(witness(cluster), "standby", cluster.webNode(), "--yes");
    assertThat(order.said()).contains(witness(cluster) + " is a witness");
    assertThat(cluster.status(witness(cluster)).orElseThrow().nodes()).noneMatch(n -> n.standby());
  }

  /** An impostor looks like a reinstalled node: same cluster key and name, but a new node key. */
  @Test
  void changedNodeKeyIsRejectedUntilAnAdministratorAcceptsIt(TestCluster cluster)
      throws IOException {
    String stays = cluster.webNode();
    TestNode node = cluster.other(stays, witness(cluster));
    Path state = cluster.site().directory(node.name()).resolve("state");
    TestCluster.await(
        "keys are known",
        () -> cluster.site().text(stays).contains("node " + node.name() + " must use the key"));
    node.stopDaemon().join();
    Site.delete(state);
    node.startDaemon();

    String accept = "hactl key accept " + node.name() + " ";
    ClusterStatus there =
        cluster.await(stays, "status says so", s -> remedy(s, accept).isPresent());
    assertThat(lost(there, node.name())).isTrue();
    assertThat(cluster.site().text(stays)).contains("claims to be " + node.name());
    ClusterStatus here = cluster.await(node.name(), "here too", s -> remedy(s, accept).isPresent());
    String key = remedy(there, accept).orElseThrow();
    assertThat(remedy(here, accept)).contains(key);

    cluster.hactl(stays, "key", "accept", node.name(), key);
    cluster.awaitWhole();
  }

  /** The text after {@code words} in the first suggested fix that contains them. */
  private static Optional<String> remedy(ClusterStatus status, String words) {
    return status.problems().stream()
        .map(problem -> problem.remedy())
        .filter(remedy -> remedy.contains(words))
        .map(remedy -> remedy.substring(remedy.indexOf(words) + words.length()))
        .findFirst();
  }

  private static boolean lost(ClusterStatus status, String node) {
    return TestCluster.standing(status, node) != ha.model.snapshot.Standing.MEMBER;
  }

  @Test
  @Requires(HostFeature.LINK_CUTS)
  @NeedsRoot
  void oneContinuesWithTheWitnessAfterAPartition(TestCluster cluster) {
    String witness = witness(cluster);
    String one = cluster.nodes().getFirst().name();
    String two = cluster.other(one, witness).name();
    long before = cluster.fencings(one) + cluster.fencings(two);
    try (Cuts cuts = Cuts.none(cluster.site())) {
      cluster.client().forgetGap();
      cuts.between(one, two);

      TestCluster.await(
          "one fenced the other",
          () -> cluster.fencings(one) + cluster.fencings(two) == before + 1);
      cluster.awaitAny("it goes on", s -> s.quorum().held() && TestCluster.webNode(s).isPresent());
      ThreeNodesTest.report("link cut, with a witness", cluster);
      cuts.heal();
      cluster.awaitWhole();
    }
    assertThat(cluster.fencings(one) + cluster.fencings(two)).isEqualTo(before + 1);
  }

  @Test
  @Requires(HostFeature.LINK_CUTS)
  @NeedsRoot
  void withoutTheWitnessOneServerSurvivesAPartition(TestCluster cluster) {
    String witness = witness(cluster);
    String one = cluster.nodes().getFirst().name();
    String two = cluster.other(one, witness).name();
    long before = cluster.fencings(one) + cluster.fencings(two);
    try (Cuts cuts = Cuts.none(cluster.site())) {
      for (String node : List.of(one, two)) {
        cuts.between(node, witness);
      }
      cluster.await(
          one, "two go on", s -> lost(s, witness) && s.quorum().total() == 2 && s.settled());
      TestCluster.letPass(Duration.ofSeconds(2)); // Both servers learn of the suspension.
      cuts.between(one, two);

      TestCluster.await(
          "one fenced the other",
          () -> cluster.fencings(one) + cluster.fencings(two) == before + 1);
      cluster.awaitAny("it goes on", s -> s.quorum().held() && TestCluster.webNode(s).isPresent());
      cuts.heal();
      cluster.awaitWhole();
    }
    assertThat(cluster.fencings(one) + cluster.fencings(two)).isEqualTo(before + 1);
  }
}
