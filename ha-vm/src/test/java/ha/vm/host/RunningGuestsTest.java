package ha.vm.host;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.job.VolumeRequest;
import ha.jobs.TestLeader;
import ha.model.job.PatchDetail;
import ha.storage.host.StorageTools;
import ha.storage.simulated.SimulatedHost;
import ha.vm.simulated.SimulatedDomain;
import ha.vm.simulated.SimulatedLibvirt;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RunningGuestsTest {
  @Test
  void patchDayFindsTheGuestsOfAHostWithoutKvm() throws IOException, InterruptedException {
    SimulatedHost host = new SimulatedHost();
    host.answer("/dev/kvm", 1, "");
    var request = new VolumeRequest.PatchServers(List.of(), PatchDetail.PatchMode.REBOOT);
    var inspector =
        new VmHostInspector(
            new StorageTools(host), TestLeader.BOB, request.vmQuery().orElseThrow());
    assertThat(inspector.inspect().running()).contains(List.of());
    SimulatedLibvirt.installOn(host, new SimulatedDomain(1, "payroll"));
    assertThat(inspector.inspect().running()).contains(List.of("payroll"));
    host.timeOut("list");
    assertThat(inspector.inspect().running()).isEmpty();
  }
}
