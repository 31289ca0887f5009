package ha.core;

import static org.assertj.core.api.Assertions.assertThat;

import ha.membership.agreement.AgreementEvent;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride.ReplicaBehind;
import ha.model.ledger.Position;
import ha.model.ledger.RestoredStorage;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests when the log is compacted. Tests of complete cores cover the limit on entries. */
class LedgerMaintenanceTest {
  private final LedgerMaintenance care =
      new LedgerMaintenance(new NodeCore.Seed("", "root@alice"), ClusterRecord.EMPTY);
  private ClusterRecord record = ClusterRecord.EMPTY;

  private boolean isCompactedAfter(int length) {
    Position next = new Position(new Term(1), record.position().index() + 1);
    record =
        record.apply(
            next,
            new LedgerEntry.DefinitionsApplied(
                Instant.EPOCH, "x".repeat(length), "root@alice", ""));
    return isCompacted();
  }

  private boolean isCompacted() {
    return care.isDue(record, () -> record.position().index());
  }

  @Test
  void largeConfigurationsTriggerAnEarlyCompaction() {
    List<Boolean> compacted =
        IntStream.range(0, 6).mapToObj(_ -> isCompactedAfter(400_000)).toList();
    assertThat(compacted).containsExactly(false, false, true, false, false, true);
    assertThat(isCompacted()).as("nothing was written since").isFalse();
  }

  @Test
  void restoredMarksPrecedeTheConfigurationAndGetNewEpochs() {
    ResourceId disk = new ResourceId("disk");
    NodeName bob = new NodeName("bob");
    var old =
        new OverrideFact(new ReplicaBehind(disk, bob, 900), Instant.EPOCH, "cluster", "link cut");
    var seed = new NodeCore.Seed("yaml", "root", new RestoredStorage(List.of(), List.of(old)));
    Instant now = Instant.EPOCH.plusSeconds(60);
    var append =
        (AgreementEvent.Append)
            new LedgerMaintenance(seed, record).seed(true, record, () -> 11, now).orElseThrow();
    assertThat(append.entries())
        .containsExactly(
            new LedgerEntry.OverrideSet(
                Instant.EPOCH, new ReplicaBehind(disk, bob, 1), "cluster", "link cut"),
            new LedgerEntry.DefinitionsApplied(now, "yaml", "root", "initial configuration")
                .withNewDefaults(true));
  }

  @Test
  void theNewDefaultsNeedTheirFormatAndDoNotApplyToAnOlderBackup() {
    assertThat(newDefaults(RestoredStorage.NONE, 10)).contains(false);
    assertThat(
            newDefaults(
                new RestoredStorage(List.of(), List.of(), List.of(), Optional.of(true)), 11))
        .isEmpty();
  }

  private static Optional<Boolean> newDefaults(RestoredStorage storage, int format) {
    var append =
        (AgreementEvent.Append)
            new LedgerMaintenance(new NodeCore.Seed("yaml", "root", storage), ClusterRecord.EMPTY)
                .seed(true, ClusterRecord.EMPTY, () -> format, Instant.EPOCH)
                .orElseThrow();
    return ((LedgerEntry.DefinitionsApplied) append.entries().getLast()).newDefaults();
  }

  @Test
  void smallConfigurationsDoNotTriggerACompaction() {
    assertThat(IntStream.range(0, 100).filter(_ -> isCompactedAfter(1_000))).isEmpty();
  }
}
