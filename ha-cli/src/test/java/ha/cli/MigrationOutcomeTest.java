package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.OrderAccepted;
import ha.api.OutageReport;
import ha.api.PlanSummary;
import ha.api.ProgressPage;
import ha.api.ResourceStatus;
import ha.model.ResourceId;
import ha.model.outage.Outage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that planned a live migration report whether the VM was restarted instead. */
class MigrationOutcomeTest extends CommandTest {
  private final List<OutageReport.Item> outages = new CopyOnWriteArrayList<>();

  @BeforeEach
  void webEndsUpOnBobAndHadAnEarlierOutage() {
    ResourceStatus web = Samples.webOnBob(Optional.empty());
    ClusterStatus s = Samples.healthy();
    clusterIs(
        Samples.cluster(s.quorum(), s.leader(), s.nodes(), List.of(web), List.of(), List.of()));
    outages.add(outage("web", Outage.Cause.NODE_FENCED, Duration.ofSeconds(5)));
    daemon()
        .on(
            Endpoints.CHECK_MIGRATIONS,
            baseline ->
                baseline.check(
                    new OutageReport(Samples.NOW, Samples.NOW, true, false, List.of(), outages)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"migrate web --to bob", "migrate web --to bob --yes"})
  void aRestartFailsTheCommand(String command) {
    requestCauses("migrate", "web", Outage.Cause.NODE_LOST);

    Run run = run().width(200).hactl(command.split(" "));

    assertThat(run.out())
        .contains("✖ web was restarted on bob instead of being migrated live: node alice was lost")
        .containsOnlyOnce("restarted");
    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
  }

  @Test
  void aScriptStopsAfterAStandbyThatHasRestartedAVm() {
    requestCauses("migrate", "web", Outage.Cause.NODE_LOST);

    Run run = run().width(200).hactl("standby", "alice", "--yes");

    assertThat(run.out()).contains("✖ web was restarted on bob");
    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
  }

  @Test
  void aTimeoutDoesNotHideTheRestart() {
    requestCauses("migrate", "web", Outage.Cause.NODE_LOST);
    daemon().on(Endpoints.PROGRESS, _ -> new ProgressPage("7.41", false, false, List.of()));

    Run run = run().width(200).hactl("migrate", "web", "--to", "bob", "--timeout", "50ms");

    assertThat(run.out()).contains("web was restarted on bob", "not finished after 50 ms");
  }

  @Test
  void theJsonOutputReportsTheRestart() {
    requestCauses("migrate", "web", Outage.Cause.RESOURCE_FAILED);

    assertThat(run().hactl("migrate", "web", "--to", "bob", "-o", "json").out())
        .containsPattern("\"ok\" ?: ?false")
        .contains("web was restarted on bob");
  }

  @ParameterizedTest
  @CsvSource({"move, web, PLANNED_STOP", "migrate, db, NODE_LOST", "migrate, web, WRITES_FROZEN"})
  void otherOutagesDoNotFailTheCommand(String action, String service, Outage.Cause cause) {
    requestCauses(action, service, cause);

    Run run = run().hactl("migrate", "web", "--to", "bob", "--yes");

    assertThat(run.out()).contains("✔ web runs on bob");
    assertThat(run.code()).isEqualTo(ExitCode.OK);
  }

  /**
   * The new outage seems to be older than the earlier one, as if the leader's clock were behind.
   */
  private void requestCauses(String action, String service, Outage.Cause cause) {
    PlanSummary.Step step =
        new PlanSummary.Step(
            action, "web", Optional.of(Samples.ALICE), Optional.of(Samples.BOB), "");
    orderWouldCause(new PlanSummary(List.of(step), List.of(), List.of()));
    daemon()
        .on(
            Endpoints.ORDER,
            _ -> {
              outages.add(outage(service, cause, Duration.ofMinutes(1)));
              if (cause == Outage.Cause.NODE_LOST) {
                outages.add(outage(service, Outage.Cause.RECOVERY, Duration.ofSeconds(50)));
              }
              return new OrderAccepted("7.40", "accepted");
            });
  }

  private static OutageReport.Item outage(String service, Outage.Cause cause, Duration age) {
    Instant began = Samples.ago(age);
    return OutageReport.Item.of(
        new Outage(
            new ResourceId(service),
            cause,
            Samples.ALICE,
            "",
            began,
            Optional.empty(),
            Optional.empty(),
            Optional.of(began.plusSeconds(1)),
            Optional.of(Samples.BOB)),
        Samples.NOW);
  }
}
