package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderAccepted;
import ha.api.Queries;
import ha.api.RequestError;
import ha.api.ResourceStatus;
import ha.api.ResourceStatus.Kind;
import ha.api.ResourceStatus.State;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.Score;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.OperatorOverride;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.snapshot.Standing;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how commands report the results of their requests. */
class VerdictsTest extends CommandTest {
  private static final ResourceId WEB = new ResourceId("web");

  private static ResourceStatus web(boolean managed, ResourceStatus.Failure... failures) {
    return new ResourceStatus(
        WEB,
        Kind.PRIMITIVE,
        "process",
        Role.STARTED,
        managed,
        "",
        List.of(Samples.instance("web", State.STARTED, Samples.ALICE)),
        List.of(failures),
        List.of(),
        List.of(),
        Optional.empty());
  }

  private void clusterHolds(ResourceStatus resource, OverrideFact... orders) {
    ClusterStatus s = Samples.healthy();
    clusterIs(
        Samples.cluster(
            s.quorum(), s.leader(), s.nodes(), List.of(resource), List.of(orders), List.of()));
  }

  @Test
  void blockedResourceFailsTheCommand() {
    clusterIs(Samples.blocked());

    for (String command : List.of("restart", "start", "migrate")) {
      Run run = run().width(200).hactl(command, "web-server", "--yes");

      assertThat(run.out())
          .containsSubsequence(
              "✖ ", "web-server may still be running on alice", "web-server could not be stopped");
      assertThat(run.code()).as(command).isEqualTo(ExitCode.FAILED);
    }
  }

  private static ResourceStatus.Failure failure(String operation, int second, String reason) {
    return new ResourceStatus.Failure(
        WEB,
        Samples.ALICE,
        operation,
        Score.INFINITY,
        Score.INFINITY,
        Instant.parse("2026-01-01T10:00:00.250Z").plusSeconds(second),
        Optional.empty(),
        1,
        reason);
  }

  @Test
  void aFailedMigrationPrintsItsCause() {
    clusterHolds(web(true, failure("migrate_from", 0, "older error")));
    requestLeadsTo(
        web(
            true,
            failure("migrate_from", 0, "older error"),
            failure("migrate_to", 1, "not enough memory"),
            failure("monitor", 2, "unrelated error")));

    Run run = run().width(200).hactl("migrate", "web", "--to", "bob", "--yes");

    assertThat(run.out())
        .contains(
            "web was not moved to bob; web runs on alice; last migration error"
                + " (alice, 2026-01-01T10:00:01Z): not enough memory");
    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
  }

  private void requestLeadsTo(ResourceStatus resource) {
    daemon()
        .on(
            Endpoints.ORDER,
            _ -> {
              clusterHolds(resource);
              return new OrderAccepted("7.40", "accepted");
            });
  }

  @Test
  void aRetryLabelsTheOldErrorAsEarlier() {
    clusterHolds(web(true, failure("migrate_to", 1, "no memory")));

    Run run = run().width(200).hactl("migrate", "web", "--to", "bob", "--yes");

    assertThat(run.out())
        .contains(
            "an earlier migration failed (alice, 2026-01-01T10:00:01Z): no memory",
            "hactl cleanup web")
        .doesNotContain("last migration error");
    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
  }

  @ParameterizedTest
  @CsvSource({
    "PRIMITIVE, STARTED, '✖ web is active on more than one node: alice, bob'",
    "PRIMITIVE, FAILED, '✖ web may be active on more than one node: alice, bob'",
    "PRIMITIVE, UNKNOWN, '✖ web may be active on more than one node: alice, bob'",
    "PRIMITIVE, STOPPED, ✔ web runs on bob",
    "CLONE, STARTED, '✔ web runs on alice, bob'"
  })
  void onlyACloneMayRemainOnAnotherNode(Kind kind, State onSource, String expected) {
    List<ResourceStatus.Instance> instances =
        List.of(
            Samples.instance("web", onSource, Samples.ALICE),
            Samples.instance("web", State.STARTED, Samples.BOB));
    requestLeadsTo(
        new ResourceStatus(
            WEB,
            kind,
            "xen",
            Role.STARTED,
            true,
            "",
            instances,
            List.of(),
            List.of(),
            List.of(),
            Optional.empty()));

    for (String command : List.of("migrate web --yes --to bob", "migrate web --yes")) {
      clusterHolds(web(true));
      Run run = run().width(200).hactl(command.split(" "));

      assertThat(run.out()).contains(expected);
      assertThat(run.code()).isEqualTo(expected.startsWith("✔") ? ExitCode.OK : ExitCode.FAILED);
    }
  }

