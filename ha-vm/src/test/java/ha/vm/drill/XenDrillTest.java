package ha.vm.drill;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.AgentSettings;
import ha.agents.ClusterView;
import ha.agents.Operation;
import ha.agents.command.Commands;
import ha.agents.command.MonoClock;
import ha.api.Refusal;
import ha.api.job.HostInventory;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.VmHost;
import ha.api.job.VolumeRequest;
import ha.host.domain.VmRenderer;
import ha.host.schedule.CoreSnapshot;
import ha.jobs.TestLeader;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.job.DrillDetail;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobStep;
import ha.model.job.RehearsalDetail;
import ha.model.job.RehearsalResult.RehearsalOutcome;
import ha.model.ledger.Rehearsals;
import ha.model.vm.DiskImage;
import ha.model.vm.HypervisorType;
import ha.storage.host.StorageTools;
import ha.storage.simulated.SimulatedHost;
import ha.vm.VmCluster;
import ha.vm.host.VmHostInspector;
import ha.vm.reboot.ServerJobFixture;
import ha.vm.simulated.SimulatedXen;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The drill and the rehearsal beside a PVH guest, on Debian hosts with Xen. */
final class XenDrillTest {
  private static final String QEMU = "/usr/libexec/xen-qemu-system-i386";
  private static final VolumeRequest DRILL = ServerJobFixture.drill(true, true);
  private static final VolumeRequest REHEARSE = new VolumeRequest.Rehearse();

  private final VmCluster cluster =
      new VmCluster(
          TestLeader.YAML
              + "vms:\n"
              + "  web: {hypervisor: xen, disks: {root: {size: 1G}}, networks: {lan: {bridge:"
              + " br0}}}\n");
  private final TestLeader leader = cluster.leader;
  private final SimulatedHost alice = dom0();
  private final SimulatedHost bob = dom0();

  XenDrillTest() throws Exception {
    cluster.create(VmCluster.WEB);
  }

  @Test
  void theDrillCreatesAnHvmGuestWithoutLibvirtSettings() throws Exception {
    JobPlan plan = submit(DRILL).job().orElseThrow().plan();
    DrillDetail drill = plan.detail(DrillDetail.class).orElseThrow();
    var image = new DiskImage(ALICE, "/run/had/drill.raw", DiskImage.ImageFormat.RAW);

    assertThat(plan.steps()).extracting(JobStep::action).contains(JobAction.DRILL_FENCE);
    assertThat(DrillVm.creation(drill, image))
        .returns(Optional.of(HypervisorType.XEN), VolumeRequest.CreateVm::hypervisor)
        .extracting(VolumeRequest.CreateVm::settings)
        .isEqualTo(Map.of("xen-type", "hvm", "freeze", "false"));
  }

  @Test
  void theRehearsalMigratesAnHvmGuest() throws Exception {
    JobPlan plan = submit(REHEARSE).job().orElseThrow().plan();

    assertThat(plan.steps()).extracting(JobStep::action).contains(JobAction.REHEARSAL_MIGRATE);
    assertThat(VmRenderer.render(plan.detail(RehearsalDetail.class).orElseThrow().vm()))
        .contains("type = \"hvm\"", "vdev=xvda", "bridge=br0");
  }

  @Test
  void theRehearsalStartsItsGuestWithXl(@TempDir Path run) throws Exception {
    JobPlan plan = submit(REHEARSE).job().orElseThrow().plan();
    RehearsalDetail detail = plan.detail(RehearsalDetail.class).orElseThrow();
    alice.answer("create", 3, "device model did not start");
    Commands commands = (command, _) -> alice.run(command, Duration.ofMinutes(1));
    var settings =
        new AgentSettings(run, run, run, run, commands, MonoClock.SYSTEM, ClusterView.NONE);
    var state =
        new CoreSnapshot(
            leader.record,
            Optional.empty(),
            Term.NONE,
            leader.context().format(),
            true,
            true,
            true,
            true,
            false,
            List.of());
    var agent = new RehearsalAgent(ALICE, settings, () -> state, () -> {});

    assertThatThrownBy(() -> agent.perform(Operation.START, detail, BOB))
        .hasMessageContaining("device model did not start");
    assertThat(run.resolve("xen-definitions/ha-rehearsal.cfg"))
        .content()
        .contains("type = \"hvm\"");
  }

  @Test
  void withoutQemuTheRehearsalIsSkippedAndTheDrillIsRefused() throws Exception {
    bob.delete(QEMU);

    assertThat(submit(REHEARSE).job()).isEmpty();
    var result = Rehearsals.latest(leader.context().definitions(), leader.record).orElseThrow();
    assertThat(result.outcome()).isEqualTo(RehearsalOutcome.SKIPPED);
    assertThat(result.text()).contains("bob lacks qemu-system-xen");
    assertThatThrownBy(() -> submit(DRILL))
        .isInstanceOfSatisfying(
            Refusal.class,
            e -> assertThat(e.error().message()).contains("bob lacks qemu-system-xen"));
  }

  private static SimulatedHost dom0() throws Exception {
    SimulatedHost host = new SimulatedHost();
    var _ = SimulatedXen.installOn(host);
    host.answer("info", 0, "total_memory : 16384\nfree_memory : 12288\n");
    host.write("/proc/xen/capabilities", "control_d");
    host.write("/sys/class/net/br0/bridge/stp_state", "0");
    host.write("/usr/lib/xen-4.17/bin/xl", "");
    host.write(QEMU, "");
    return host;
  }

  private JobAnswer submit(VolumeRequest request) throws Exception {
    VmHost.VmQuery query =
        request.vmQuery().orElse(VmHost.VmQuery.forBiosGuest(Optional.of(HypervisorType.XEN)));
    return leader.submit(
        request,
        false,
        List.of(
            inspect(ALICE, "192.168.9.1", alice, query), inspect(BOB, "192.168.9.2", bob, query)));
  }

  private static HostInventory inspect(
      NodeName node, String address, SimulatedHost host, VmHost.VmQuery query) throws Exception {
    return VmCluster.host(
        node, address, new VmHostInspector(new StorageTools(host), node, query).inspect());
  }
}
