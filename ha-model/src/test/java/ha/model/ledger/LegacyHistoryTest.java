package ha.model.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.event.ClusterEvents;
import ha.model.json.Json;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** An upgrade does not change the text of events that a released version has shown. */
final class LegacyHistoryTest {
  private static final String RELEASED = "definitions applied: why";

  private static ClusterRecord after(ClusterRecord record, LedgerEntry entry) {
    return record.apply(new Position(Term.NONE, record.position().index() + 1), entry);
  }

  private static ClusterRecord inFormat(ClusterRecord record, int format) {
    return after(record, new LedgerEntry.FormatRaised(Instant.EPOCH, format));
  }

  private static HistoryEvent applied(ClusterRecord record) {
    LedgerEntry entry = new LedgerEntry.DefinitionsApplied(Instant.EPOCH, "", "root", "why");
    return after(record, entry).history().getLast();
  }

  @Test
  void wordingChangesWithTheFormat() {
    ClusterRecord old = inFormat(ClusterRecord.EMPTY, 4);

    assertThat(applied(old).text()).isEqualTo(RELEASED);
    assertThat(applied(old).is(ClusterEvents.ConfigurationApplied.class)).isTrue();
    assertThat(applied(inFormat(old, 5)).text())
        .isEqualTo(new ClusterEvents.ConfigurationApplied(1, "why").text());
  }

  /** The first term begins before any entry states the format. */
  @Test
  void theFirstEventOfAReleasedLogKeepsItsWording() {
    NodeName alice = new NodeName("alice");
    var members = new TreeMap<>(Map.of(alice, new Incarnation(1)));
    LedgerEntry began = new LedgerEntry.TermBegan(Instant.EPOCH, new Term(1), alice, members);

    assertThat(after(ClusterRecord.EMPTY, began).history().getFirst().text())
        .isEqualTo("term 1 began, leader alice, members alice");
  }

  @Test
  void aReleasedSnapshotKeepsTheOldWording() {
    String stored = Json.text(ClusterRecord.EMPTY).replace("legacyHistory", "unknownField");

    assertThat(applied(Json.read(stored, ClusterRecord.class)).text()).isEqualTo(RELEASED);
  }
}
