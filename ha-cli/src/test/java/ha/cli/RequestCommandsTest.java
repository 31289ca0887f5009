package ha.cli;

import static ha.model.snapshot.Standing.FENCED;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.NodeAttributes;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.PlanSummary;
import ha.api.ProgressPage;
import ha.api.Replica;
import ha.api.RequestError;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.ledger.Revision;
import ha.model.message.Fix;
import ha.model.plan.PlannedAction.FenceMode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that change something. */
class RequestCommandsTest extends CommandTest {
  private static final ResourceId WEB = new ResourceId("web");
  private static final PlanSummary INTERRUPTS =
      new PlanSummary(
          List.of(
              new PlanSummary.Step(
                  "move",
                  "web",
                  Optional.of(Samples.ALICE),
                  Optional.of(Samples.BOB),
                  "alice goes to standby")),
          List.of(new PlanSummary.Downtime(WEB, Duration.ofMillis(1200))),
          List.of("the last copy of disk that is up to date is on alice"));

  @Test
  void migrateSendsTheRequestAndShowsProgressAndResult() {
    Run run = run().terminal().hactl("migrate", "web", "--to", "alice", "--reason", "quiet");

    assertThat(run.out())
        .isEqualTo(
            """
            accepted
              12:00:00  → start web on bob
              12:00:00  ✔ start web on bob  0.3 s
            ✔ web runs on alice (0 s)
            """
                .replace("(0 s)", took(run)));
    assertThat(run.code()).isEqualTo(ExitCode.OK);
    assertThat(orders())
        .last()
        .isEqualTo(
            new Order.MigrateOrder(WEB, Optional.of(Samples.ALICE), Optional.empty(), "quiet"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"migrate web", "start web", "maintenance off", "standby alice"})
  void aScriptNeedsYesToLeaveAVmOff(String command) {
    var off = new PlanSummary.VmLeftOff(new ResourceId("db"), "it needs web", false);
    orderWouldCause(
        new PlanSummary(
            List.of(), List.of(), List.of(off.text()), List.of(), List.of(), List.of(off)));

    Run run = run().hactl((command + " -o json").split(" ", -1));

    assertThat(run.out() + run.err())
        .contains("db would shut down and stay off", "confirmation-required");
    assertThat(daemon().received(OrderRequest.class)).as("only the preview").hasSize(1);
  }

  @Test
  void moveIsAnAliasOfMigrate() {
    assertThat(run().hactl("move", "web", "--to", "alice").code()).isEqualTo(ExitCode.OK);
    assertThat(orders()).last().isInstanceOf(Order.MigrateOrder.class);
  }

  @Test
  void moveThatDidNotArriveIsAFailure() {
    Run run = run().hactl("migrate", "web", "--to", "bob");

    assertThat(run.out()).contains("✖ web was not moved to bob; web runs on alice");
    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
  }

  @Test
  void migrateWithoutATargetFailsIfTheResourceStays() {
    assertThat(run().hactl("migrate", "vm1").code()).isEqualTo(ExitCode.FAILED);
  }

  @Test
  void commandStopsWaitingAtItsTimeout() {
    daemon().on(Endpoints.PROGRESS, query -> new ProgressPage("7.41", false, false, List.of()));

    Run run = run().hactl("start", "web", "--timeout", "50ms");

    assertThat(run.out())
        .contains("not finished after 50 ms; the cluster continues with the request");
    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
  }

  @Test
  void noWaitEndsWhenTheOrderIsAccepted() {
    Run run = run().hactl("start", "web", "--no-wait");

    assertThat(run.out()).isEqualTo("✔ accepted\n");
    assertThat(run.code()).isEqualTo(ExitCode.OK);
    assertThat(daemon().received(ha.api.Queries.OfProgress.class)).isEmpty();
    assertThat(orders())
        .last()
        .isEqualTo(new Order.TargetRoleOrder(WEB, Role.STARTED, Optional.empty(), ""));
  }

  @Test
  void inAPipeThereIsNoProgress() {
    assertThat(run().hactl("start", "web").out())
        .startsWith("accepted\n✔ web runs on alice")
        .doesNotContain("start web on bob");
  }

  @Test
  void resourceLeftRunningIsNotReportedAsStopped() {
    Run run = run().hactl("stop", "web", "--yes");

    assertThat(run.out()).contains("✖ web runs on alice");
    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
    assertThat(orders())
        .last()
        .isEqualTo(new Order.TargetRoleOrder(WEB, Role.STOPPED, Optional.empty(), ""));
  }

  @Test
  void ticketsAreGrantedAndTakenBack() {
    Run granted = run().hactl("ticket", "grant", "north", "--until", "14:00");
    assertThat(granted.out()).contains("✔ ticket north: granted to this site");
    assertThat(orders())
        .last()
        .isEqualTo(
            new Order.TicketOrder(
                "north",
                Order.TicketOrder.State.GRANTED,
                Optional.of(Samples.NOW.plus(Duration.ofHours(2))),
                ""));

    definitionsAre("[{ticket: north, resources: [web]}]");
    Run goesOn = run().hactl("ticket", "revoke", "north", "--yes");
    assertThat(goesOn.code()).as("another site must not hold it yet").isEqualTo(ExitCode.FAILED);
    assertThat(goesOn.out()).contains("revoked, but these resources are still active: web");
    definitionsAre("[]");
    assertThat(run().hactl("ticket", "revoke", "north", "--yes").code()).isEqualTo(ExitCode.OK);
    assertThat(orders())
        .last()
        .isEqualTo(
            new Order.TicketOrder("north", Order.TicketOrder.State.REVOKED, Optional.empty(), ""));
    assertThat(run().hactl("ticket").err())
        .contains("a subcommand is required: grant, standby or revoke");
    Run nonsense = run().hactl("ticket", "revoke", "north", "--until", "14:00", "--yes");
    assertThat(nonsense.err()).contains("--until").contains("hactl ticket revoke north");
    assertThat(nonsense.code()).isEqualTo(ExitCode.USAGE);
  }

  private void definitionsAre(String constraints) {
    String yaml =
        """
        cluster: {name: test, fencing: false}
        nodes: {alice: {links: [10.0.0.1]}}
        resources: {web: {agent: process, with: {run: /bin/web}}}
        constraints: %s
        """
            .formatted(constraints);
    daemon().on(Endpoints.CONFIG, query -> new Revision(1, Samples.NOW, yaml, "root", ""));
  }

  @Test
  void standbyShowsConsequencesAndAsks() {
    orderWouldCause(INTERRUPTS);
    ClusterStatus carolsSide = Samples.noQuorum();
    clusterIs(
        Samples.cluster(
            Samples.quorum(2),
            Optional.of(Samples.CAROL),
            carolsSide.nodes(),
            carolsSide.resources(),
            List.of(),
            List.of(carolsSide.problems().getLast())));

    Run run =
        run()
            .terminal()
            .typing("y\n")
            .hactl("standby", "alice", "--until", "14:00", "--reason", "new memory");

    assertThat(run.out())
        .startsWith(
            """
            Planned actions
              move  web alice → bob  alice goes to standby

            Expected downtime
              web  about 1.2 s

            Risks
              ▲ the last copy of disk that is up to date is on alice

            Put alice in standby? [y/N] accepted
            """)
        .contains("✔ no resources are running on alice")
        .contains("Problems\n  ✖ vm1 is stopped");
    assertThat(daemon().received(OrderRequest.class).getLast().acceptedDowntime())
        .contains(List.of(new ResourceId("web")));
    assertThat(run.code()).isEqualTo(ExitCode.OK);
    assertThat(orders())
        .last()
        .isEqualTo(
            new Order.StandbyOrder(
                Samples.ALICE,
                true,
                Optional.of(Samples.NOW.plus(Duration.ofHours(2))),
                "new memory"));
  }

  @Test
  void declinedConfirmationChangesNothing() {
    Run run = run().terminal().typing("\n").hactl("restart", "web");

    assertThat(run.code()).isEqualTo(ExitCode.REFUSED);
    assertThat(run.err()).contains("nothing was changed");
    assertThat(orders()).hasSize(1).first().isInstanceOf(Order.RestartOrder.class);
  }

  @Test
  void withoutATerminalNothingDisruptiveIsDone() {
    Run run = run().hactl("standby", "alice");

    assertThat(run.code()).isEqualTo(ExitCode.REFUSED);
    assertThat(run.err())
        .isEqualTo(
            """
            error: this command needs a confirmation, but it is not running in a terminal
                   [confirmation-required]
              do:       review the consequences, then repeat the command with --yes
            """);
  }

  @Test
  void aRiskyMoveAsks() {
    orderWouldCause(INTERRUPTS);

    assertThat(run().hactl("migrate", "web", "--to", "bob").code()).isEqualTo(ExitCode.REFUSED);
  }

  @Test
  void standbyFailsIfResourcesRemainOnTheNode() {
    Run run = run().hactl("standby", "alice", "--yes");

    assertThat(run.out()).contains("✖ still running on alice: disk, ping, web");
    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
  }

  @Test
  void unstandby() {
    Run run = run().hactl("unstandby", "carol");

    assertThat(run.out()).contains("✔ carol can run resources again");
    assertThat(orders())
        .last()
        .isEqualTo(new Order.StandbyOrder(Samples.CAROL, false, Optional.empty(), ""));
  }

  @Test
  void maintenanceOfTheClusterANodeAndAResource() {
    assertThat(run().hactl("maintenance", "on").out())
        .contains("✔ the cluster is in maintenance mode");
    assertThat(orders()).last().isEqualTo(maintenance(null, null, true));

    assertThat(run().hactl("maintenance", "on", "bob").out().replaceAll("\\s+", " "))
        .contains("do not fail over", "hactl maintenance off node/bob && hactl standby bob");
    assertThat(orders()).last().isEqualTo(maintenance("bob", null, true));

    run().hactl("maintenance", "off", "bob");
    assertThat(orders()).last().isEqualTo(maintenance("bob", null, false));

    run().hactl("maintenance", "on", "resource/vm1");
    assertThat(orders()).last().isEqualTo(maintenance(null, "vm1", true));
  }

  @ParameterizedTest
  @CsvSource({
    "'[dog]', 'fence: [dog]', true",
    "'[dog]', 'kind: witness', false",
    "'[bmc, dog]', 'kind: witness', false"
  })
  void maintenanceWarnsOfWatchdogsThatItCannotSuspend(String devices, String third, boolean warns) {
    String yaml =
        """
        cluster: {name: shop}
        nodes:
          alice: {links: [10.0.0.1], fence: %1$s}
          bob: {links: [10.0.0.2], fence: %1$s}
          carol: {links: [10.0.0.3], %2$s}
        fence-devices:
          bmc: {agent: fence_apc_snmp, ip: 10.0.2.3, host-map: "alice:1;bob:2"}
          dog: {agent: watchdog}
        """
            .formatted(devices, third);
    daemon().on(Endpoints.CONFIG, _ -> new Revision(1, Samples.NOW, yaml, "root", ""));

    assertThat(run().hactl("maintenance", "on").out().contains("watchdogs stay armed"))
        .isEqualTo(warns);
  }

  @Test
  void maintenanceWithoutOnOrOffFirstShowsTheCommandThatWasMeant() {
    Run alone = run().hactl("maintenance", "bob");

    assertThat(alone.code()).isEqualTo(ExitCode.USAGE);
    assertThat(alone.err()).contains("hactl maintenance on bob", "hactl maintenance off bob");
    assertThat(run().hactl("maintenance", "bob", "off").err())
        .contains("hactl maintenance off bob")
        .doesNotContain("maintenance on");
    assertThat(run().hactl("maintenance", "of", "bob").err()).contains("hactl maintenance off bob");
    assertThat(orders()).isEmpty();
  }

  private static Order maintenance(@Nullable String node, @Nullable String resource, boolean on) {
    return new Order.MaintenanceOrder(
        Optional.ofNullable(node).map(NodeName::new),
        Optional.ofNullable(resource).map(ResourceId::new),
        on,
        Optional.empty(),
        "");
  }

  @Test
  void maintenanceOfSomethingUnknownNamesTheNearest() {
    Run run = run().hactl("maintenance", "on", "alise");

    assertThat(run.code()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err()).contains("no node or resource 'alise'").contains("perhaps alice");
  }

  @Test
  void cleanupReportsRemainingFailures() {
    clusterIs(Samples.blocked());

    Run run = run().hactl("cleanup", "web-server", "--node", "bob");

    assertThat(run.out()).contains("✖ failed again: web-server monitor on bob");
    assertThat(orders())
        .last()
        .isEqualTo(
            new Order.CleanupOrder(
                Optional.of(new ResourceId("web-server")), Optional.of(Samples.BOB), ""));
    assertThat(run().hactl("cleanup", "disk").code()).isEqualTo(ExitCode.OK);
  }

  @Test
  void fencingNeedsAReason() {
    Run run = run().hactl("fence", "now", "alice", "--yes");

    assertThat(run.code()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err()).contains("a reason is required").contains("--reason TEXT");
    assertThat(orders()).isEmpty();
  }

  @Test
  void fenceNow() {
    AtomicReference<ClusterStatus> now = new AtomicReference<>(Samples.healthy());
    daemon()
        .on(
            Endpoints.STATUS,
            all -> now.getAndSet(Samples.withNode(Samples.healthy(), Samples.ALICE, FENCED)));
    assertThat(run().hactl("fence", "now", "alice", "--yes", "--off", "--reason", "smoke").code())
        .isEqualTo(ExitCode.OK);
    assertThat(orders())
        .last()
        .isEqualTo(new Order.FenceOrder(Samples.ALICE, FenceMode.OFF, "smoke"));
  }

  @Test
  void unfencedNodeIsNotReportedAsOff() {
    Run run = run().hactl("fence", "now", "alice", "--yes", "--reason", "smoke");

    assertThat(run.out()).contains("✖ alice was not fenced and may still be running");
    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
  }

  @Test
  void fenceConfirmWarnsOfDataLoss() {
    Run run = run().terminal().typing("plug pulled\nyes\n").hactl("fence", "confirm", "alice");

    assertThat(run.out())
        .contains("two nodes write to the same disks and data is lost")
        .contains("Is alice definitely powered off? [y/N] ");
    assertThat(orders()).containsExactly(new Order.FenceConfirmOrder(Samples.ALICE, "plug pulled"));
  }

  @Test
  void leadAloneRequiresTheNamesOfThePoweredOffNodes() {
    clusterIs(Samples.waitingForPeer());

    Run run = run().hactl("quorum", "force", "--yes", "--reason", "bob burnt down");

    assertThat(run.code()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err()).contains("--off bob");
    assertThat(orders()).isEmpty();
  }

  @Test
  void leadAlone() {
    clusterIs(Samples.waitingForPeer());

    Run run = run().terminal().typing("bob\nburnt down\ny\n").hactl("quorum", "force");

    assertThat(run.out())
        .contains("The status reports: just started; waiting for bob")
        .contains("✖ no quorum: just started; waiting for bob");
    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
    assertThat(orders())
        .containsExactly(new Order.LeadAloneOrder(List.of(Samples.BOB), "burnt down"));
  }

  @Test
  void leadAloneIsRefusedWithQuorum() {
    assertThat(run().hactl("quorum", "force", "--off", "bob").code()).isEqualTo(ExitCode.REFUSED);
  }

  @Test
  void theDaemonsRefusalDecidesTheExitCode() {
    daemon()
        .fail(
            Endpoints.ORDER,
            ApiError.of(
                Kind.NO_QUORUM,
                RequestError.NO_LEADER,
                "nothing can be changed without quorum",
                Fix.hactl("quorum")));

    Run run = run().hactl("start", "web");

    assertThat(run.code()).isEqualTo(ExitCode.NO_QUORUM);
    assertThat(run.err())
        .isEqualTo(
            """
            error: nothing can be changed without quorum [no-leader]
              do:       hactl quorum
            """);
  }

  @Test
  void requestResultIsAvailableAsJson() {
    Run run = run().hactl("start", "web", "-o", "json");

    assertThat(run.out())
        .startsWith("{\n")
        .contains("\"ok\" : true")
        .contains("\"settled\" : true")
        .contains("\"text\" : \"web runs on alice\"");
  }

  @Test
  void wrongTimesAreUsageErrors() {
    Run run = run().hactl("standby", "alice", "--until", "tomorrow", "--yes");

    assertThat(run.code()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err()).contains("'tomorrow' is not a valid time").contains("2026-01-31T14:00");
  }

  @Test
  void endTimeInThePastIsAUsageError() {
    for (String past : List.of("2026-03-04T11:59", "2026-03-04T13:00+02:00", "0s")) {
      Run run = run().hactl("maintenance", "on", "bob", "--until", past);

      assertThat(run.code()).isEqualTo(ExitCode.USAGE);
      assertThat(run.err()).contains("'" + past + "' is in the past").contains("give a later time");
    }
    assertThat(orders()).isEmpty();
  }

  private static String took(Run run) {
    int open = run.out().lastIndexOf('(');
    return run.out().substring(open, run.out().lastIndexOf(')') + 1);
  }

  @Test
  void forcingQuorumExplainsTheRiskOfEachVolume() {
    ClusterStatus status = Samples.waitingForPeer();
    clusterIs(status);
    String current = "role=Secondary disk=UpToDate";
    SortedMap<String, String> replicas =
        new TreeMap<>(
            Map.of(
                "drbd-web",
                current,
                "drbd-db",
                Replica.asMarked(current),
                "drbd-mail",
                "disk=Inconsistent",
                "drbd-files",
                Replica.asStale(current, Replica.Staleness.NOT_MONITORED)));
    daemon()
        .on(
            Endpoints.ATTRIBUTES,
            _ -> new NodeAttributes(new TreeMap<>(Map.of(status.answeredBy(), replicas))));

    Run run = run().terminal().typing("bob\nburnt down\nn\n").hactl("quorum", "force");

    assertThat(run.out())
        .contains(
            "web: no write is known to be missing",
            "db: the copy on this server is marked",
            "mail: this server has no complete copy",
            "files: everything that bob has written");
    assertThat(orders()).isEmpty();
  }
}
