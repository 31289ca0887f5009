package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.Here;
import ha.api.NodeFacts;
import ha.api.NodeStatus;
import ha.api.Order;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.api.job.VolumeRequest.ConfirmDefaults;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.json.Json;
import ha.model.ledger.Revision;
import ha.model.message.Fix;
import ha.model.snapshot.Standing;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The failure cases of {@code hactl upgrade}. */
class UpgradeTest extends CommandTest {
  private String running = "1.2";

  @BeforeEach
  void newVersionIsInstalledOnAliceAndBob() {
    configure("");
    daemon().on(Endpoints.MANAGED_VOLUMES, _ -> Json.read("{}", ManagedVolumeList.class));
    daemon()
        .on(
            Endpoints.START_JOB,
            _ ->
                new JobAnswer(
                    Optional.empty(),
                    "",
                    List.of(),
                    Optional.empty(),
                    List.of(),
                    Optional.empty()));
    daemon()
        .on(
            Endpoints.NODE_FACTS,
            query ->
                new NodeFacts(
                    query.node(),
                    Samples.NOW,
                    new TreeMap<>(
                        Map.of(
                            "version",
                            running,
                            "version.installed",
                            query.node().equals(Samples.CAROL) ? running : "2.0")),
                    List.of(),
                    List.of()));
  }

  private void configure(String resources) {
    String yaml =
        """
        cluster: {name: shop, fencing: false}
        nodes: {alice: {links: [10.0.0.1]}, bob: {links: [10.0.0.2]}}
        """;
    daemon().on(Endpoints.CONFIG, _ -> new Revision(1, Samples.NOW, yaml + resources, "root", ""));
  }

  @Test
  void theNewDefaultsNeedAConfirmationEvenIfNoDaemonIsOutdated() {
    running = "2.0";
    configure("resources: {disk: {agent: drbd, with: {resource: r0}, promotable: {notify: true}}}");

    assertThat(run().hactl("upgrade", "--dry-run").out())
        .contains("takeover-window: ", "hanging-disk-timeout: ");
    assertThat(run().hactl("upgrade").code()).isEqualTo(Kind.REFUSED.exitCode());
    assertThat(daemon().received(JobRequest.class)).isEmpty();

    Run confirmed = run().hactl("upgrade", "--yes");
    assertThat(confirmed.out()).as(confirmed.err()).contains("the new defaults are on");
    assertThat(daemon().received(JobRequest.class))
        .map(JobRequest::request)
        .containsExactly(new ConfirmDefaults(List.of("takeover-window", "hanging-disk-timeout")));
  }

  private static ClusterStatus withCarol(Standing standing, Incarnation incarnation, int votes) {
    NodeStatus c = SampleNodes.member(Samples.CAROL, 3);
    NodeStatus carol =
        new NodeStatus(
            c.name(),
            standing,
            c.since(),
            incarnation,
            "",
            false,
            false,
            List.of(),
            c.fenceDevices(),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            new TreeMap<>(),
            Optional.empty(),
            Optional.empty());
    ClusterStatus s = Samples.healthy();
    return Samples.cluster(
        Samples.quorum(votes),
        s.leader(),
        List.of(s.nodes().get(0), s.nodes().get(1), carol),
        s.resources(),
        List.of(),
        List.of());
  }

  private List<Boolean> maintenances(NodeName node) {
    return orders().stream()
        .map(Order.MaintenanceOrder.class::cast)
        .filter(order -> order.node().equals(Optional.of(node)))
        .map(Order.MaintenanceOrder::on)
        .toList();
  }

  @Test
  void upgradesTheLeaderLastAndSkipsCurrentNodes() {
    Run run = run().hactl("upgrade", "--dry-run");

    assertThat(run.out())
        .isEqualTo(
            "bob runs 1.2, installed version: 2.0\nalice runs 1.2, installed version: 2.0\n");
    assertThat(run.code()).isEqualTo(ExitCode.OK);
    assertThat(orders()).isEmpty();
  }

  @Test
  void anOlderReleaseGetsNoRollingUpgrade() {
    running = "1.1.0";

    assertThat(run().width(200).hactl("upgrade", "--yes").err())
        .contains("bob runs version 1.1.0, which cannot be in one cluster with version 2.0");
    assertThat(orders()).isEmpty();
  }

  @Test
  void maintenanceEndsIfTheDaemonCannotRestartItself() {
    String why = "bob cannot restart its daemon: this daemon does not run as systemd's had.service";
    daemon()
        .fail(
            Endpoints.RESTART_DAEMON,
            new ApiError(
                Kind.REFUSED,
                why,
                "",
                "",
                Optional.empty(),
                List.of(Fix.advice("restart it by hand"))));

    Run run = run().width(200).hactl("upgrade", "--yes", "--timeout", "1s");

    assertThat(run.err()).contains(why);
    assertThat(run.code()).isEqualTo(Kind.REFUSED.exitCode());
    assertThat(maintenances(Samples.BOB)).containsExactly(true, false);
    assertThat(maintenances(Samples.ALICE)).isEmpty();
  }

  /** If the maintenance ended, the other nodes would take over from the absent daemon. */
  @Test
  void maintenanceContinuesIfTheDaemonDoesNotReturn() {
    daemon()
        .on(
            Endpoints.RESTART_DAEMON,
            query -> {
              ClusterStatus s = Samples.healthy();
              clusterIs(
                  Samples.cluster(
                      s.quorum(),
                      s.leader(),
                      List.of(s.nodes().get(0), SampleNodes.gone(Samples.BOB), s.nodes().get(2)),
                      s.resources(),
                      List.of(),
                      List.of()));
              return new Here(query.node());
            });

    Run run = run().width(200).hactl("upgrade", "--yes", "--timeout", "1s");

    assertThat(run.err())
        .contains("bob's daemon is not back after 1 s", "until 12:15:00, when the node is fenced")
        .contains("on bob, check the log with 'journalctl -u had");
    assertThat(maintenances(Samples.BOB)).containsExactly(true);
  }

  @Test
  void upgradeIsRefusedWhileAVoterIsOffline() {
    clusterIs(withCarol(Standing.FENCED, new Incarnation(19), 2));
    assertThat(run().hactl("upgrade", "--yes").err()).contains("carol is offline");

    clusterIs(withCarol(Standing.LEFT, Incarnation.UNKNOWN, 2));
    assertThat(run().hactl("upgrade", "--yes").err()).contains("carol is offline");
    assertThat(orders()).isEmpty();
  }
}
