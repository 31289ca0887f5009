package ha.core.api.replica;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.ReplicatedVolumes;
import ha.core.api.HandlerScene;
import ha.model.NodeName;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride.ReplicaBehind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class CurrentReplicasTest extends HandlerScene {
  private static final String FOLLOWS =
      "role=Secondary disk=UpToDate peer=alice,Connected,Primary,UpToDate";

  private List<NodeName> currentWith(NodeName node, String says) {
    tell(ALICE, "role=Primary disk=UpToDate");
    tell(node, says);
    return answer(call(Endpoints.VOLUMES, "", "", leading()), ReplicatedVolumes.class)
        .volumes()
        .getFirst()
        .current();
  }

  private void tell(NodeName node, String words) {
    commit(new LedgerEntry.AttributeChanged(AT, node, "drbd-web", Optional.of(words), "agent"));
  }

  @Test
  void connectedUpToDateReplicaIsCurrent() {
    assertThat(currentWith(BOB, FOLLOWS)).containsExactly(ALICE, BOB);
  }

  @Test
  void resyncingReplicaIsNotCurrent() {
    assertThat(currentWith(BOB, FOLLOWS.replace("disk=UpToDate", "disk=Inconsistent")))
        .containsExactly(ALICE);
  }

  @Test
  void disconnectedReplicaIsNotCurrent() {
    assertThat(currentWith(BOB, "role=Secondary disk=UpToDate peer=alice,Connecting,Unknown,"))
        .containsExactly(ALICE);
  }

  @Test
  void replicaMarkedOutdatedIsNotCurrent() {
    commit(new LedgerEntry.OverrideSet(AT, new ReplicaBehind(WEB, BOB, 1), "cluster", ""));

    assertThat(currentWith(BOB, FOLLOWS)).containsExactly(ALICE);
  }

  @Test
  void lastReportOfAnOfflineNodeIsIgnored() {
    assertThat(currentWith(CAROL, FOLLOWS)).containsExactly(ALICE);
  }
}
