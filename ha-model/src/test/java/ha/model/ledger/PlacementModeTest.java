package ha.model.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.Term;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** The placement of typed VMs begins with format 11, and at first moves none of them. */
final class PlacementModeTest {
  private ClusterRecord record = ClusterRecord.EMPTY;

  private PlacementMode after(LedgerEntry entry) {
    record = record.apply(new Position(Term.NONE, record.position().index() + 1), entry);
    return PlacementMode.of(record);
  }

  private static LedgerEntry.DefinitionsApplied applied(String yaml) {
    return new LedgerEntry.DefinitionsApplied(Instant.EPOCH, yaml, "root", "");
  }

  private static LedgerEntry format(int number) {
    return new LedgerEntry.FormatRaised(Instant.EPOCH, number);
  }

  @Test
  void anUpgradedClusterWaitsForItsNextChange() {
    assertThat(after(applied("old"))).isEqualTo(PlacementMode.GENERIC);
    assertThat(after(format(10))).isEqualTo(PlacementMode.GENERIC);
    assertThat(after(format(11))).isEqualTo(PlacementMode.UPGRADED);
    assertThat(after(applied("old").withNewDefaults(true))).isEqualTo(PlacementMode.UPGRADED);
    assertThat(after(applied("new"))).isEqualTo(PlacementMode.FULL);
    assertThat(after(applied("old"))).isEqualTo(PlacementMode.FULL);
  }

  @Test
  void aNewClusterWaitsOnlyForTheFormat() {
    assertThat(after(applied("first").withNewDefaults(false))).isEqualTo(PlacementMode.GENERIC);
    assertThat(after(format(11))).isEqualTo(PlacementMode.FULL);
  }
}
