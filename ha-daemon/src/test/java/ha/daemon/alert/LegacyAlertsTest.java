package ha.daemon.alert;

import static ha.daemon.alert.AlertScene.ALICE;
import static ha.daemon.alert.AlertScene.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Alert;
import ha.api.StatusProblem;
import ha.core.api.status.AlertFailures;
import ha.core.api.view.QuorumProblems;
import ha.model.ResourceId;
import ha.model.plan.Problem.Severity;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Alerts that are open during an upgrade. The mailboxes were stored by release f0feb7a9. */
class LegacyAlertsTest {
  private static final StatusProblem RECIPIENT =
      StatusProblem.of(
          Severity.WARNING,
          new AlertFailures.AlertRecipientFailing("asleep", List.of(ALICE), "refused"));
  private static final StatusProblem FLAKY =
      StatusProblem.of(
          Severity.ERROR,
          Optional.of(new ResourceId("flaky")),
          Optional.of(ALICE),
          new AlertingTest.Sample("", "flaky is down", ""));
  private static final StatusProblem OTHER =
      AlertingTest.problem(Severity.WARNING, "another warning").getFirst();

  @TempDir private Path directory;

  private AlertScene upgraded() throws IOException {
    try (InputStream in =
        Objects.requireNonNull(getClass().getResourceAsStream("released-mailboxes.json"))) {
      String stored =
          new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\"team\"", "\"pager\"");
      Files.writeString(directory.resolve("alice"), stored);
    }
    AlertScene scene = new AlertScene(directory, "{mail: root}");
    scene.skip(
        (int) Duration.between(scene.wall(), Instant.parse("2026-12-26T16:10:00Z")).toSeconds());
    return scene;
  }

  /** An older daemon stores and passes on only the fields that it knows. */
  private void restartWithoutCodes(AlertScene scene) throws IOException, InterruptedException {
    scene.close();
    for (var node : List.of(ALICE, BOB, AlertScene.CAROL)) {
      Path file = directory.resolve(node.value());
      Files.writeString(
          file,
          Files.readString(file)
              .replaceAll("\"(code|fields|fixes|subject|needsAction)\":", "\"unknown-$1\":"));
      scene.start(node);
    }
  }

  @Test
  void openAlertsNeitherFireAgainNorCloseAndEndUnderTheirOldKeys() throws Exception {
    try (AlertScene scene = upgraded()) {
      scene.problems = List.of(FLAKY, RECIPIENT);
      scene.pass(30);
      scene.stop(ALICE);
      scene.leads(BOB);
      scene.pass(30);
      assertThat(scene.told()).isEmpty();

      scene.problems = List.of();
      scene.pass(20);
      assertThat(scene.taken.getFirst().alerts())
          .allMatch(alert -> alert.over() && alert.code().isPresent())
          .extracting(Alert::about)
          .containsExactly(
              "alert asleep cannot be delivered", "flaky does not run / flaky / alice");
    }
  }

  @Test
  void anAdoptedAlertDoesNotHideALaterProblem() throws Exception {
    try (AlertScene scene = upgraded()) {
      scene.problems = List.of(FLAKY, RECIPIENT);
      scene.pass(30);
      scene.problems = List.of(FLAKY, OTHER);
      scene.pass(30);

      assertThat(scene.told())
          .containsExactly(
              "RESOLVED: alerts to asleep cannot be delivered: refused (delivery was attempted from"
                  + " alice)",
              "WARNING: another warning");
    }
  }

  @Test
  void anAlertWhoseProblemEndedDuringTheUpgradeIsResolved() throws Exception {
    try (AlertScene scene = upgraded()) {
      scene.problems = List.of(RECIPIENT);
      scene.pass(30);

      assertThat(scene.told())
          .singleElement()
          .asString()
          .startsWith("RESOLVED: flaky does not run");
    }
  }

  @Test
  void alertsThatPassedThroughAnOlderDaemonAreRecognized() throws Exception {
    try (AlertScene scene = upgraded()) {
      scene.problems = List.of(FLAKY, RECIPIENT, OTHER);
      scene.pass(30);
      restartWithoutCodes(scene);
      scene.problems = List.of(OTHER, FLAKY, RECIPIENT);
      scene.pass(30);
      assertThat(scene.told()).containsExactly("WARNING: another warning");

      scene.problems = List.of(OTHER, FLAKY);
      scene.pass(20);
      assertThat(scene.taken.getLast().alerts())
          .extracting(Alert::about)
          .containsExactly("alert asleep cannot be delivered");
    }
  }

  @Test
  void theLossOfQuorumIsNeverMistakenForAnOlderError() throws Exception {
    try (AlertScene scene = new AlertScene(directory, "{mail: root}")) {
      scene.problems = AlertingTest.problem(Severity.ERROR, "an older error");
      scene.pass(20);
      restartWithoutCodes(scene);
      scene.leader = Optional.empty();
      scene.problems =
          List.of(
              StatusProblem.of(Severity.ERROR, new QuorumProblems.ElectionInProgress("no quorum")));
      scene.pass(30);

      assertThat(scene.told()).containsExactly("ERROR: an older error", "ERROR: no quorum");
    }
  }
}
