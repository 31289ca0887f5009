package ha.core.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.ledger.Revision;
import ha.model.yaml.syntax.Finding;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two operators, each with a file of her own. */
class RevertedRevisionsTest {
  private static final String FIRST = "a: 1\nb: 2\nc: 3\nd: 4\ne: 5\nf: 6\n";
  private static final String ANNAS = FIRST.replace("b: 2", "b: 20");
  private static final List<Revision> REVISIONS =
      List.of(revision(1, FIRST, ""), revision(2, ANNAS, "more memory"));

  private static Revision revision(long number, String yaml, String reason) {
    return new Revision(
        number, Instant.parse("2026-01-01T02:0" + number + ":00Z"), yaml, "anna@bob", reason);
  }

  @Test
  void aStaleFileIsToldWhatItWouldTakeBack() {
    assertThat(RevertedRevisions.by(FIRST.replace("e: 5", "e: 50"), REVISIONS))
        .extracting(Finding::message)
        .containsExactly(
            "this file reverts revision 2 (more memory), applied by anna@bob at 2026-01-01"
                + " 02:02 UTC");
  }

  @Test
  void fileBasedOnTheCurrentRevisionRevertsNothing() {
    assertThat(RevertedRevisions.by(ANNAS.replace("e: 5", "e: 50"), REVISIONS)).isEmpty();
    assertThat(RevertedRevisions.by(ANNAS.replace("b: 20", "b: 30"), REVISIONS)).isEmpty();
    List<Revision> takenBack =
        List.of(
            REVISIONS.get(0), REVISIONS.get(1), revision(3, FIRST.replace("c: 3", "c: 30"), ""));
    assertThat(RevertedRevisions.by(FIRST, takenBack))
        .as("only what is still in force")
        .extracting(Finding::message)
        .singleElement()
        .asString()
        .contains("revision 3");
    assertThat(RevertedRevisions.by("quite: another\n", REVISIONS)).isEmpty();
    assertThat(RevertedRevisions.by(FIRST, List.of())).isEmpty();
  }
}
