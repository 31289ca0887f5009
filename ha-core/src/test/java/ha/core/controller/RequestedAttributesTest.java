package ha.core.controller;

import static ha.core.controller.Samples.ALICE;
import static ha.core.controller.Samples.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.event.CoreEvent;
import ha.membership.agreement.AgreementEffect;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.ledger.LastingAttributes;
import ha.model.ledger.LedgerEntry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests attributes that an agent sets on another node, and persistent attributes. */
final class RequestedAttributesTest {
  private static final String RESOURCES =
      """
      resources:
        web: {agent: dummy}
      """;
  private static final String STATUS = LastingAttributes.named("data-status");

  private final ConnectedControllers two =
      new ConnectedControllers(Samples.yaml(List.of(ALICE, BOB), RESOURCES), List.of(ALICE, BOB));

  private void orders(NodeName node, NodeName about, String name, Optional<String> value) {
    two.step(node, new CoreEvent.AttributeOrdered(about, name, value));
    two.settle();
    two.pass(Duration.ofSeconds(1));
  }

  private SortedMap<String, String> of(NodeName node) {
    return two.record().attributes().getOrDefault(node, new TreeMap<>());
  }

  @Test
  void everyMemberMayChangeThoseOfEveryOther() {
    two.lead(ALICE, BOB);
    orders(BOB, ALICE, "status", Optional.of("HS:sync"));
    assertThat(of(ALICE)).containsEntry("status", "HS:sync");
    orders(ALICE, BOB, "status", Optional.of("HS:alone"));
    assertThat(of(BOB)).containsEntry("status", "HS:alone");
    orders(ALICE, BOB, "status", Optional.empty());
    assertThat(of(BOB)).doesNotContainKey("status");
    orders(ALICE, new NodeName("nobody"), "status", Optional.of("1"));
    assertThat(two.record().attributes()).doesNotContainKey(new NodeName("nobody"));
  }

  @Test
  void aFenceProofIsRecordedAndCallsForNoPlan() {
    Stage alice = new Stage(ALICE, Samples.yaml(List.of(ALICE, BOB), RESOURCES));
    alice.lead(ALICE, BOB);
    int before = alice.decisions;

    alice.step(new CoreEvent.AttributeSet("#fence-check/pdu/bob", Optional.of("ok")));

    assertThat(alice.controller().record().attributes().get(ALICE))
        .containsKey("#fence-check/pdu/bob");
    assertThat(alice.decisions).isEqualTo(before);
    alice.step(new CoreEvent.AttributeSet("rack", Optional.of("1")));
    assertThat(alice.decisions).isGreaterThan(before);
  }

  @Test
  void lastingOnesStayWhenTheNodeIsLostAndMayBeSetMeanwhile() {
    two.lead(ALICE, BOB);
    orders(BOB, BOB, "status", Optional.of("HS:sync"));
    orders(BOB, BOB, STATUS, Optional.of("STREAMING|SYNC"));
    two.commit(new LedgerEntry.NodeLost(two.wall(), BOB, new Incarnation(1), "silent"));
    assertThat(of(BOB)).containsExactly(Map.entry(STATUS, "STREAMING|SYNC"));

    two.lead(ALICE);
    orders(ALICE, BOB, STATUS, Optional.of("DISCONNECT"));
    orders(ALICE, BOB, "status", Optional.of("HS:alone"));
    assertThat(of(BOB)).containsExactly(Map.entry(STATUS, "DISCONNECT"));

    two.lead(ALICE, BOB);
    assertThat(of(BOB))
        .as("what it said in its former life does not come back")
        .containsEntry(STATUS, "DISCONNECT");
    assertThat(LastingAttributes.plain(of(BOB))).containsEntry("data-status", "DISCONNECT");
  }

  private void says(NodeName node, String name, String value) {
    two.step(node, new CoreEvent.AttributeSet(name, Optional.of(value)));
    two.settle();
    two.pass(Duration.ofSeconds(1));
  }

  /** For example, the promoted database reports whether its standby can take over. */
  @Test
  void nextLeaderKeepsTheValueThatAnotherNodeSetLast() {
    two.lead(ALICE, BOB);
    says(BOB, "promotion-db", "-INFINITY");
    orders(ALICE, BOB, "promotion-db", Optional.of("100"));
    two.lead(BOB, ALICE);
    assertThat(of(BOB)).containsEntry("promotion-db", "100");
    two.lead(BOB);
    assertThat(of(BOB)).containsEntry("promotion-db", "100");
  }

  @Test
  void valueThatTheNodeSetsAgainAppliesAgain() {
    two.lead(ALICE, BOB);
    says(BOB, "promotion-db", "-INFINITY");
    orders(ALICE, BOB, "promotion-db", Optional.of("100"));
    says(BOB, "promotion-db", "-INFINITY");
    assertThat(of(BOB)).containsEntry("promotion-db", "-INFINITY");
  }

  /** A starting daemon replays its log before it is asked for its report. */
  @Test
  void valuesOfThePreviousIncarnationAreNotReportedForTheNext() {
    Stage bob = new Stage(BOB, Samples.yaml(List.of(ALICE, BOB), RESOURCES));
    Incarnation former = new Incarnation(1);
    bob.step(new AgreementEffect.NewIncarnation(new Incarnation(2), "lost"));
    bob.commit(
        new LedgerEntry.TermBegan(
            Samples.EPOCH, new Term(1), ALICE, new TreeMap<>(Map.of(BOB, former))));
    bob.commit(
        new LedgerEntry.AttributeChanged(
            Samples.EPOCH, BOB, "promotion-db", Optional.of("100"), "agent"));

    assertThat(bob.controller().report().attributes()).isEmpty();
  }
}
