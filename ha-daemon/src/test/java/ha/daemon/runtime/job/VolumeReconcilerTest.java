package ha.daemon.runtime.job;

import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.plan.EffectiveConfig;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.storage.host.ReconcilerFixture;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The reconciler with the core's overrides, as the daemon connects them. */
final class VolumeReconcilerTest extends ReconcilerFixture {
  VolumeReconcilerTest() {
    super(state ->
        EffectiveConfig.apply(state.definitions().orElseThrow(), state.record(), Instant.EPOCH));
  }

  @Test
  void doesNothingInMaintenanceMode() {
    for (OperatorOverride mode :
        List.of(
            new OperatorOverride.ClusterMaintenance(Optional.empty()),
            new OperatorOverride.NodeMaintenance(ALICE, Optional.empty()),
            new OperatorOverride.Unmanaged(WEB, Optional.empty()))) {
      tick(new LedgerEntry.OverrideSet(Instant.EPOCH, mode, "root", ""));
      assertThat(commands()).as(mode.key()).isEmpty();
    }
  }
}
