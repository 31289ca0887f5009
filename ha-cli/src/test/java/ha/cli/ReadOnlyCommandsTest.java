package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError;
import ha.api.ClusterStatus;
import ha.api.ConfigRevisions;
import ha.api.ConfigRevisions.ConfigRevision;
import ha.api.Endpoints;
import ha.api.Explanation;
import ha.api.Explanation.Event;
import ha.api.FenceHistory;
import ha.api.FenceHistory.FenceRecord;
import ha.api.FenceHistory.Outcome;
import ha.api.HistoryPage;
import ha.api.LastEnd;
import ha.api.MetricFacts;
import ha.api.Queries;
import ha.api.ResourceStatus.State;
import ha.api.StatusProblem;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.SourcePosition;
import ha.model.json.Json;
import ha.model.ledger.HistoryEvent;
import ha.model.ledger.Position;
import ha.model.ledger.Revision;
import ha.model.plan.Answer;
import ha.model.plan.Answer.Cause;
import ha.model.plan.Answer.Place;
import ha.model.plan.Answer.Remedy;
import ha.model.plan.Problem.Severity;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Read-only commands. */
class ReadOnlyCommandsTest extends CommandTest {
  private static final ResourceId WEB = new ResourceId("web");

  @Test
  void rejectsAnInvalidAnswerTimeout() {
    Run run = run().env("HACTL_ANSWER", "soon").hactl("history");

    assertThat(run.code()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err()).contains("HACTL_ANSWER is 'soon'").contains("use a value such as 30s");
  }

  @Test
  void explainShowsTheReasonsForAndAgainstEachNode() throws IOException {
    daemon().on(Endpoints.EXPLAIN, query -> explanation());

    Run run = run().width(80).hactl("explain", "web", "--on", "bob");

    Golden.check("explain", run.out());
    assertThat(run.code()).isEqualTo(ExitCode.OK);
    assertThat(daemon().received(Queries.OfResource.class))
        .containsExactly(new Queries.OfResource(WEB, Optional.of(Samples.BOB)));
  }

  private static Explanation explanation() {
    SourcePosition prefers = new SourcePosition("ha.yaml", 14, 5);
    return new Explanation(
        "web",
        Samples.ago(Duration.ofMinutes(2)),
        12,
        List.of(
            new Answer(
                "web",
                Answer.Assessment.FINE,
                "web runs on alice",
                List.of(),
                List.of(
                    new Place(
                        "alice",
                        Answer.Verdict.HERE,
                        List.of(new Cause("it prefers the node: prefers", prefers, List.of()))),
                    new Place("carol", Answer.Verdict.POSSIBLE, List.of()),
                    new Place(
                        "bob",
                        Answer.Verdict.NO,
                        List.of(
                            new Cause(
                                "the node is on standby, requested by root@alice: new disk",
                                SourcePosition.NONE,
                                List.of(Remedy.hactl("unstandby", "bob")))))))),
        List.of(),
        List.of(
            new Event(
                Samples.ago(Duration.ofMinutes(9)), "monitor of web on bob failed (exit code 7)")));
  }

  @Test
  void historyListsTheOldestEventFirst() {
    daemon()
        .on(
            Endpoints.HISTORY,
            query ->
                new HistoryPage(
                    List.of(
                        event(5, "alice is lost: no beats on any link", "cluster"),
                        event(4, "web to be stopped: restore", "root@bob")),
                    true));

    Run run = run().hactl("history", "alice", "--since", "2h");

    assertThat(run.out())
        .isEqualTo(
            """
            2026-03-04 11:55:00.000  alice is lost: no beats on any link
            2026-03-04 11:56:00.000  web to be stopped: restore  by root@bob
            Older events are not shown. Use --limit N or --until TIME to see them.
            """);
    assertThat(daemon().received(Queries.OfHistory.class))
        .containsExactly(
            new Queries.OfHistory(
                Optional.empty(),
                Optional.of(Samples.ALICE),
                Optional.of(Samples.ago(Duration.ofHours(2))),
                Optional.empty()));
  }

