package ha.membership.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.json.Json;
import org.junit.jupiter.api.Test;

/** Snapshots are on disks, and travel between daemons of two versions. */
class LedgerSnapshotTest {
  @Test
  void electorateIsStoredUnderTheNameRoll() {
    String written = Json.text(LedgerSnapshot.EMPTY);
    assertThat(written).contains("\"roll\":{\"term\":0,").doesNotContain("membership");
    assertThat(Json.read(written, LedgerSnapshot.class)).isEqualTo(LedgerSnapshot.EMPTY);
  }
}
