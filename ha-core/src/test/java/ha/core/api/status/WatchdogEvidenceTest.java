package ha.core.api.status;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.FenceIdentity.Proof;
import ha.core.identity.SharedEvidence;
import ha.core.identity.WatchdogEvidence;
import ha.model.NodeName;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class WatchdogEvidenceTest {
  private static final NodeName BOB = new NodeName("bob");

  private ClusterRecord record = ClusterRecord.EMPTY;

  private void set(String name, String value) {
    record =
        record.apply(
            record.position(),
            new LedgerEntry.AttributeChanged(
                Instant.EPOCH, BOB, name, Optional.of(value), "agent"));
  }

  private WatchdogEvidence evidence() {
    return new WatchdogEvidence(record, BOB);
  }

  private void test(String driver, boolean passed) {
    set(WatchdogEvidence.DRIVER, driver);
    set(WatchdogEvidence.attribute(driver), evidence().value(passed, Instant.EPOCH));
  }

  @Test
  void aResultBelongsToItsDriver() {
    test("iTCO_wdt", true);
    set(WatchdogEvidence.DRIVER, "Software Watchdog");
    assertThat(evidence().identity().proof()).isEqualTo(Proof.UNPROVEN);
    assertThat(evidence().objection()).isEmpty();

    test("Software Watchdog", false);
    assertThat(evidence().objection().orElseThrow()).contains("(Software Watchdog) did not reset");

    set(WatchdogEvidence.DRIVER, "iTCO_wdt");
    assertThat(evidence().identity().proof()).isEqualTo(Proof.REAL_FENCE);
    assertThat(evidence().objection()).isEmpty();
  }

  @Test
  void anotherSystemBoardNeedsAnotherTest() {
    set(SharedEvidence.UUID, "1".repeat(32));
    test("iTCO_wdt", true);
    set(SharedEvidence.UUID, "2".repeat(32));

    assertThat(evidence().identity().proof()).isEqualTo(Proof.UNPROVEN);
  }
}
