package ha.vm.drill;

import static ha.jobs.TestLeader.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Refusal;
import ha.api.StatusProblem;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.VolumeRequest;
import ha.jobs.TestLeader;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.JobAction;
import ha.model.job.PatchDetail;
import ha.model.job.RehearsalResult;
import ha.model.job.RehearsalResult.RehearsalOutcome;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Rehearsals;
import ha.model.volume.ManagedVolume;
import ha.vm.VmCluster;
import ha.vm.reboot.ServerJobFixture;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RehearsalJobsTest {
  private static final VolumeRequest REHEARSE = new VolumeRequest.Rehearse();
  private static final VolumeRequest PATCH =
      new VolumeRequest.PatchServers(List.of(), PatchDetail.PatchMode.REBOOT);
  private final ServerJobFixture servers = new ServerJobFixture();
  private final VmCluster cluster = servers.cluster;
  private final TestLeader leader = servers.leader;

  RehearsalJobsTest() throws Refusal {}

  @Test
  void aRehearsalChangesNeitherTheConfigurationNorTheVolumes() throws Refusal {
    ClusterRecord before = leader.record;
    pass();
    assertThat(latest().outcome()).isEqualTo(RehearsalOutcome.PASSED);
    assertThat(leader.record)
        .returns(before.revisions(), ClusterRecord::revisions)
        .returns(before.volumes(), ClusterRecord::volumes)
        .returns(before.vms(), ClusterRecord::vms)
        .returns(before.overrides(), ClusterRecord::overrides);
  }

  @Test
  void aNewVmIsAcceptedMeanwhileAndGetsAnotherPortAndDevice() throws Refusal {
    ManagedVolume test = cluster.submit(REHEARSE).job().orElseThrow().plan().volumes().getFirst();
    assertThat(servers.startCreation(new ResourceId("db")).plan().volumes().getFirst())
        .doesNotReturn(test.port(), ManagedVolume::port)
        .doesNotReturn(test.minor(), ManagedVolume::minor);
  }

  @ParameterizedTest
  @CsvSource({
    "REHEARSAL_CREATE, FAILED, alice",
    "REHEARSAL_PROMOTE, START_FAILED, alice",
    "REHEARSAL_MIGRATE, MIGRATION_FAILED, bob",
    "REHEARSAL_CLEAN_UP, FAILED, alice"
  })
  void aFailureIsReportedUntilARehearsalPasses(
      JobAction step, RehearsalOutcome outcome, NodeName server) throws Refusal {
    failAt(step);
    assertThat(latest())
        .returns(outcome, RehearsalResult::outcome)
        .returns(Optional.of(server), RehearsalResult::server);
    skip();
    assertThat(problems()).singleElement().matches(problem -> problem.text().contains("denied"));
    pass();
    assertThat(problems()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"free memory", "maintenance mode", "not in sync", "no VM"})
  void anObstacleIsOnlyANote(String note) throws Refusal {
    switch (note) {
      case "free memory" -> cluster.freeMemory = 100 << 20;
      case "maintenance mode" -> leader.inMaintenance.add(BOB);
      case "not in sync" -> servers.setReplicaOfBob("Inconsistent");
      default -> leader.configure(TestLeader.YAML);
    }
    assertThat(cluster.submit(REHEARSE).job()).isEmpty();
    assertThat(latest().text()).contains("skipped", note);
    assertThat(problems()).isEmpty();
  }

  @Test
  void theScheduleWaitsForTheSetupAndRetries() throws Refusal {
    configure("weekly");
    assertDueAfter(Duration.ofDays(1));
    pass();
    assertDueAfter(Duration.ofDays(7));
    skip();
    assertDueAfter(Duration.ofHours(1));
    for (int minutes : List.of(15, 30, 60, 120, 240, 240)) {
      failAt(JobAction.REHEARSAL_CREATE);
      assertDueAfter(Duration.ofMinutes(minutes));
    }
    configure("off");
    assertThat(isDue()).isFalse();
    assertThat(problems()).isEmpty();
  }

  @Test
  void anExistingClusterGetsTheScheduleADayAfterItsUpgrade() {
    leader.now = leader.now.plus(Duration.ofDays(30));
    leader.commit(List.of(new LedgerEntry.FormatRaised(leader.now, 11)));
    assertDueAfter(Duration.ofDays(1));
    configure("patch-day");
    assertThat(isDue()).isFalse();
  }

  @Test
  void patchDayContinuesAfterASkipAndStopsAtAFailure() throws Refusal {
    servers.start(PATCH);
    servers.passAnHour();
    assertThat(servers.run()).endsWith(JobAction.WAIT_UNTIL_HEALTHY);
    assertThat(isDue()).isTrue();
    skip();
    assertThat(isDue()).isFalse();
    servers.passAnHour();
    assertThat(servers.run())
        .contains(JobAction.REBOOT_NODE)
        .endsWith(JobAction.WAIT_UNTIL_HEALTHY);
    failAt(JobAction.REHEARSAL_PROMOTE);
    assertThat(servers.run()).doesNotContain(JobAction.RETURN_VMS);
    assertThat(servers.job().cause()).contains("the rehearsal has failed", "denied");
  }

  @Test
  void patchDayDoesNotWaitForever() throws Refusal {
    servers.start(PATCH);
    for (int hour = 0; hour < 3; hour++) {
      servers.passAnHour();
      servers.run();
    }
    assertThat(servers.job().cause()).contains("the rehearsal has not ended");
  }

  private void configure(String value) {
    leader.configure(
        leader
            .yaml()
            .replaceFirst(
                "cluster: \\{(rehearsal: \\w+, )?", "cluster: {rehearsal: " + value + ", "));
  }

  private void assertDueAfter(Duration time) {
    leader.now = leader.now.plus(time).minusSeconds(120);
    assertThat(isDue()).isFalse();
    leader.now = leader.now.plusSeconds(120);
    assertThat(isDue()).isTrue();
  }

  private boolean isDue() {
    return new RehearsalSchedule(leader.context().definitions(), leader.record, leader.now)
        .reason()
        .isPresent();
  }

  private void pass() throws Refusal {
    cluster.submit(REHEARSE);
    cluster.finish();
  }

  private void skip() throws Refusal {
    leader.inMaintenance.add(BOB);
    cluster.submit(REHEARSE);
    leader.inMaintenance.clear();
  }

  private void failAt(JobAction step) throws Refusal {
    cluster.submit(REHEARSE);
    cluster.runUntil(step);
    cluster.report(new StepOutcome.StepFailed("denied"));
    cluster.finish();
  }

  private RehearsalResult latest() {
    return Rehearsals.latest(leader.context().definitions(), leader.record).orElseThrow();
  }

  private List<StatusProblem> problems() {
    return RehearsalFailed.find(leader.record, leader.context().definitions());
  }
}
