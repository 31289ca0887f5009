package ha.model.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.plan.PlannedAction.FenceMode;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the retention limits of the cluster state. */
class ClusterRecordTest {
  private static ClusterRecord afterDefinitions(int times, int length) {
    ClusterRecord record = ClusterRecord.EMPTY;
    for (int i = 1; i <= times; i++) {
      record =
          record.apply(
              new Position(new Term(1), i),
              new LedgerEntry.DefinitionsApplied(
                  Instant.EPOCH, "x".repeat(length), "root@alice", ""));
    }
    return record;
  }

  @Test
  void fiftyRevisionsAreKept() {
    assertThat(afterDefinitions(60, 30_000).revisions())
        .hasSize(50)
        .last()
        .extracting(Revision::number)
        .isEqualTo(60L);
  }

  /** A starting daemon needs several times the size of the state in memory. */
  @Test
  void fewerLargeRevisionsAreKeptButAlwaysThePreviousOne() {
    assertThat(afterDefinitions(60, 500_000).revisions())
        .extracting(Revision::number)
        .containsExactly(57L, 58L, 59L, 60L);
    assertThat(afterDefinitions(5, 3_000_000).revisions())
        .extracting(Revision::number)
        .containsExactly(4L, 5L);
  }

  private static ClusterRecord then(ClusterRecord record, LedgerEntry entry) {
    return record.apply(new Position(new Term(1), record.position().index() + 1), entry);
  }

  @Test
  void nodeLossDuringAFenceTestIsNoProblem() {
    NodeName bob = new NodeName("bob");
    Incarnation meant = new Incarnation(1);
    OperatorOverride wish =
        new OperatorOverride.FenceWanted(
            bob, Optional.of(meant), FenceMode.REBOOT, Optional.empty());
    ClusterRecord asked =
        then(
            ClusterRecord.EMPTY,
            new LedgerEntry.OverrideSet(Instant.EPOCH, wish, "root", "test of the fencing of bob"));
    ClusterRecord needed =
        then(
            ClusterRecord.EMPTY,
            new LedgerEntry.OverrideSet(Instant.EPOCH, wish, "root", "lost its peer"));

    assertThat(ofLoss(asked, bob, meant)).contains(HistoryEvent.Gravity.CHANGE);
    assertThat(ofLoss(needed, bob, meant)).contains(HistoryEvent.Gravity.TROUBLE);
    assertThat(ofLoss(asked, bob, new Incarnation(2))).contains(HistoryEvent.Gravity.TROUBLE);
    assertThat(ofLoss(asked, new NodeName("carol"), meant)).contains(HistoryEvent.Gravity.TROUBLE);
  }

  private static Optional<HistoryEvent.Gravity> ofLoss(
      ClusterRecord before, NodeName node, Incarnation incarnation) {
    LedgerEntry lost = new LedgerEntry.NodeLost(Instant.EPOCH, node, incarnation, "no beats");
    return then(before, lost).history().getLast().gravity();
  }

  private static LedgerEntry began(Term term) {
    return new LedgerEntry.TermBegan(Instant.EPOCH, term, new NodeName("alice"), new TreeMap<>());
  }

  /** A leader with forced quorum may not know that the new node has already joined the others. */
  @Test
  void addedNodeCountsAsIdleUntilQuorumIsForced() {
    NodeName carol = new NodeName("carol");
    ClusterRecord added =
        then(
            then(ClusterRecord.EMPTY, began(new Term(3))),
            new LedgerEntry.NodeLeft(Instant.EPOCH, carol, Incarnation.UNKNOWN));
    assertThat(added.node(carol).isNewcomer()).isTrue();
    assertThat(then(added, began(new Term(5))).node(carol).isNewcomer()).isTrue();

    Term ordered = new Term(5).orderedAt(Instant.EPOCH);
    assertThat(then(added, began(ordered)).node(carol)).isEqualTo(NodeFact.UNSEEN);
  }
}
