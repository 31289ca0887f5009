package ha.model.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.event.NodeEvents;
import ha.model.json.Json;
import ha.model.outage.Availability;
import ha.model.outage.Outage;
import ha.model.outage.ServiceChange;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Outages and typed events in the cluster state. */
final class OutageRecordsTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final ResourceId WEB = new ResourceId("web");
  private static final Incarnation INCARNATION = new Incarnation(1);

  private ClusterRecord record = ClusterRecord.EMPTY;

  private static Instant at(long seconds) {
    return Instant.EPOCH.plusSeconds(seconds);
  }

  private void add(LedgerEntry entry) {
    record = record.apply(new Position(Term.NONE, record.position().index() + 1), entry);
  }

  private void add(List<ServiceChange> changes) {
    add(new LedgerEntry.ServicesChanged(at(0), changes));
  }

  private static ServiceChange runs(long seconds, NodeName node) {
    return new ServiceChange.Running(WEB, at(seconds), List.of(node));
  }

  private static ServiceChange down(long seconds, Outage.Cause cause) {
    return new ServiceChange.Down(WEB, at(seconds), cause, ALICE, "");
  }

  @Test
  void aLateRecordOfALossHasItsRealTimesAndOpensNoFence() {
    add(List.of(runs(0, ALICE)));
    var failed = new NodeLoss.FailedFence(at(160), "bmc", "no answer");
    var loss =
        new NodeLoss(
            NodeLoss.Cause.NO_HEARTBEAT,
            Optional.of(at(100)),
            at(101),
            Optional.of(at(101)),
            List.of(failed));
    add(new LedgerEntry.NodeLost(at(190), ALICE, INCARNATION, "no heartbeat", Optional.of(loss)));
    assertThat(record.fences()).isEmpty();
    add(new LedgerEntry.FenceConfirmed(at(190), ALICE, INCARNATION, "", "root@bob", "unplugged"));
    add(List.of(runs(192, BOB)));

    assertThat(record.history())
        .extracting(HistoryEvent::at, HistoryEvent::text)
        .containsExactly(
            tuple(at(0), "web runs on alice"),
            tuple(at(100), "alice lost: no heartbeat"),
            tuple(at(160), "fencing alice failed: no answer (bmc)"),
            tuple(at(100), "web is down: node alice was lost"),
            tuple(at(190), "alice is powered off: confirmed manually (unplugged)"),
            tuple(
                at(192),
                "web runs on bob again after 92 s (detection 1 s, fencing 89 s, start 2 s)"));
    assertThat(Json.read(Json.text(record), ClusterRecord.class)).isEqualTo(record);
  }

  @Test
  void availabilityCountsOnlyFailuresWithinThePeriod() {
    add(
        List.of(
            runs(0, ALICE),
            down(90, Outage.Cause.RESOURCE_FAILED),
            runs(110, ALICE),
            down(150, Outage.Cause.PLANNED_STOP),
            runs(153, ALICE),
            down(195, Outage.Cause.RESOURCE_FAILED)));

    Availability web = Availability.of(record.outages(), at(100), at(200)).getFirst();

    assertThat(web)
        .isEqualTo(
            new Availability(
                WEB,
                true,
                Duration.ofSeconds(100),
                2,
                Duration.ofSeconds(15),
                1,
                Duration.ofSeconds(3)));
    assertThat(web.ratio()).isEqualTo(0.85);
  }

  @Test
  void droppedOutagesShortenTheObservedTime() {
    List<ServiceChange> changes = new ArrayList<>(List.of(runs(0, ALICE)));
    for (int i = 1; i <= 2005; i++) {
      changes.add(down(10L * i, Outage.Cause.RESOURCE_FAILED));
      changes.add(runs(10L * i + 1, ALICE));
    }
    add(changes);

    assertThat(record.outages().ended()).hasSize(2000);
    assertThat(Availability.of(record.outages(), at(0), at(30_051)).getFirst())
        .extracting(Availability::observed, Availability::failures)
        .containsExactly(Duration.ofMinutes(500), 2000);
  }

  @Test
  void eventsOfReleasedVersionsKeepTheirTextAndGetACode() {
    String stored =
        """
        {"position": {"term": 1, "index": 9}, "term": 1, "history": [
          {"position": {"term": 1, "index": 1}, "at": "2026-01-01T00:00:00Z", "author": "cluster",
           "text": "term 1 began, leader alice, members alice bob"},
          {"position": {"term": 1, "index": 2}, "at": "2026-01-01T00:00:01Z", "author": "cluster",
           "node": "bob", "text": "bob lost: alice has not heard it for 1s"},
          {"position": {"term": 1, "index": 3}, "at": "2026-01-01T00:00:02Z", "author": "root@bob",
           "text": "definitions applied"}]}
        """;

    List<HistoryEvent> events = Json.read(stored, ClusterRecord.class).typedHistory();

    assertThat(events.getFirst().describesInternals()).isTrue();
    assertThat(events.getFirst().field("members")).isEqualTo("alice,bob");
    assertThat(events.get(1).is(NodeEvents.NodeLost.class)).isTrue();
    assertThat(events.get(1).field("cause")).isEqualTo("NO_HEARTBEAT");
    assertThat(events.getLast().text()).isEqualTo("definitions applied");
    assertThat(events.getLast().code()).isEmpty();
  }
}
