package ha.daemon.secret;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.KeyAcceptance;
import ha.api.Refusal;
import ha.membership.links.LinksException;
import ha.membership.links.NodeKey;
import ha.model.NodeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The source of the DRBD secrets and the fence signatures, with real node keys. */
final class PairTagsTest implements NodeKeys.Heard {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final NodeName CAROL = new NodeName("carol");

  @Test
  void onlyTheTwoServersAgreeAndAReinstalledOneChangesTheValue(@TempDir Path root)
      throws Exception {
    NodeKeys alice = start(ALICE, root.resolve("alice"));
    NodeKeys bob = start(BOB, root.resolve("bob"));
    NodeKeys carol = start(CAROL, root.resolve("carol"));
    assertThat(alice.tag(BOB, "x")).isEmpty();
    meet(alice, bob);
    meet(alice, carol);
    var first = alice.tag(BOB, "x");

    assertThat(first).isPresent().isEqualTo(bob.tag(ALICE, "x"));
    assertThat(start(ALICE, root.resolve("alice")).tag(BOB, "x")).isEqualTo(first);
    assertThat(first).isNotIn(alice.tag(BOB, "y"), carol.tag(ALICE, "x"));

    NodeKeys restored = start(BOB, root.resolve("restored"));
    meet(alice, restored);
    assertThat(alice.tag(BOB, "x")).isNotEqualTo(first).isEqualTo(restored.tag(ALICE, "x"));

    alice.witnesses(Set.of(CAROL));
    assertThat(alice.tag(CAROL, "x")).isEmpty();
  }

  private NodeKeys start(NodeName node, Path state) throws IOException, LinksException {
    return new NodeKeys(node, Files.createDirectories(state), this);
  }

  private static void meet(NodeKeys one, NodeKeys other) throws Refusal {
    one.accept(new KeyAcceptance(other.list().node(), other.own().shown().text()), "root");
    other.accept(new KeyAcceptance(one.list().node(), one.own().shown().text()), "root");
  }

  @Override
  public Map<NodeName, NodeKey> proven() {
    return Map.of();
  }

  @Override
  public boolean isThere(NodeName node) {
    return false;
  }

  @Override
  public void know(Map<NodeName, NodeKey> keys) {}
}