  @Test
  void historyIsLimitedBySinceAndUntil() {
    List<HistoryEvent> events =
        List.of(
            event(600, "monitor of web on bob failed", "cluster"),
            event(599, "monitor of web on bob failed", "cluster"),
            event(598, "monitor of web on bob failed", "cluster"),
            event(361, "bob lost: alice has not heard it for 250ms", "cluster"),
            event(359, "bob is off: read as off", "cluster"));
    daemon().on(Endpoints.HISTORY, query -> new HistoryPage(events, false));

    Run run = run().hactl("history", "--since", "22:00:30", "--until", "06:00");

    assertThat(run.out())
        .isEqualTo(
            """
            2026-03-04 02:00:00.000  monitor of web on bob failed  (2 more until 02:02:00)
            2026-03-04 05:59:00.000  bob lost: alice has not heard it for 250ms
            """);
    assertThat(daemon().received(Queries.OfHistory.class))
        .singleElement()
        .returns(Optional.of(Instant.parse("2026-03-03T22:00:30Z")), Queries.OfHistory::since);
    assertThat(run().hactl("history", "--until", "now").err()).contains("such as 2h, 30d, 14:00");
  }

  private static HistoryEvent event(int minutes, String text, String author) {
    return new HistoryEvent(
        new Position(new Term(7), 12),
        Samples.ago(Duration.ofMinutes(minutes)),
        text,
        Optional.empty(),
        Optional.empty(),
        author,
        Optional.empty(),
        Optional.empty(),
        new TreeMap<>());
  }

  @Test
  void historyOfSomethingUnknown() {
    assertThat(run().hactl("history", "wep").err()).contains("perhaps web");
  }

  @Test
  void fenceHistory() throws IOException {
    daemon()
        .on(
            Endpoints.FENCE_HISTORY,
            all ->
                new FenceHistory(
                    List.of(
                        fencing(Optional.empty(), Outcome.UNDER_WAY, "", ""),
                        fencing(
                            Optional.of(Duration.ZERO),
                            Outcome.CONFIRMED,
                            "alice-bmc",
                            "by the last man"),
                        fencing(
                            Optional.of(Duration.ofMillis(1800)),
                            Outcome.CONFIRMED,
                            "alice-bmc",
                            "power read back off"),
                        fencing(
                            Optional.of(Duration.ofSeconds(60)),
                            Outcome.FAILED,
                            "alice-bmc",
                            "no answer from 10.0.9.1"))));

    Golden.check("fence-history", run().width(120).hactl("fence", "history").out());
  }

  @Test
  void whyRebooted() throws IOException {
    daemon()
        .on(
            Endpoints.WHY_REBOOTED,
            query ->
                new LastEnd(
                    query.node(),
                    LastEnd.Cause.FENCED,
                    Optional.of(Samples.ago(Duration.ofHours(1))),
                    "alice was fenced (alice-bmc: power read back off), because alice is lost",
                    List.of(
                        new LastEnd.Known(
                            Samples.ago(Duration.ofMinutes(61)),
                            "black box",
                            "without the cluster: bob is not heard"),
                        new LastEnd.Known(
                            Samples.ago(Duration.ofHours(1)),
                            "ledger",
                            "alice is off: power read back off (alice-bmc)"))));

    Golden.check("why-rebooted", run().width(100).hactl("why-rebooted", "alice").out());
    assertThat(json(LastEnd.class, "why-rebooted", "alice").known()).hasSize(2);
    // The command that the log suggests after a boot has no node argument.
    assertThat(json(LastEnd.class, "why-rebooted").node()).isEqualTo(Samples.ALICE);
  }

  @Test
  void metricsArePrintedEvenWithoutAStatus() {
    MetricFacts facts =
        Json.read(
            "{'node': 'alice', 'at': '2026-03-04T12:00:00Z', 'cluster': 'test', 'fencing': true,"
                .concat("'quorum': {'held': true, 'votes': 2, 'needed': 2, 'total': 3,")
                .concat("'reason': ''}, 'counts': {'decisions': 0, 'deciding': 'PT0S'}}")
                .replace('\'', '"'),
            MetricFacts.class);
    daemon().on(Endpoints.METRIC_FACTS, all -> facts);

    assertThat(run().hactl("metrics").out())
        .contains("\nha_cluster_pacemaker_nodes{node=\"alice\",type=\"member\",status=\"dc\"} 1\n")
        .contains("\nha_cluster_corosync_quorate 1\n");

    daemon()
        .fail(
            Endpoints.STATUS,
            new ApiError(
                ApiError.Kind.NO_QUORUM,
                "there is no leader",
                "",
                "",
                Optional.empty(),
                List.of()));
    assertThat(run().hactl("metrics").out())
        .contains("\nha_cluster_scrape_success{collector=\"pacemaker\"} 0\n");
  }

  private static FenceRecord fencing(
      Optional<Duration> took, Outcome outcome, String by, String detail) {
    return new FenceRecord(
        Samples.ALICE,
        new Incarnation(17),
        Samples.ago(Duration.ofHours(1)),
        took.map(Samples.ago(Duration.ofHours(1))::plus),
        outcome,
        by,
        "cluster",
        "lost with web on it",
        detail,
        outcome == Outcome.FAILED ? 3 : 1,
        Optional.empty());
  }

