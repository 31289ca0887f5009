package ha.cli;

import static ha.cli.Samples.CAROL;
import static ha.cli.Samples.NOW;
import static ha.cli.Samples.ago;

import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.OperatorOverride;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The overrides of {@link Samples#maintenance}. */
final class SampleOverrides {
  private SampleOverrides() {}

  static List<OverrideFact> all() {
    return List.of(
        new OverrideFact(
            new OperatorOverride.ClusterMaintenance(Optional.empty()),
            ago(Duration.ofMinutes(20)),
            "root@alice",
            "switch replacement"),
        new OverrideFact(
            new OperatorOverride.Standby(CAROL, Optional.of(NOW.plus(Duration.ofMinutes(90)))),
            ago(Duration.ofHours(2)),
            "eve@carol",
            "new memory"));
  }
}
