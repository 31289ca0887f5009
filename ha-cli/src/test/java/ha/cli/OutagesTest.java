package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.FenceHistory;
import ha.api.HistoryPage;
import ha.api.OutageReport;
import ha.api.Queries;
import ha.model.Incarnation;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Position;
import ha.model.outage.Availability;
import ha.model.outage.Outage;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code hactl outages}, and what {@code hactl history} leaves to {@code -o wide}. */
class OutagesTest extends CommandTest {
  private static final ResourceId WEB = new ResourceId("web");

  private static Instant ago(long seconds) {
    return Samples.ago(Duration.ofSeconds(seconds));
  }

  private static Outage lost(long began, Optional<Long> ended) {
    return new Outage(
        WEB,
        Outage.Cause.NODE_LOST,
        Samples.ALICE,
        "",
        ago(began),
        Optional.of(ago(began - 1)),
        ended.map(end -> ago(end + 2)),
        ended.map(OutagesTest::ago),
        ended.map(_ -> Samples.BOB));
  }

  @Test
  void showsAvailabilityAndEachOutage() throws IOException {
    Outage moved =
        new Outage(
            WEB,
            Outage.Cause.PLANNED_STOP,
            Samples.BOB,
            "node bob is on standby",
            ago(900),
            Optional.empty(),
            Optional.empty(),
            Optional.of(ago(897)),
            Optional.of(Samples.ALICE));
    OutageReport report =
        new OutageReport(
            ago(0),
            ago(7 * 86_400),
            true,
            true,
            List.of(
                new Availability(
                    new ResourceId("db"),
                    false,
                    Duration.ofDays(2),
                    0,
                    Duration.ZERO,
                    0,
                    Duration.ZERO),
                new Availability(
                    WEB,
                    true,
                    Duration.ofDays(7),
                    2,
                    Duration.ofSeconds(102),
                    1,
                    Duration.ofSeconds(3))),
            Stream.of(lost(7200, Optional.of(7188L)), moved, lost(90, Optional.empty()))
                .map(outage -> OutageReport.Item.of(outage, ago(0)))
                .toList());
    daemon().on(Endpoints.OUTAGES, _ -> report);

    Golden.check("outages", run().width(120).hactl("outages", "--since", "7d").out());
    assertThat(daemon().received(Queries.OfOutages.class))
        .containsExactly(new Queries.OfOutages(Optional.empty(), Optional.of(report.since())));
    assertThat(Json.read(run().hactl("outages", "-o", "json").out(), OutageReport.class))
        .isEqualTo(report);
  }

  @Test
  void anInterruptedFenceHasAnUnknownOutcome() {
    var fence =
        new FenceHistory.FenceRecord(
            Samples.BOB,
            new Incarnation(1),
            ago(60),
            Optional.empty(),
            FenceHistory.Outcome.FAILED,
            "",
            "root@alice",
            "it hangs",
            "",
            0,
            Optional.of(true));
    daemon().on(Endpoints.FENCE_HISTORY, _ -> new FenceHistory(List.of(fence)));

    assertThat(run().width(120).hactl("fence", "history").out())
        .contains("bob  ▲ outcome unknown  by root@alice  it hangs");
  }

  @Test
  void historyShowsTermsOnlyInWideOutput() {
    var members = new TreeMap<>(Map.of(Samples.ALICE, new Incarnation(1)));
    ClusterRecord record =
        ClusterRecord.EMPTY.apply(
            Position.START, new LedgerEntry.TermBegan(ago(1), new Term(1), Samples.ALICE, members));
    daemon().on(Endpoints.HISTORY, _ -> new HistoryPage(record.history(), false));

    assertThat(run().hactl("history").out())
        .contains("alice joined the cluster")
        .doesNotContain("term");
    assertThat(run().width(120).hactl("history", "-o", "wide").out())
        .contains("term 1 began, leader alice, members alice  [term-began]");
  }
}
