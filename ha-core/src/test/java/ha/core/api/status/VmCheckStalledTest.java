package ha.core.api.status;

import static org.assertj.core.api.Assertions.assertThat;

import ha.core.api.HandlerScene;
import ha.model.NodeName;
import ha.model.ledger.LedgerEntry;
import ha.model.vm.HostReport;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class VmCheckStalledTest extends HandlerScene {
  @Test
  void isAProblemOfOnlineNodes() {
    for (NodeName node : List.of(BOB, CAROL)) {
      commit(
          new LedgerEntry.AttributeChanged(
              AT, node, HostReport.STALLED, Optional.of("true"), "agent"));
    }
    assertThat(new StatusBuilder(leading()).problems())
        .filteredOn(one -> one.is(VmCheckStalled.class))
        .singleElement()
        .asString()
        .contains("vm-check-stalled", "bob");
  }
}
