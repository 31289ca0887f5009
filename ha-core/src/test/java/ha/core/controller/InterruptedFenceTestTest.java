package ha.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.state.FenceRequests;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride.FenceWanted;
import ha.model.ledger.Position;
import ha.model.plan.PlannedAction.FenceMode;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A real fence test of bob ends when it may have powered off alice instead. */
final class InterruptedFenceTestTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final Incarnation FIRST = new Incarnation(1);
  private static final Instant ORDERED = Instant.parse("2026-01-01T00:00:00Z");
  private static final Instant LATER = ORDERED.plusSeconds(60);

  private ClusterRecord record = ClusterRecord.EMPTY;

  private void term(Instant at, Incarnation alice, Incarnation bob) {
    Term term = new Term(record.position().index() + 1);
    record =
        record.apply(
            new Position(term, term.number()),
            new LedgerEntry.TermBegan(
                at, term, BOB, new TreeMap<>(Map.of(ALICE, alice, BOB, bob))));
  }

  private boolean isInterrupted(String reason) {
    FenceWanted wanted =
        new FenceWanted(BOB, Optional.of(FIRST), FenceMode.REBOOT, Optional.empty());
    return FenceRequests.isInterruptedTest(
        record, new OverrideFact(wanted, ORDERED, "root", reason), LATER);
  }

  @Test
  void onlyATestEndsAndOnlyWhenAnotherNodeHasRestarted() {
    term(ORDERED.minusSeconds(60), FIRST, FIRST);
    term(ORDERED.plusSeconds(1), FIRST, FIRST);
    assertThat(isInterrupted(FenceWanted.TEST + BOB)).isFalse();

    term(LATER, new Incarnation(2), FIRST);
    assertThat(isInterrupted(FenceWanted.TEST + BOB)).isTrue();
    assertThat(isInterrupted("DRBD has lost its peer")).isFalse();
  }

  @Test
  void aClockThatWasSetBackEndsNoTest() {
    term(ORDERED.plusSeconds(3600), FIRST, FIRST);
    assertThat(isInterrupted(FenceWanted.TEST + BOB)).isFalse();
  }
}
