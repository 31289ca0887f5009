package ha.vm.host;

import ha.agents.guest.StartCheck;
import ha.agents.libvirt.LibvirtQueries;
import ha.agents.vm.HostQueries;
import ha.api.job.VmHost.HypervisorFacts;
import ha.host.domain.CpuModels;
import ha.host.domain.StartTestVm;
import ha.host.libvirt.DomainCapabilities;
import ha.host.libvirt.GuestPlatform;
import ha.host.libvirt.LibvirtDriver;
import ha.model.vm.FirmwarePackage;
import ha.model.vm.HypervisorType;
import ha.model.vm.UefiFirmware;
import ha.model.vm.VmRecord;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Inspects libvirt for a new VM. */
public record LibvirtTools(StorageTools tools) {

  private static final LibvirtDriver VIRSH = LibvirtDriver.SYSTEM;

  /** Only the {@code candidates} among the CPU models are verified, because each costs a call. */
  HypervisorFacts facts(HypervisorType type, List<String> candidates)
      throws IOException, InterruptedException {
    DomainCapabilities capabilities =
        tools.query(VIRSH.domainCapabilities(GuestPlatform.ofNewVm(type)));
    String memory = tools.host().read("/proc/meminfo").orElse("");
    List<String> models = new ArrayList<>();
    for (String model : capabilities.usableCpuModels()) {
      if (!candidates.contains(model) || acceptsCpu(type, model)) {
        models.add(model);
      }
    }
    List<FirmwarePackage> packages = firmwarePackages();
    Optional<UefiFirmware> otherFirmware =
        packages.contains(FirmwarePackage.OVMF)
            ? Optional.empty()
            : new FirmwareDescriptors(tools).find(capabilities.firmware()).map(UefiFiles::code);
    return new HypervisorFacts(
        tools.query(VIRSH.allNames()),
        capabilities
            .machine()
            .orElseThrow(() -> new IOException("virsh domcapabilities reports no machine type")),
        models,
        HostQueries.number(memory, "MemTotal") << 10,
        LibvirtQueries.freeBytes(tools.host()),
        tools.query(VIRSH.assignedMemoryBytes()),
        CpuModels.mitigations(capabilities.extraCpuFeatures()),
        new StartCheck(tools.host()).state(type).uuid(),
        packages,
        otherFirmware);
  }

  /** The templates for the variables of a VM's firmware. */
  UefiFiles filesOf(VmRecord vm) throws IOException, InterruptedException {
    UefiFirmware code = vm.platform().firmware();
    return code.equals(UefiFirmware.DEBIAN)
        ? UefiFiles.DEBIAN
        : new FirmwareDescriptors(tools)
            .find(List.of(code.path()))
            .orElseThrow(
                () -> new IOException("the firmware " + code.path() + " is not installed"));
  }

  List<String> running() throws IOException, InterruptedException {
    return tools.query(VIRSH.activeNames()).stream()
        .filter(name -> !name.equals(StartTestVm.NAME))
        .toList();
  }

  private List<FirmwarePackage> firmwarePackages() throws IOException, InterruptedException {
    List<FirmwarePackage> installed = new ArrayList<>();
    for (FirmwarePackage candidate : FirmwarePackage.values()) {
      if (!tools.host().list(candidate.file()).isEmpty()) {
        installed.add(candidate);
      }
    }
    return installed;
  }

  /**
   * QEMU decides which models are listed as usable. A start or migration is checked against
   * libvirt's own definition of the model, which can require more features.
   */
  private boolean acceptsCpu(HypervisorType type, String model) throws InterruptedException {
    return tools.succeeds(VIRSH.compareCpuModel(GuestPlatform.ofNewVm(type), model));
  }
}
