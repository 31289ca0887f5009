package ha.vm.move;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static ha.vm.VmCluster.WEB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.api.ResourceStatus.State;
import ha.api.UsageMessages.MeasuredLoad;
import ha.api.UsageMessages.UsagePoint;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.VolumeRequest;
import ha.jobs.JobSchedule;
import ha.jobs.TestLeader;
import ha.model.Incarnation;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobState;
import ha.model.job.PatchDetail;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.vm.reboot.ServerJobFixture;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The VM {@code web} runs on alice, and a balancing would move it to bob. */
final class MigrationJobsTest {
  private static final VolumeRequest BALANCE = new VolumeRequest.BalanceVms(Optional.empty());
  private static final VolumeRequest RETURN = new VolumeRequest.ReturnVms(BOB);
  private static final VolumeRequest PATCH =
      new VolumeRequest.PatchServers(List.of(), PatchDetail.PatchMode.REBOOT);

  private final ServerJobFixture servers;
  private final TestLeader leader;

  MigrationJobsTest() throws Refusal {
    servers = new ServerJobFixture();
    leader = servers.leader;
    leader.balancing.put(WEB, BOB);
    leader.author = Job.DAEMON + ALICE;
  }

  @Test
  void theReturnWaitsForTheReplica() throws Refusal {
    startReturn();
    servers.setReplicaOfBob("Inconsistent");
    servers.passAnHour();
    assertThat(servers.run()).isEmpty();
    servers.setReplicaOfBob("UpToDate");
    assertThat(servers.run()).endsWith(JobAction.REQUEST_MIGRATION);
    assertThat(isMoving()).isTrue();
    arrive();
    assertThat(servers.job().state()).isEqualTo(JobState.DONE);
    assertThat(isMoving() || hasHome()).isFalse();
  }

  @Test
  void aFailedMigrationEndsTheReturn() throws Refusal {
    startReturn();
    servers.run();
    servers.passAnHour();
    servers.run();
    assertThat(servers.job().cause()).contains("web is still on alice");
    assertThat(isMoving() || hasHome()).isFalse();
  }

  @Test
  void aReturnThatGaveWayIsRequestedAgain() throws Refusal {
    startReturn();
    leader.author = "root@alice";
    servers.cluster.submit(PATCH);
    servers.run();
    assertThat(servers.job().gaveWay()).isTrue();
    assertThat(due(ReturnJobs.SCHEDULE)).containsExactly(RETURN);
    assertThatThrownBy(() -> servers.start(RETURN)).hasMessageContaining("taking servers down");
  }

  @Test
  void aCanceledReturnLeavesTheVms() throws Refusal {
    startReturn();
    leader.cancel(false);
    servers.run();
    assertThat(due(ReturnJobs.SCHEDULE)).isEmpty();
  }

  @Test
  void theAutomaticBalancingNeverMovesAVmBack() throws Refusal {
    servers.start(BALANCE);
    servers.run();
    arrive();
    assertThat(servers.job().state()).isEqualTo(JobState.DONE);
    leader.balancing.put(WEB, ALICE);
    assertThat(preview().job()).isEmpty();
    leader.author = "root@alice";
    assertThat(preview().job()).isPresent();
  }

  @Test
  void onlyAPersonUsesAServerThatHasJustFailed() throws Refusal {
    leader.commit(List.of(new LedgerEntry.NodeLost(leader.now, BOB, new Incarnation(1), "test")));
    servers.setReplicaOfBob("UpToDate");
    leader.now = leader.now.plus(Duration.ofMinutes(59));
    assertThat(preview().job()).isEmpty();
    leader.author = "root@alice";
    assertThat(preview().job()).isPresent();
    leader.author = Job.DAEMON + ALICE;
    leader.now = leader.now.plus(Duration.ofMinutes(1));
    assertThat(preview().job()).isPresent();
  }

  @ParameterizedTest
  @ValueSource(strings = {"standby", "maintenance", "evacuation"})
  void theAutomaticBalancingGivesWay(String work) throws Refusal {
    servers.start(BALANCE);
    switch (work) {
      case "standby" ->
          leader.commit(
              List.of(
                  new LedgerEntry.OverrideSet(
                      leader.now, new OperatorOverride.Standby(ALICE, Optional.empty()), "", "")));
      case "maintenance" ->
          leader.commit(
              List.of(
                  new LedgerEntry.OverrideSet(
                      leader.now,
                      new OperatorOverride.NodeMaintenance(ALICE, Optional.empty()),
                      "",
                      "")));
      default -> leader.evacuating = true;
    }
    assertThat(servers.run()).hasSize(2);
    assertThat(isMoving()).isFalse();
    leader.now = leader.now.plus(Duration.ofDays(2));
    assertThat(preview().job()).isEmpty();
  }

  @Test
  void patchDayDisplacesTheAutomaticBalancingAndRefusesAManualOne() throws Refusal {
    servers.start(BALANCE);
    leader.author = "root@alice";
    servers.cluster.submit(PATCH);
    servers.run();
    assertThat(servers.job().gaveWay()).isTrue();
    assertThat(isMoving()).isFalse();
    assertThatThrownBy(this::preview).hasMessageContaining("(patch ");
  }

  @Test
  void aFailurePausesTheAutomaticBalancingForADay() throws Refusal {
    servers.start(BALANCE);
    servers.run();
    servers.passAnHour();
    servers.run();
    assertThat(servers.job().state()).isEqualTo(JobState.FAILED);
    assertThat(due(BalanceJobs.SCHEDULE)).isEmpty();
    leader.now = leader.now.plus(Duration.ofDays(1));
    assertThat(due(BalanceJobs.SCHEDULE)).containsExactly(BALANCE);
  }

  @Test
  void thePreviewSaysWhyAVmStays() throws Refusal {
    leader.author = "root@alice";
    servers.setReplicaOfBob("Inconsistent");
    assertThat(preview().job()).isEmpty();
    assertThat(preview().warnings()).singleElement().asString().contains("web", "not in sync");
  }

  @Test
  void theCpuLoadIsTheAverageOfAtLeastTenMinutes() {
    assertThat(CpuReadings.average(List.of(point(9, 1)))).isEmpty();
    assertThat(CpuReadings.average(List.of(point(5, 1), point(15, 0)))).contains(0.25);
  }

  private UsagePoint point(int samples, double cpu) {
    return new UsagePoint(leader.now, samples, MeasuredLoad.of(_ -> Optional.of(cpu)));
  }

  private void startReturn() throws Refusal {
    leader.commit(List.of(VmMarks.HOME.set(WEB, BOB, leader.now)));
    assertThat(due(ReturnJobs.SCHEDULE)).containsExactly(RETURN);
    servers.start(RETURN);
    assertThat(due(ReturnJobs.SCHEDULE)).isEmpty();
  }

  private void arrive() {
    leader.states.remove(List.<Object>of(WEB, ALICE));
    leader.states.put(List.of(WEB, BOB), State.STARTED);
    servers.run();
  }

  private List<VolumeRequest> due(JobSchedule schedule) {
    var state =
        new JobSchedule.ScheduleInput(
            leader.context().definitions(),
            leader.record,
            (_, _, _) -> Optional.empty(),
            leader.now);
    return schedule.due().apply(state).stream().map(JobSchedule.DueRequest::request).toList();
  }

  private JobAnswer preview() throws Refusal {
    return servers.cluster.submit(BALANCE, true);
  }

  private boolean isMoving() {
    return leader.record.override(OperatorOverride.Move.key(WEB)).isPresent();
  }

  private boolean hasHome() {
    return VmMarks.HOME.isSet(WEB, BOB, leader.record);
  }
}
