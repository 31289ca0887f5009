package ha.daemon.alert;

import static ha.daemon.alert.AlertScene.ALICE;
import static ha.daemon.alert.AlertScene.BOB;
import static ha.daemon.alert.AlertScene.CAROL;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Alert;
import ha.api.AlertMessage;
import ha.api.ClusterStatus.DownService;
import ha.api.StatusProblem;
import ha.core.api.view.QuorumProblems;
import ha.model.Incarnation;
import ha.model.ResourceId;
import ha.model.json.Json;
import ha.model.ledger.LedgerEntry;
import ha.model.outage.Outage;
import ha.model.outage.ServiceChange;
import ha.model.plan.Problem.Severity;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the alerts about services that are down. */
class OutageAlertsTest {
  @TempDir private Path directory;

  private static List<DownService> down(boolean needsAction, String... names) {
    return Stream.of(names)
        .map(name ->
            new DownService(
                new ResourceId(name), Optional.empty(), Optional.of(ALICE), needsAction))
        .toList();
  }

  private static void change(
      AlertScene scene, Function<ResourceId, ServiceChange> change, String... services) {
    scene.commit(
        new LedgerEntry.ServicesChanged(
            scene.wall(), Stream.of(services).map(ResourceId::new).map(change).toList()));
  }

  @Test
  void theSurvivorStartsWithTheServicesThatNeedAnAdministrator() throws InterruptedException {
    try (AlertScene scene = new AlertScene(directory, "{mail: root, kinds: error}")) {
      scene.stop(ALICE);
      scene.stop(CAROL);
      scene.leader = Optional.empty();
      scene.problems =
          List.of(
              StatusProblem.of(
                  Severity.ERROR,
                  ALICE,
                  new QuorumProblems.FencingFailed(ALICE, "bmc", "no response")));
      scene.down = down(true, "nginx", "address");
      scene.pass(20);

      assertThat(scene.taken).hasSize(1);
      AlertMessage message = scene.taken.getFirst();
      assertThat(message.subject())
          .isEqualTo(
              "night: nginx and address are down and need an administrator. ERROR: fencing of alice"
                  + " with bmc failed: no response");
      assertThat(message.text().replaceAll("\\d{4}-\\S+ \\S+ [^\\s.]+", "TIME"))
          .isEqualTo(
              """
              night: nginx and address are down and need an administrator.

              night: ERROR: fencing of alice with bmc failed: no response
                since TIME
                action required: make sure that alice is powered off, then run: \
              hactl fence confirm alice --reason REASON
                next: fencing is retried, but no resource fails over until alice is confirmed off
                code: fencing-failed

              Sent by bob at TIME. This node has no leader, so it does not know which resources run on \
              unreachable nodes.\
              """);
      assertThat(Json.text(message))
          .contains(
              "\"code\":\"fencing-failed\"",
              "\"device\":\"bmc\"",
              "\"needsAction\":true",
              "\"command\":[\"hactl\",\"fence\",\"confirm\",\"alice\"",
              "\"service\":\"nginx\"");
    }
  }

  @Test
  void aProblemIsReportedAgainWhenItStartsToNeedAction() throws InterruptedException {
    try (AlertScene scene = new AlertScene(directory, "{mail: root}")) {
      scene.problems = AlertingTest.problem(Severity.ERROR, "no start");
      scene.down =
          Stream.concat(down(false, "a", "b", "c", "d", "e").stream(), down(true, "db").stream())
              .toList();
      scene.pass(20);
      scene.problems = List.of(scene.problems.getFirst().stalled());
      scene.pass(60);

      assertThat(scene.taken)
          .extracting(m -> m.alerts().getFirst().requiresAction())
          .containsExactly(false, true);
      assertThat(scene.taken.getFirst().subject())
          .isEqualTo(
              "night: db is down and needs an administrator; a, b, c and 2 more are down and are"
                  + " recovering automatically. ERROR: no start");
    }
  }

  @Test
  void anEndedOutageIsReportedWithItsPhases() throws InterruptedException {
    try (AlertScene scene = new AlertScene(directory, "{mail: root, kinds: failure}")) {
      Incarnation incarnation = new Incarnation(1);
      change(scene, id -> new ServiceChange.Running(id, scene.wall(), List.of(BOB)), "web");
      scene.pass(5);
      scene.commit(new LedgerEntry.NodeLost(scene.wall(), BOB, incarnation, "no heartbeat"));
      scene.pass(9);
      scene.commit(
          new LedgerEntry.FenceConfirmed(scene.wall(), BOB, incarnation, "bmc", "cluster", "off"));
      scene.pass(3);
      change(scene, id -> new ServiceChange.Running(id, scene.wall(), List.of(ALICE)), "web");
      scene.pass(10);
      change(
          scene,
          id -> new ServiceChange.Down(id, scene.wall(), Outage.Cause.PLANNED_STOP, ALICE, ""),
          "web");
      scene.pass(2);
      change(scene, id -> new ServiceChange.Running(id, scene.wall(), List.of(CAROL)), "web");
      scene.pass(10);

      assertThat(scene.told())
          .containsExactly(
              "web runs on alice again after 12 s (detection 0 ms, fencing 9 s, start 3 s); cause:"
                  + " node bob was lost");
      Alert alert = scene.taken.getFirst().alerts().getFirst();
      assertThat(alert.over()).isTrue();
      assertThat(alert.fields()).containsEntry("downtime", "12s").containsEntry("fencing", "9s");
    }
  }

  @Test
  void manyOutagesThatEndTogetherShareAnAlert() throws InterruptedException {
    try (AlertScene scene = new AlertScene(directory, "{mail: root}")) {
      String[] services = {"a", "b", "c", "d", "e", "f", "g"};
      change(scene, id -> new ServiceChange.Running(id, scene.wall(), List.of(BOB)), services);
      change(
          scene,
          id -> new ServiceChange.Down(id, scene.wall(), Outage.Cause.RESOURCE_FAILED, BOB, ""),
          services);
      scene.pass(2);
      change(scene, id -> new ServiceChange.Running(id, scene.wall(), List.of(BOB)), services);
      scene.pass(10);

      assertThat(scene.told()).hasSize(6).endsWith("more outages have ended: f, g");
    }
  }
}
