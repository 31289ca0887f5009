package ha.vm.reboot;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Refusal;
import ha.api.StatusProblem;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.VolumeRequest;
import ha.jobs.MovePlanner.ClusterFault;
import ha.jobs.NodeServices;
import ha.jobs.TestLeader;
import ha.jobs.runtime.NodeSteps;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.job.FaultId;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.job.PatchDetail;
import ha.model.ledger.LedgerEntry;
import ha.model.message.Code;
import ha.storage.simulated.SimulatedHost;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PatchJobsTest {
  private static final ClusterFault NO_NETWORK =
      new ClusterFault(
          new FaultId(
              new Code("uplink-lost"), Optional.empty(), Optional.of(BOB), Optional.of("br0")),
          "br0 on bob has lost its uplink");

  private final ServerJobFixture servers;
  private final TestLeader leader;

  PatchJobsTest() throws Refusal {
    servers = new ServerJobFixture();
    leader = servers.leader;
    servers.turnRehearsalsOff();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNewFaultStopsTheJobBeforeAnyVmMoves(boolean both) throws Refusal {
    patch(both ? List.of(BOB, ALICE) : List.of(BOB));
    breakTheFirstServer();
    assertThat(servers.job().state()).isEqualTo(JobState.FAILED);
    assertThat(servers.job().failures().getFirst().action())
        .isEqualTo(both ? JobAction.DRAIN_NODE : JobAction.RETURN_VMS);
    assertThat(servers.job().cause()).contains("reboot of bob", NO_NETWORK.text());
  }

  @Test
  void aServerWhoseNewKernelLacksDrbdIsNotRebooted() throws Refusal {
    SimulatedHost host = new SimulatedHost();
    host.install(_ -> "dead", "systemctl", "modprobe");
    host.answer("--set-version=6.13.1", 1, "Module drbd not found");
    host.answer("reboot.target", 1, "the test does not reboot");
    host.write("/proc/sys/kernel/random/boot_id", "first");
    List.of("/sys/module/drbd/version", "/boot/vmlinuz-6.13.1", "/lib/modules/6.13.1/modules.dep")
        .forEach(file -> host.write(file, ""));
    patch(List.of(BOB));
    servers.run(JobAction.NOTE_BOOT);
    servers.report(new StepOutcome.StepDone(JobResult.of(new PatchDetail.BootNoted(BOB, "first"))));
    servers.run(JobAction.REBOOT_NODE);

    servers.report(
        new NodeSteps(leader.types, BOB, NodeServices.of(host)).run(servers.job(), _ -> {}));

    assertThat(servers.job().state()).isEqualTo(JobState.FAILED);
    assertThat(servers.job().cause()).contains("not rebooted", "6.13.1 could not load DRBD");
    assertThat(host.commands()).noneMatch(call -> call.has("reboot.target"));
  }

  @Test
  void aTransientFaultOnlyDelaysTheJob() throws Refusal {
    patch(List.of(BOB));
    servers.run(JobAction.RETURN_VMS);
    servers.faults.add(NO_NETWORK);
    leader.now = leader.now.plus(Duration.ofMinutes(4));
    assertThat(servers.run()).isEmpty();
    servers.faults.clear();
    assertFinishes();
  }

  @Test
  void anOlderFaultIsOnlyNamedInThePreview() throws Refusal {
    servers.faults.add(NO_NETWORK);
    assertThat(patch(List.of(BOB, ALICE))).anyMatch(text -> text.contains(NO_NETWORK.text()));
    assertFinishes();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aServerGetsTimeToReportItsFaults(boolean checking) throws Refusal {
    servers.checking = checking;
    patch(List.of(BOB));
    servers.run(JobAction.RETURN_VMS);
    leader.commit(
        List.of(
            new LedgerEntry.TermBegan(
                leader.now, new Term(2), ALICE, new TreeMap<>(Map.of(BOB, new Incarnation(2))))));
    servers.setReplicaOfBob("UpToDate");
    assertThat(servers.run()).isEmpty();
    leader.now = leader.now.plus(Duration.ofMinutes(1));
    if (checking) {
      assertThat(servers.run()).isEmpty();
      leader.now = leader.now.plus(Duration.ofMinutes(3));
    }
    assertFinishes();
  }

  @Test
  void aFailureIsReportedUntilTheRemainingServerIsPatched() throws Refusal {
    patch(List.of(BOB, ALICE));
    breakTheFirstServer();
    assertThat(warnings())
        .singleElement()
        .asString()
        .contains("did not finish alice:", NO_NETWORK.text());
    servers.faults.clear();
    patch(List.of(BOB));
    assertFinishes();
    assertThat(warnings()).hasSize(1);
    patch(List.of(ALICE));
    assertFinishes();
    assertThat(warnings()).isEmpty();
  }

  @Test
  void aFailureAfterTheLastRebootIsReportedToo() throws Refusal {
    patch(List.of(BOB));
    breakTheFirstServer();
    assertThat(warnings()).singleElement().asString().contains("did not finish bob:");
  }

  @Test
  void aCanceledJobIsNoFailure() throws Refusal {
    patch(List.of(BOB));
    servers.run(JobAction.WAIT_FOR_NODE);
    leader.cancel(false);
    servers.run();
    assertThat(servers.job().state()).isEqualTo(JobState.CANCELED);
    assertThat(warnings()).isEmpty();
  }

  @Test
  void thePreviewNamesTheVmsThatTheClusterDoesNotManage() throws Refusal {
    servers.cluster.running = Optional.of(List.of("web", "payroll"));
    assertThat(patch(List.of(BOB)))
        .filteredOn(text -> text.contains("payroll"))
        .singleElement()
        .asString()
        .endsWith("bob goes down: payroll.");
  }

  @Test
  void aServerThatCannotListItsVmsCanStillBePatched() throws Refusal {
    servers.cluster.running = Optional.empty();
    assertThat(patch(List.of(BOB))).anyMatch(text -> text.contains("bob could not list"));
  }

  @ParameterizedTest
  @EnumSource(names = "TEST_FENCING", mode = EnumSource.Mode.EXCLUDE)
  void onlyAnUpdateWarnsAboutTheClustersOwnPackage(PatchDetail.PatchMode mode) throws Refusal {
    assertThat(servers.start(new VolumeRequest.PatchServers(List.of(BOB), mode)).warnings())
        .filteredOn(text -> text.contains("newer version of ha"))
        .hasSize(mode == PatchDetail.PatchMode.UPDATE ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({"root@alice, 'patch bob, alice'", "ann@bob, 'patch alice, bob'"})
  void theUsersOwnServerIsLast(String author, String title) throws Refusal {
    leader.author = author;
    patch(List.of());
    assertThat(servers.job().plan().title()).isEqualTo(title);
  }

  private List<String> patch(List<NodeName> nodes) throws Refusal {
    return servers
        .start(new VolumeRequest.PatchServers(nodes, PatchDetail.PatchMode.UPDATE))
        .warnings();
  }

  private void breakTheFirstServer() {
    servers.run(JobAction.WAIT_FOR_NODE);
    servers.faults.add(NO_NETWORK);
    servers.run();
    servers.passAnHour();
    servers.run();
  }

  private void assertFinishes() {
    servers.run();
    assertThat(servers.job().state()).isEqualTo(JobState.DONE);
  }

  private List<String> warnings() {
    return PatchFailed.find(leader.record, leader.context().definitions()).stream()
        .map(StatusProblem::text)
        .toList();
  }
}