  @Test
  void aRestartThatStillWaitsIsNone() {
    OverrideFact order =
        new OverrideFact(
            new OperatorOverride.Restart(WEB, Optional.empty()), Samples.NOW, "root@alice", "");
    clusterHolds(web(false), order);
    Run run = run().hactl("restart", "web", "--yes");

    assertThat(run.out())
        .contains(
            "✖ web was not restarted: web is unmanaged or in maintenance mode; the request is still"
                + " pending");
    assertThat(run.code()).isEqualTo(ExitCode.FAILED);

    clusterHolds(web(true));
    assertThat(run().hactl("restart", "web", "--yes").out()).contains("✔ web runs on alice");
  }

  @Test
  void resourceStateIsUnknownWithoutALeader() {
    clusterIs(Samples.noQuorum());

    for (String command : List.of("stop", "start")) {
      Run run = run().hactl(command, "vm1", "--yes");

      assertThat(run.out())
          .contains(
              "✖ the cluster no longer has a leader, so the state of the resources is unknown");
      assertThat(run.code()).isEqualTo(ExitCode.FAILED);
    }
    assertThat(run().hactl("standby", "alice", "--yes").code()).isEqualTo(ExitCode.FAILED);
  }

  @Test
  void unstandbyReportsAnOfflineNodeOrConfiguredStandby() {
    clusterIs(Samples.withNode(Samples.healthy(), Samples.CAROL, Standing.LEFT));
    Run away = run().hactl("unstandby", "carol");
    clusterIs(Samples.maintenance());
    Run defined = run().hactl("unstandby", "carol");

    assertThat(away.out()).contains("✔ carol can run resources again when it is back online");
    assertThat(away.code()).isEqualTo(ExitCode.OK);
    assertThat(defined.out())
        .contains(
            "✖ carol is still in standby, because standby is set for this node in the"
                + " configuration");
    assertThat(defined.code()).isEqualTo(ExitCode.FAILED);
  }

  @Test
  void fenceConfirmWithoutALeaderDoesNotWait() {
    clusterIs(Samples.waitingForPeer());

    Run run =
        run()
            .width(200)
            .hactl("fence", "confirm", "bob", "--yes", "--reason", "burnt", "--timeout", "50ms");

    assertThat(run.out())
        .contains("✔ bob is confirmed off; this node is still waiting: start bob; or,")
        .contains("hactl quorum force --off bob");
    assertThat(run.code()).isEqualTo(ExitCode.OK);
    assertThat(orders()).containsExactly(new Order.FenceConfirmOrder(Samples.BOB, "burnt"));
    assertThat(daemon().received(Queries.OfProgress.class)).isEmpty();
  }

  @Test
  void oneOfTwoServersBesideAWitnessFencesWithoutALeader() {
    ClusterStatus s = Samples.noQuorum();
    clusterIs(
        new ClusterStatus(
            s.at(),
            s.cluster(),
            s.answeredBy(),
            s.leader(),
            s.term(),
            s.quorum(),
            s.revision(),
            s.lastChange(),
            s.maintenance(),
            s.settled(),
            s.nodes(),
            List.of(Samples.ALICE),
            s.resources(),
            s.overrides(),
            s.problems(),
            s.detection(),
            s.down(),
            s.failover(),
            s.backups(),
            Optional.empty()));
    daemon()
        .fail(Endpoints.PREVIEW, ApiError.of(RequestError.NO_LEADER, "the cluster has no leader"));

    Run run = run().hactl("fence", "now", "bob", "--off", "--yes", "--reason", "hangs");

    assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.OK);
    assertThat(orders()).containsExactly(new Order.FenceOrder(Samples.BOB, FenceMode.OFF, "hangs"));
  }

  @Test
  void onlyWhatIsNotSettledIsWaitedFor() {
    run().hactl("start", "web");

    assertThat(daemon().received(Queries.OfProgress.class))
        .extracting(query -> query.patience().orElseThrow().isPositive())
        .containsExactly(false, true);
  }
}
