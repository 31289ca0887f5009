package ha.vm.host;

import static org.assertj.core.api.Assertions.assertThat;

import ha.host.domain.CpuModels;
import ha.model.vm.HypervisorType;
import ha.storage.host.StorageTools;
import ha.storage.simulated.SimulatedHost;
import ha.storage.simulated.SimulatedHost.PathUse;
import ha.vm.simulated.SimulatedLibvirt;
import ha.vm.simulated.SimulatedLibvirt.CpuModel;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A host on which QEMU lists models as usable that libvirt rejects. */
final class CpuModelCheckTest {
  private static final String ICE_LAKE = "Icelake-Server-noTSX";

  private final SimulatedHost host = new SimulatedHost();
  private String missingFeature = "mpx";

  private List<String> models() throws Exception {
    SimulatedLibvirt.installOn(host)
        .cpuModels
        .addAll(
            List.of(
                new CpuModel("Westmere", "Intel", true, List.of()),
                new CpuModel(ICE_LAKE, "Intel", true, List.of(missingFeature)),
                new CpuModel("EPYC", "AMD", false, List.of())));
    return new LibvirtTools(new StorageTools(host))
        .facts(HypervisorType.KVM, CpuModels.PREFERRED)
        .cpuModels();
  }

  @Test
  void iceLakeIsAcceptedWithTheElementThatTheVmGets() throws Exception {
    assertThat(models()).containsExactly("Westmere", ICE_LAKE);
    assertThat(host.commands())
        .filteredOn(call -> call.has("hypervisor-cpu-compare") && call.line().contains(ICE_LAKE))
        .singleElement()
        .matches(call -> call.has(CpuModels.element(ICE_LAKE)));
  }

  @Test
  void modelThatLibvirtRejectsIsNotOffered() throws Exception {
    missingFeature = "intel-pt";

    assertThat(models()).containsExactly("Westmere");
  }

  @AfterEach
  void onlyUsableModelsWereCompared() {
    assertThat(host.commands())
        .filteredOn(call -> call.has("hypervisor-cpu-compare"))
        .allMatch(call ->
            call.has(CpuModels.element("Westmere")) || call.has(CpuModels.element(ICE_LAKE)));
  }

  @AfterEach
  void noFileWasChanged() {
    assertThat(host.paths(PathUse.WRITE, PathUse.DELETE)).isEmpty();
  }
}
