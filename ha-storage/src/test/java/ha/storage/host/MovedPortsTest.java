package ha.storage.host;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static ha.storage.host.TestVolumes.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.host.nft.NftDriver;
import ha.jobs.TestLeader;
import ha.model.NodeName;
import ha.model.volume.ManagedVolume;
import ha.storage.feature.StorageFeature;
import ha.storage.simulated.SimulatedHost;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The port filter after a replica has moved from bob to carol. */
final class MovedPortsTest {
  private static final NodeName CAROL = new NodeName("carol");

  private final TestLeader leader = new TestLeader(StorageFeature.JOBS);

  @Test
  void onlyTheNewPairIsExempt() throws Exception {
    SecretPair.beginTerm(leader, ALICE, BOB, CAROL);
    ManagedVolume moved =
        WEB.onlyOn(ALICE)
            .with(new ManagedVolume.Backing(CAROL, "192.168.9.3", "ha", "web", Optional.empty()));
    leader.commit(
        List.of(
            leader.context().recorded(moved), leader.context().recorded(WEB.oldReplica(BOB, 2))));

    assertThat(rulesOn(ALICE))
        .contains("ip daddr 192.168.9.1 tcp dport 7900 ip saddr != { 192.168.9.3 } drop");
    assertThat(rulesOn(CAROL))
        .contains("ip daddr 192.168.9.3 tcp dport 7900 ip saddr != { 192.168.9.1 } drop");
    assertThat(rulesOn(BOB)).doesNotContain("7900");
  }

  private String rulesOn(NodeName node) throws Exception {
    return NftDriver.replaceTable(
            new GuardedPorts(node, new SimulatedHost(), SecretPair.state(leader)).configured(),
            false)
        .getLast();
  }
}
