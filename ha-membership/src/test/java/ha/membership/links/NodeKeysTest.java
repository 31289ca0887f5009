package ha.membership.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ha.membership.links.PacketReceiver.Verdict;
import ha.model.NodeName;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A name is proven by the node's own key. */
@Timeout(120)
class NodeKeysTest {
  private static final Duration SOON = Duration.ofSeconds(60);
  private static final NodeName A = new NodeName("a");
  private static final NodeName B = new NodeName("b");

  private final Map<String, List<InetSocketAddress>> nodes = new TreeMap<>();

  private TestNode open(String name, String keyOf, Map<NodeName, NodeKey> known)
      throws LinksException {
    return TestNode.open(
            TestNode.config("test", name, nodes, TestNode.keys(1), TestNode.nodeKey(keyOf), known))
        .beating();
  }

  private static NodeKey key(String owner) {
    return TestNode.nodeKey(owner).shown();
  }

  @Test
  void anotherKeyIsNotHeardUntilItIsKnownAndThenTheFormerIsNot() throws Exception {
    nodes.put("a", TestNode.addresses(1, 1));
    nodes.put("b", TestNode.addresses(2, 1));
    try (TestNode a = open("a", "a", Map.of(B, key("b")));
        TestNode other = open("b", "other", Map.of())) {
      await().atMost(SOON).until(() -> other.links.keyMismatches().containsKey(A));
      await().atMost(SOON).until(() -> a.links.count(Verdict.FORGED) > 5);
      assertThat(other.links.keyMismatches().get(A))
          .isEqualTo(new KeyMismatch.RefusedByPeer(B, key("other")));
      assertThat(a.links.keyMismatches().get(B))
          .isInstanceOfSatisfying(
              KeyMismatch.Refused.class,
              refused -> assertThat(refused.shown()).isEqualTo(key("other")));
      assertThat(a.beats).isEmpty();
      assertThat(a.links.provenKeys()).isEmpty();

      a.links.pinKeys(Map.of(B, key("other")));
      await().atMost(SOON).until(() -> a.hears("b") && other.hears("a"));
      assertThat(a.links.provenKeys()).isEqualTo(Map.of(B, key("other")));
      assertThat(a.links.keyMismatches()).isEmpty();

      a.links.pinKeys(Map.of(B, key("b")));
      await().atMost(SOON).until(() -> a.links.keyMismatches().containsKey(B));
      a.beats.clear();
      long forged = a.links.count(Verdict.FORGED);
      await().atMost(SOON).until(() -> a.links.count(Verdict.FORGED) > forged + 3);
      assertThat(a.beats).isEmpty();
    }
  }

  /** RFC 7748, section 6.1. */
  @Test
  void keysAreThoseOfTheStandard() {
    HexFormat hex = HexFormat.of();
    PrivateNodeKey alice =
        PrivateNodeKey.of(
            hex.parseHex("77076d0a7318a57d3c16c17251b26645df4c2f87ebc0992ab177fba51db92c2a"));
    NodeKey bob =
        NodeKey.of(
            hex.parseHex("de9edb7d7b7dc1b4d35b61c2ece435373f8343c85b78674dadfc7e146f882b4f"));
    assertThat(hex.formatHex(alice.shown().bytes()))
        .isEqualTo("8520f0098930a754748b7ddcb43ef75a0dbf3a0d26381af4eba4a98eaa9b4e6a");
    assertThat(hex.formatHex(alice.with(bob).orElseThrow().getEncoded()))
        .isEqualTo("4a5d9d5ba4ce2de1728e3bf480350f25e07e21c947d19e3376f09b3c1e161742");
    assertThat(alice.with(NodeKey.of(new byte[NodeKey.BYTES]))).isEqualTo(Optional.empty());
  }

  @Test
  void aKeyIsMadeOnceAndKeptPrivate(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("node-key");
    NodeKey made = PrivateNodeKey.readOrMake(file).shown();
    assertThat(PrivateNodeKey.readOrMake(file).shown()).isEqualTo(made);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    Files.writeString(file, "short");
    assertThatThrownBy(() -> PrivateNodeKey.readOrMake(file)).hasMessageContaining("is damaged");
  }
}
