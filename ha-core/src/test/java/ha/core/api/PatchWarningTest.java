package ha.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Order;
import ha.core.api.status.StatusBuilder;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.LedgerEntry;
import ha.vm.reboot.PatchFailed;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class PatchWarningTest extends HandlerScene {
  @Test
  void theWarningOutlastsARebootAndEndsWithACleanup() {
    String stored = "{\"job\":7,\"cause\":\"the updates have failed\"}";
    commit(
        new LedgerEntry.AttributeChanged(
            AT, BOB, "lasting/#patch-failed", Optional.of(stored), "root@alice"));
    commit(new LedgerEntry.FenceConfirmed(AT, BOB, new Incarnation(1), "pdu", "cluster", ""));
    assertThat(remainsAfterCleanup(Optional.of(WEB), Optional.empty())).isTrue();
    assertThat(remainsAfterCleanup(Optional.empty(), Optional.of(ALICE))).isTrue();
    assertThat(remainsAfterCleanup(Optional.empty(), Optional.empty())).isFalse();
  }

  private boolean remainsAfterCleanup(Optional<ResourceId> resource, Optional<NodeName> node) {
    entries(new Order.CleanupOrder(resource, node, "")).forEach(this::commit);
    return new StatusBuilder(leading())
        .problems().stream().anyMatch(one -> one.is(PatchFailed.class));
  }
}