  @Test
  void quorum() {
    assertThat(run().hactl("quorum").out())
        .isEqualTo(
            """
            ✔ quorum · 3 of 3 votes, 2 needed · leader alice, term 7
              more than half of the votes are here
            """);
  }

  @Test
  void quorumThatIsMissingSaysWhatItWaitsFor() {
    clusterIs(Samples.waitingForPeer());

    Run run = run().hactl("quorum");

    assertThat(run.out())
        .contains("✖ no quorum · 1 of 2 votes, 2 needed · no leader")
        .contains("waited 3 min for bob")
        .contains("hactl quorum force --off bob");
    assertThat(run.code()).isEqualTo(ExitCode.NO_QUORUM);
  }

  @Test
  void configShowPrintsTheFileAsItIs() {
    String yaml = "cluster: {name: xen-ha}\n\nnodes:\n  alice: {}   # the first,\tin Köln \n";
    daemon()
        .on(
            Endpoints.CONFIG,
            query -> new Revision(12, Samples.NOW, yaml, "root@alice", "second disk"));

    assertThat(run().env("LANG", "C").width(60).hactl("config", "show", "12").out())
        .isEqualTo(yaml);
    assertThat(daemon().received(Queries.OfRevision.class))
        .containsExactly(new Queries.OfRevision(Optional.of(12L)));
  }

  @Test
  void configHistoryMarksTheActiveRevision() {
    daemon()
        .on(
            Endpoints.CONFIG_REVISIONS,
            all ->
                new ConfigRevisions(
                    12,
                    List.of(
                        new ConfigRevision(12, Samples.NOW, "root@alice", "second disk"),
                        new ConfigRevision(11, Samples.ago(Duration.ofDays(1)), "root@bob", ""))));

    assertThat(run().hactl("config", "history").out())
        .isEqualTo(
            """
            ● 12  2026-03-04 12:00  root@alice  second disk
              11  2026-03-03 12:00  root@bob
            """);
  }

  @Test
  void everyAnswerIsAvailableAsJson() {
    daemon().on(Endpoints.EXPLAIN, query -> explanation());
    daemon().on(Endpoints.HISTORY, query -> new HistoryPage(List.of(), false));
    daemon().on(Endpoints.FENCE_HISTORY, all -> new FenceHistory(List.of()));
    daemon().on(Endpoints.CONFIG_REVISIONS, all -> new ConfigRevisions(0, List.of()));

    assertThat(json(ClusterStatus.class, "status")).isEqualTo(Samples.healthy());
    assertThat(json(Explanation.class, "explain", "web")).isEqualTo(explanation());
    assertThat(json(HistoryPage.class, "history").events()).isEmpty();
    assertThat(json(FenceHistory.class, "fence", "history").fencings()).isEmpty();
    assertThat(json(ConfigRevisions.class, "config", "history").current()).isZero();
    assertThat(json(ClusterStatus.QuorumStatus.class, "quorum").held()).isTrue();
  }

  private <T> T json(Class<T> type, String... command) {
    String[] all = java.util.Arrays.copyOf(command, command.length + 2);
    all[command.length] = "-o";
    all[command.length + 1] = "json";
    Run run = run().hactl(all);
    assertThat(run.err()).isEmpty();
    return Json.read(run.out(), type);
  }

  @Test
  void controlCharactersFromTheDaemonAreReplaced() {
    ClusterStatus healthy = Samples.healthy();
    clusterIs(
        Samples.cluster(
            healthy.quorum(),
            Optional.of(new NodeName("alice")),
            healthy.nodes(),
            List.of(
                Samples.primitive(
                    "web", "process", Samples.instance("web", State.STARTED, Samples.ALICE))),
            List.of(),
            List.of(
                new StatusProblem(
                    Severity.WARNING,
                    Optional.empty(),
                    Optional.empty(),
                    "\u001B[2J\u202Egone\u0007\r\nsecond\u009B line",
                    Optional.empty(),
                    "",
                    Optional.empty(),
                    Optional.empty(),
                    new TreeMap<>(),
                    List.of(),
                    Optional.empty(),
                    Optional.empty()))));

    assertThat(run().hactl("status").out())
        .contains("\uFFFD[2J\uFFFDgone\uFFFD second\uFFFD line")
        .doesNotContain("\u001B", "\u0007", "\u202E", "\u009B", "\r");
  }
}
