package ha.daemon.alert;

import static ha.daemon.alert.AlertScene.ALICE;
import static ha.daemon.alert.AlertScene.BOB;
import static ha.daemon.alert.AlertScene.CAROL;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Alert;
import ha.api.Mailbox;
import ha.api.Mailboxes;
import ha.api.StatusProblem;
import ha.core.call.ApiReply;
import ha.model.Incarnation;
import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.definition.AlertKind;
import ha.model.json.Json;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.NodeLoss;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import ha.model.snapshot.OperationRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which node sends each alert, and how often. */
class AlertingTest {
  private static final String FAILED = "monitor of web on bob failed (exit code 7): gone";

  @TempDir private Path directory;

  private AlertScene mail() {
    return new AlertScene(directory, "{mail: root}");
  }

  /** A problem whose identity is its subject. */
  public record Sample(String subject, String text, String next) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(text).next(next).fixes(Fix.hactl("explain", "web")).subject(subject);
    }
  }

  static List<StatusProblem> problem(Problem.Severity severity, String text) {
    return problem(severity, text, text);
  }

  private static List<StatusProblem> problem(
      Problem.Severity severity, String subject, String text) {
    return List.of(StatusProblem.of(severity, new Sample(subject, text, "tries again")));
  }

  @Test
  void oneDeliveryPerHourIsRecordedAndCausesNoAlert() throws InterruptedException {
    try (AlertScene scene =
        new AlertScene(directory, "{mail: root, kinds: [failure, attribute]}")) {
      scene.takes = (_, _) -> false;
      scene.fails("web");
      scene.pass(20);
      assertThat(scene.recordedDeliveries).isEmpty();

      scene.takes = (_, _) -> true;
      scene.pass(120);
      scene.commit(scene.recordedDeliveries.getFirst());
      scene.fails("db");
      scene.pass(120);
      assertThat(scene.told()).hasSize(2);
      assertThat(scene.recordedDeliveries).hasSize(1);

      scene.skip(3600);
      scene.fails("mail");
      scene.pass(20);
      assertThat(scene.recordedDeliveries).hasSize(2);
    }
  }

  @Test
  void aFailoverIsOneMessageFromOneNode() throws InterruptedException {
    try (AlertScene scene = mail()) {
      Incarnation incarnation = new Incarnation(1);
      scene.commit(new LedgerEntry.NodeLost(scene.wall(), BOB, incarnation, "silent for 1 s"));
      scene.pass(1);
      scene.commit(
          new LedgerEntry.FenceConfirmed(
              scene.wall(), BOB, incarnation, "bob-bmc", "cluster", "read back"));
      scene.pass(60);

      assertThat(scene.taken).hasSize(1);
      assertThat(scene.taken.getFirst().subject())
          .isEqualTo("night: bob lost: silent for 1 s (and 1 more)");
      assertThat(scene.taken.getFirst().text().replaceAll("\\d{4}-\\S+ \\S+ [^\\s.]+", "TIME"))
          .isEqualTo(
              """
              night: bob lost: silent for 1 s
                at TIME
                next: its resources fail over as soon as the node is confirmed to be powered off
                suggestion: when the node is online again, run: hactl why-rebooted bob
                code: node-lost

              night: bob is off: read back (bob-bmc)
                at TIME
                next: its resources start on other nodes where possible
                code: fence-confirmed

              Sent by alice at TIME. The cluster is healthy now.\
              """);
    }
  }

  @Test
  void aResourceThatFailsEverywhereHasOneAlertWhicheverNodesAreOnline()
      throws InterruptedException {
    StatusProblem sample = problem(Problem.Severity.ERROR, "web is not running").getFirst();
    String down = Json.text(sample).replace("\"sample\"", "\"resource-down-after-failures\"");
    try (AlertScene scene = mail()) {
      for (String node : List.of("null", "\"bob\"", "null")) {
        String json = down.replace("\"node\":null", "\"node\":" + node);
        scene.problems = List.of(Json.read(json, StatusProblem.class));
        assertThat(scene.problems.getFirst().node().isPresent()).isEqualTo(!node.equals("null"));
        scene.pass(120);
      }

      assertThat(scene.taken).hasSize(1);
    }
  }

  @Test
  void problemIsReportedWhenItPersistsEscalatesAndIsResolved() throws InterruptedException {
    try (AlertScene scene = mail()) {
      scene.problems = problem(Problem.Severity.ERROR, "db is blocked");
      scene.pass(5);
      for (int count = 1; count <= 30; count++) {
        scene.problems = problem(Problem.Severity.WARNING, "web", "web fails, " + count + " times");
        scene.pass(1);
      }
      scene.problems = List.of();
      scene.settled = false;
      scene.pass(60); // It is tried again.
      scene.problems = problem(Problem.Severity.ERROR, "web", "web has failed for good");
      scene.pass(20);
      scene.stop(ALICE);
      scene.leads(BOB);
      scene.pass(20);
      scene.problems = List.of();
      scene.settled = true;
      scene.pass(20);
      scene.start(ALICE); // It still considers the problem open.
      scene.leads(ALICE);
      scene.pass(20);

      assertThat(scene.told())
          .containsExactly(
              "WARNING: web fails, 11 times",
              "ERROR: web has failed for good",
              "RESOLVED: web has failed for good");
      assertThat(scene.taken.getFirst().text())
          .contains("next: tries again", "suggestion: hactl explain web", "code: sample", "since ");
    }
  }

  @Test
  void theNextLeaderSendsWhatTheLastOneCouldNotAndNothingElse() throws InterruptedException {
    try (AlertScene scene = mail()) {
      scene.fails("db");
      scene.pass(10);
      scene.takes = (_, _) -> false;
      scene.fails("web");
      scene.problems = problem(Problem.Severity.ERROR, "web does not run");
      scene.pass(30);
      assertThat(scene.failing).containsOnlyKeys(ALICE);
      scene.stop(ALICE);
      scene.leads(CAROL);
      scene.takes = (_, _) -> true;
      scene.pass(10);
      scene.start(ALICE);
      scene.leads(ALICE);
      scene.pass(100);

      assertThat(scene.told())
          .containsExactly(FAILED.replace("web", "db"), FAILED, "ERROR: web does not run");
      assertThat(scene.failing).isEmpty();
    }
  }

  @Test
  void withoutALeaderOneNodeSendsAlertsButResolvesNone() throws InterruptedException {
    try (AlertScene scene = mail()) {
      scene.problems = problem(Problem.Severity.WARNING, "a link is down");
      scene.pass(20);
      scene.stop(ALICE);
      scene.leader = Optional.empty();
      scene.problems = problem(Problem.Severity.ERROR, "no quorum");
      scene.pass(300);
      assertThat(scene.told()).containsExactly("WARNING: a link is down", "ERROR: no quorum");
      assertThat(scene.taken.getLast().sender()).isEqualTo(BOB);

      scene.leads(CAROL);
      scene.problems = List.of();
      scene.pass(20);
      assertThat(scene.told()).endsWith("RESOLVED: a link is down", "RESOLVED: no quorum");
    }
  }

  @Test
  void witnessSendsAlertsAloneButIsTrustedOnlyForItsOwn() throws InterruptedException {
    try (AlertScene scene = new AlertScene(directory, "{mail: root}", "witness")) {
      scene.takes = (from, _) -> from.equals(CAROL);
      scene.fails("web");
      scene.pass(30);
      assertThat(scene.told()).isEmpty();
      scene.stop(ALICE);
      scene.stop(BOB);
      scene.leader = Optional.empty();
      scene.problems = problem(Problem.Severity.ERROR, "no quorum");
      scene.pass(30);
      scene.start(ALICE);
      scene.leads(ALICE);
      scene.takes = (_, _) -> true;
      scene.problems = List.of();
      scene.pass(30);

      assertThat(scene.told())
          .containsExactly(FAILED, "ERROR: no quorum", FAILED, "RESOLVED: no quorum");
    }
  }

  @Test
  void dishonestWitnessCannotSuppressAlertsOrSetVariables() throws InterruptedException {
    try (AlertScene scene = new AlertScene(directory, "{mail: root}", "witness")) {
      scene.lies.put(CAROL, new ApiReply(200, "{}"));
      scene.fails("web");
      scene.pass(10);
      assertThat(scene.told()).containsExactly(FAILED);

      List<Alert> made =
          List.of(
              ofCarol(1, scene.wall(), Map.of()),
              ofCarol(2, scene.wall(), Map.of("recipient", "elsewhere")),
              ofCarol(3, Instant.MAX, Map.of()));
      Mailboxes boxes = Mailboxes.NONE.with("pager", box -> box.with(made));
      scene.lies.put(CAROL, ApiReply.ok(boxes));
      scene.pass(60);
      assertThat(scene.told()).containsExactly(FAILED, "ERROR: number 1");
    }
  }

  private static Alert ofCarol(int number, Instant at, Map<String, String> details) {
    return new Alert(
        new Alert.Serial("carol 1", number),
        AlertKind.ERROR,
        "",
        false,
        at,
        at,
        Optional.empty(),
        Optional.empty(),
        "number " + number,
        new TreeMap<>(details),
        Optional.empty(),
        new TreeMap<>());
  }

  @Test
  void aClockThatIsSetBackLosesNothing() throws InterruptedException {
    try (AlertScene scene = mail()) {
      for (int i = 0; i < 30; i++) {
        scene.failsAt("web", scene.wall().minusSeconds(i));
      }
      scene.pass(20);

      assertThat(scene.told()).hasSize(30);
    }
  }

  @Test
  void exceptionDuringDeliveryCountsAsAFailedDelivery() throws InterruptedException {
    try (AlertScene scene = mail()) {
      scene.takes =
          (_, _) -> {
            throw new IllegalStateException("on purpose");
          };
      scene.fails("web");
      scene.pass(3);

      assertThat(scene.failing.get(ALICE)).endsWith("see its log");
    }
  }

  @Test
  void anotherNodeDeliversWhereTheLeaderCannot() throws InterruptedException {
    try (AlertScene scene = mail()) {
      scene.takes = (from, _) -> from.equals(CAROL);
      scene.fails("web");
      scene.pass(60);

      assertThat(scene.told()).containsExactly(FAILED);
      assertThat(scene.failing).containsOnlyKeys(ALICE);
    }
  }

  @Test
  void pendingAlertSurvivesARestartButExpires() throws InterruptedException {
    try (AlertScene scene = new AlertScene(directory, "{agent: /bin/tell, give-up: 5min}")) {
      scene.takes = (_, _) -> false;
      scene.ended(BOB, result("start", 0, 0));
      scene.pass(200);
      scene.ended(BOB, result("monitor", 7, 7)); // A probe that finds what was expected.
      scene.ended(BOB, result("stop", 1, 0));
      scene.pass(110);
      assertThat(scene.offered).as("ever less often").hasSizeLessThan(15);
      scene.stop(BOB);
      scene.start(BOB);
      scene.takes = (_, _) -> true;
      scene.pass(5);

      assertThat(scene.told()).containsExactly("stop of web on bob: error");
      assertThat(scene.taken.getFirst().sender()).isEqualTo(BOB);
    }
  }

  private static OperationRecord result(String operation, int code, int expected) {
    return new OperationRecord(
        new OperationKey(new ResourceId("web"), operation, Duration.ZERO),
        AgentRef.parse("dummy"),
        1,
        new OperationRecord.Answer(OperationRecord.Status.DONE, code, expected, ""),
        OperationRecord.Timing.of(Optional.empty(), Optional.empty()));
  }

  @Test
  void anAgentThatFailsOnSomeAlertsGetsTheOthers() throws InterruptedException {
    try (AlertScene scene = new AlertScene(directory, "{agent: /bin/tell, kinds: failure}")) {
      scene.takes = (_, message) -> message.text().contains("web");
      List.of("a", "b", "c", "web").forEach(scene::fails);
      scene.pass(100);

      assertThat(scene.told()).containsExactly(FAILED);
      assertThat(scene.offered).hasSize(7);
      assertThat(scene.failing).isEmpty();
    }
  }

  @Test
  void alertStormIsBatchedWithoutLoss() throws InterruptedException {
    try (AlertScene scene = mail()) {
      for (int i = 0; i < 100; i++) {
        scene.fails("web");
        scene.pass(5);
      }
      scene.pass(70);

      assertThat(scene.told()).hasSize(100);
      assertThat(scene.taken).hasSizeLessThan(20);
    }
  }

  @Test
  void leastSevereAlertsAreDroppedOnOverflow() {
    List<Alert> alerts = new ArrayList<>();
    for (int i = 0; i < Mailbox.MAX_ENTRIES + 5; i++) {
      Instant at = Instant.ofEpochSecond(i);
      AlertKind kind = i == 0 ? AlertKind.FENCING : AlertKind.FAILURE;
      alerts.add(
          new Alert(
              new Alert.Serial("a", i),
              kind,
              "",
              false,
              at,
              at,
              Optional.empty(),
              Optional.empty(),
              "",
              new TreeMap<>(),
              Optional.empty(),
              new TreeMap<>()));
    }
    Mailbox box = Mailbox.EMPTY.with(alerts);

    assertThat(box.pending()).hasSize(Mailbox.MAX_ENTRIES).startsWith(alerts.get(0), alerts.get(6));
    assertThat(box.dropped()).isEqualTo(5);
  }

  @Test
  void aLossThatIsRecordedLateHasItsOwnTime() throws InterruptedException {
    try (AlertScene scene = mail()) {
      Instant lost = scene.wall();
      scene.pass(600);
      NodeLoss loss =
          new NodeLoss(NodeLoss.Cause.NO_HEARTBEAT, Optional.of(lost), lost.plusSeconds(1));
      scene.commit(
          new LedgerEntry.NodeLost(
              scene.wall(), BOB, new Incarnation(1), "no heartbeat", Optional.of(loss)));
      scene.pass(60);

      assertThat(scene.taken.getFirst().alerts().getFirst().since()).isEqualTo(lost);
    }
  }
}
