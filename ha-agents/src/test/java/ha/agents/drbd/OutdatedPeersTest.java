package ha.agents.drbd;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.ClusterView;
import ha.agents.command.MonoClock;
import ha.model.NodeName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Three replicas, and only one is written. */
class OutdatedPeersTest {
  private static final NodeName BOB = new NodeName("bob");
  private static final NodeName CAROL = new NodeName("carol");

  private final List<NodeName> noted = new ArrayList<>();

  /** A cluster with a lost node that is not confirmed off. */
  private final class Cluster implements ClusterView {
    @Override
    public Facts facts() {
      return Facts.UNKNOWN;
    }

    @Override
    public Declaration declareBehind(
        String device, NodeName peer, Optional<Long> epoch, Duration asking) {
      noted.add(peer);
      return new Declaration(Optional.of(7L), epoch.isPresent() && !peer.equals(BOB), "it waits");
    }
  }

  @Test
  void waitingForOnePeerDoesNotDelayMarkingAnother() {
    OutdatedPeers left = new OutdatedPeers(new Cluster(), "r0", MonoClock.SYSTEM);

    assertThat(left.refusal(new TreeSet<>(List.of(BOB, CAROL))).orElse(""))
        .contains("replica on bob");
    assertThat(noted).contains(CAROL);
  }
}
