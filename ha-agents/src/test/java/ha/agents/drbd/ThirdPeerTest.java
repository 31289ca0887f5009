package ha.agents.drbd;

import static org.assertj.core.api.Assertions.assertThat;

import ha.host.drbd.DrbdConf;
import ha.host.drbd.DrbdState;
import ha.model.NodeName;
import ha.model.snapshot.Standing;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Alice and bob replicate. Their third peer, carol, is diskless or outside the cluster. */
class ThirdPeerTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final NodeName CAROL = new NodeName("carol");

  private final Map<NodeName, Standing> nodes =
      new TreeMap<>(Map.of(ALICE, Standing.MEMBER, BOB, Standing.MEMBER));

  /** The output of {@code drbdadm dump r0 --verbose} in drbd-utils 9.22. */
  private static String dump() throws IOException {
    String name = "/drbd/dump-tie-breaker.txt";
    try (InputStream in = ThirdPeerTest.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private DrbdPeers peers(DrbdConf configuration) {
    return new DrbdPeers(new TreeMap<>(nodes), Set.of(ALICE, BOB), ALICE, configuration, false);
  }

  private static String peer(int id, String name, boolean there, boolean client) {
    String disk = there ? client ? "Diskless" : "UpToDate" : "DUnknown";
    return """
    exists connection name:r0 peer-node-id:%d conn-name:%s connection:%s role:%s
    exists peer-device name:r0 peer-node-id:%1$d conn-name:%2$s volume:0 replication:%s peer-disk:%s peer-client:%s resync-suspended:no
    """
        .formatted(
            id,
            name,
            there ? "Connected" : "Connecting",
            there ? "Secondary" : "Unknown",
            there ? "Established" : "Off",
            disk,
            client ? "yes" : "no");
  }

  private static DrbdState state(String... peers) {
    String text =
        "exists resource name:r0 role:Secondary suspended:no\n"
            + String.join("", peers)
            + "exists device name:r0 volume:0 minor:0 disk:UpToDate client:no\nexists -\n";
    return ((Drbd.Found.There) Drbd.Found.in("r0", text, _ -> true)).state();
  }

  @Test
  void commonSectionAndDisklessHostsAreRead() throws Exception {
    DrbdConf configuration = DrbdConf.read(dump());
    assertThat(configuration.isFenced()).isTrue();
    assertThat(configuration.hosts()).containsExactlyInAnyOrder("alice", "bob", "carol");
    assertThat(configuration.diskless()).containsExactly("carol");
    assertThat(configuration.numbers()).isEqualTo(Map.of(0, "alice", 1, "bob", 2, "carol"));
  }

  @Test
  void disklessTiebreakerDoesNotDegradeTheVolume() {
    DrbdState all = state(peer(1, "bob", true, false), peer(2, "carol", true, true));
    assertThat(all.isInSync()).isTrue();
    assertThat(new MarkingRule(all, peers(DrbdConf.UNKNOWN), Set.of()).current())
        .containsExactly(ALICE, BOB);
    assertThat(all.ailments()).isEmpty();
    assertThat(all.words()).endsWith(" peer=carol,Connected,Secondary,Client");
  }

  @Test
  void disconnectedTiebreakerDoesNotBlockPromotion() throws Exception {
    DrbdState state = state(peer(1, "bob", true, false), peer(2, "carol", false, false));
    for (Standing carol : Standing.values()) {
      DrbdPeers peers = peers(DrbdConf.read(dump()));
      assertThat(PromotionRule.refusal(state, peers)).as("carol is %s", carol).isEmpty();
      assertThat(ReplicaScore.of(state, peers)).contains(ReplicaScore.IN_SYNC);
      nodes.put(CAROL, carol);
    }
  }

  @Test
  void peerOutsideTheClusterDoesNotBlockPromotion() {
    DrbdConf configuration = new DrbdConf(Set.of("alice", "bob", "carol"), true);
    DrbdState state = state(peer(1, "bob", true, false), peer(2, "carol", false, false));
    assertThat(PromotionRule.refusal(state, peers(configuration))).isEmpty();
    assertThat(ReplicaScore.of(state, peers(configuration))).contains(ReplicaScore.IN_SYNC);

    nodes.put(CAROL, Standing.LOST);
    assertThat(PromotionRule.refusal(state, peers(configuration)))
        .as("as a node of the cluster it may be promoted")
        .hasValueSatisfying(why -> assertThat(why).contains("carol (lost)").doesNotContain("bob"));
  }

  /** A peer with an unknown name may be any node, unless all other nodes are peers by name. */
  @Test
  void peerWithAnUnknownNameMayBeAClusterNode() {
    DrbdConf other = new DrbdConf(Set.of("alice", "bob.example"), true);
    DrbdState state = state(peer(1, "bob.example", false, false));
    nodes.put(BOB, Standing.LOST);
    assertThat(PromotionRule.refusal(state, peers(other)))
        .hasValueSatisfying(why -> assertThat(why).contains("bob (lost)"));
  }
}
