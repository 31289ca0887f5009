package ha.core;

import static org.assertj.core.api.Assertions.assertThat;

import ha.core.blackbox.FormerEnd;
import ha.core.blackbox.Note;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.detection.Silence;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.NodeLoss;
import ha.model.ledger.Position;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only one of the sequences that lead to a fence can indicate a mere pause. */
final class HangDetectorTest {
  private static final NodeName BOB = new NodeName("bob");
  private static final Incarnation INCARNATION = new Incarnation(7);
  private static final String SILENT = "alice has not heard it for 1s";
  private static final String SWITCHED = "is off, read back by bob-bmc";

  private final HangDetector hangs = new HangDetector();
  private ClusterRecord record = ClusterRecord.EMPTY;

  private Instant now() {
    return Instant.EPOCH.plusSeconds(record.position().index());
  }

  private void add(LedgerEntry entry) {
    record = record.apply(new Position(Term.NONE, record.position().index() + 1), entry);
  }

  private List<Silence> after(String lost, String off, Note.Kind lastNote) {
    return after(
        new LedgerEntry.NodeLost(now(), BOB, INCARNATION, lost), off, Optional.empty(), lastNote);
  }

  private List<Silence> after(
      LedgerEntry lost, String off, Optional<Boolean> poweredOff, Note.Kind lastNote) {
    add(lost);
    add(new LedgerEntry.FenceOrdered(now(), BOB, INCARNATION, "it has to be"));
    add(
        new LedgerEntry.FenceConfirmed(
            now(), BOB, INCARNATION, "bob-bmc", "cluster", off, poweredOff));
    List<Note> notes =
        List.of(
            new Note(1, now(), INCARNATION, "", Note.Kind.MEMBER, ""),
            new Note(2, now(), INCARNATION, "", lastNote, ""));
    Optional<String> box =
        Optional.of(new FormerEnd(INCARNATION, now(), false, now(), notes).write());
    add(new LedgerEntry.AttributeChanged(now(), BOB, FormerEnd.ATTRIBUTE, box, "cluster"));
    return hangs.newHangs(record, Duration.ofSeconds(1));
  }

  @Test
  void poweredNodeThatStoppedWithoutNoticingIsAHang() {
    assertThat(after(SILENT, SWITCHED, Note.Kind.MEMBER)).map(Silence::node).containsExactly(BOB);
    assertThat(hangs.newHangs(record, Duration.ofSeconds(1))).as("once").isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"NO_HEARTBEAT,true,1", "NO_HEARTBEAT,false,0", "PORT_CLOSED,true,0"})
  void typedFieldsDecideWhateverTheTextIs(NodeLoss.Cause cause, boolean poweredOff, int hangs) {
    Optional<NodeLoss> loss = Optional.of(new NodeLoss(cause, Optional.empty(), now()));
    LedgerEntry lost = new LedgerEntry.NodeLost(now(), BOB, INCARNATION, SILENT, loss);
    assertThat(after(lost, SWITCHED, Optional.of(poweredOff), Note.Kind.MEMBER)).hasSize(hangs);
  }

  @Test
  void partitionedNodeIsNotAHang() {
    assertThat(after(SILENT, SWITCHED, Note.Kind.ALONE)).isEmpty();
  }

  @Test
  void powerLossIsNotAHang() {
    assertThat(after(SILENT, "was off already, read by bob-bmc", Note.Kind.MEMBER)).isEmpty();
  }

  @Test
  void daemonCrashIsNotAHang() {
    String gone = "its daemon is gone, as its machine told alice";
    assertThat(after(gone, SWITCHED, Note.Kind.MEMBER)).isEmpty();
  }

  @Test
  void heartbeatLossCausedByAFenceIsNotAHang() {
    add(new LedgerEntry.FenceOrdered(now(), BOB, INCARNATION, "a stop failed"));
    assertThat(after(SILENT, SWITCHED, Note.Kind.MEMBER)).isEmpty();
  }
}
