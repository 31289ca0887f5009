package ha.vm.drill;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static ha.vm.VmCluster.WEB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.api.ResourceStatus.State;
import ha.api.VolumeError;
import ha.jobs.TestLeader;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.DrillDetail.DrillTest;
import ha.model.job.JobAction;
import ha.model.job.JobState;
import ha.vm.reboot.ServerJobFixture;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The leader's guards against a power-off that the owner has not accepted. */
final class DrillJobsTest {
  private static final List<JobAction> DANGEROUS =
      List.of(
          JobAction.DRILL_ARM_CRASH,
          JobAction.DRILL_CRASH,
          JobAction.DRILL_CABLE,
          JobAction.DRILL_FENCE,
          JobAction.DRILL_POWER);

  private final ServerJobFixture servers;
  private final TestLeader leader;

  DrillJobsTest() throws Refusal {
    servers = new ServerJobFixture();
    leader = servers.leader;
  }

  @ParameterizedTest
  @ValueSource(strings = {"web", "other"})
  void aRunningVmOrServiceLeavesOnlyTheHarmlessTests(String resource) throws Refusal {
    servers.cluster.stop(WEB);
    leader.states.put(List.of(new ResourceId(resource), BOB), State.STARTED);
    servers.start(ServerJobFixture.drill(true, false));

    assertThat(servers.detail().skipped()).anyMatch(reason -> reason.contains(resource));
    assertThat(servers.run()).doesNotContainAnyElementsOf(DANGEROUS);
    assertThat(servers.job().state()).isEqualTo(JobState.DONE);
  }

  @Test
  void aVmOutsideTheClusterLeavesOnlyTheHarmlessTests() throws Refusal {
    servers.cluster.stop(WEB);
    servers.cluster.running = Optional.of(List.of("payroll"));
    assertThat(servers.start(ServerJobFixture.drill(true, false)).warnings())
        .anyMatch(warning -> warning.contains("payroll"));
    assertThat(servers.run()).doesNotContainAnyElementsOf(DANGEROUS);
  }

  @Test
  void noPowerOffOutranksTheAcceptedRisk() throws Refusal {
    servers.start(ServerJobFixture.drill(false, true));

    assertThat(servers.run())
        .contains(JobAction.DRILL_VERIFY)
        .doesNotContainAnyElementsOf(DANGEROUS);
  }

  @Test
  void theAcceptedRiskAllowsAllTestsWithAWarning() throws Refusal {
    assertThat(servers.start(ServerJobFixture.drill(true, true)).warnings())
        .anyMatch(warning -> warning.contains("web will crash"));
    assertThat(servers.run()).containsAll(DANGEROUS);
  }

  @Test
  void neitherTheTestVmNorAnUnusedVolumePreventsAPowerOff() throws Refusal {
    startWithOnlyTheTestVm();

    assertThat(servers.run(JobAction.DRILL_POWER)).contains(JobAction.DRILL_FENCE);
  }

  @ParameterizedTest
  @EnumSource(names = {"DRILL_CRASH", "DRILL_CABLE", "DRILL_FENCE", "DRILL_POWER"})
  void aVmThatStartsMeanwhileEndsTheDrill(JobAction test) throws Refusal {
    startWithOnlyTheTestVm();
    runUntilCheckBefore(test);
    leader.states.put(List.of(WEB, ALICE), State.STARTED);

    assertCleansUp("web has started meanwhile");
  }

  @ParameterizedTest
  @CsvSource({
    "spare, no server could take over",
    "replica, not in sync",
    "server, alice is offline",
    "placement, is still on alice"
  })
  void noServerIsFencedUnlessTheTestVmWouldFailOver(String fault, String cause) throws Refusal {
    startWithOnlyTheTestVm();
    runUntilCheckBefore(JobAction.DRILL_FENCE);
    switch (fault) {
      case "spare" -> servers.hasSpare = false;
      case "replica" -> servers.setReplicaOfBob("Inconsistent");
      case "server" -> leader.members.remove(ALICE);
      default -> placeTestVm(ALICE);
    }

    assertThat(servers.run()).isEmpty();
    servers.passAnHour();
    assertCleansUp(cause);
  }

  @Test
  void aPendingCheckOnlyDelaysAPowerOff() throws Refusal {
    startWithOnlyTheTestVm();
    runUntilCheckBefore(JobAction.DRILL_FENCE);
    servers.checking = true;
    assertThat(servers.run()).isEmpty();
    servers.passAnHour();
    assertThat(servers.run(JobAction.DRILL_FENCE)).containsExactly(JobAction.DRILL_READY);
  }

  @Test
  void noServerIsFencedWhileTheClusterIsStartingResources() throws Refusal {
    startWithOnlyTheTestVm();
    runUntilCheckBefore(JobAction.DRILL_FENCE);
    servers.settled = false;

    assertThat(servers.run()).isEmpty();
  }

  @Test
  void aDegradedClusterRefusesTheDrill() {
    servers.setReplicaOfBob("Inconsistent");

    assertThatThrownBy(() -> servers.start(ServerJobFixture.drill(true, true)))
        .isInstanceOfSatisfying(
            Refusal.class,
            e -> assertThat(e.error().is(VolumeError.CLUSTER_NOT_REDUNDANT)).isTrue());
  }

  @Test
  void theOnlyLinkIsNeverPulled() throws Refusal {
    leader.configure(leader.yaml().replaceAll("192.168.8.., ", ""));
    servers.start(ServerJobFixture.drill(true, true));

    assertThat(servers.run()).contains(JobAction.DRILL_POWER).doesNotContain(JobAction.DRILL_CABLE);
  }

  /** Stops before the first dangerous test, which concerns bob. */
  private void startWithOnlyTheTestVm() throws Refusal {
    servers.cluster.stop(WEB);
    servers.start(ServerJobFixture.drill(true, false));
    servers.run(JobAction.DRILL_CREATE);
    servers.startCreation(servers.detail().vm());
    assertThat(servers.cluster.finish().state()).isEqualTo(JobState.DONE);
    runUntilCheckBefore(JobAction.DRILL_CRASH);
  }

  private void runUntilCheckBefore(JobAction test) {
    while (servers.action() != JobAction.DRILL_READY || nextTest().action() != test) {
      placeTestVm(nextTest().node());
      assertThat(servers.tryStep()).isTrue();
    }
  }

  private DrillTest nextTest() {
    return servers.detail().next(servers.job().result()).orElseThrow();
  }

  private void placeTestVm(NodeName node) {
    leader.states.keySet().removeIf(key -> key.contains(servers.detail().vm()));
    leader.states.put(List.of(servers.detail().vm(), node), State.STARTED);
  }

  private void assertCleansUp(String cause) {
    assertThat(servers.run()).containsExactly(JobAction.DRILL_READY, JobAction.DRILL_CLEAN_UP);
    assertThat(servers.job().state()).isEqualTo(JobState.ROLLED_BACK);
    assertThat(servers.job().cause()).contains(cause);
  }
}
