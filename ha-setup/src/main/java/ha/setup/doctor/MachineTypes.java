package ha.setup.doctor;

import ha.api.DoctorFinding;
import ha.api.NodeCheckup;
import ha.model.Phrases;
import ha.model.Versions;
import ha.model.message.Fix;
import ha.model.vm.VmRecord;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** QEMU deprecates a machine type after three years, and deletes it after six. */
final class MachineTypes {
  /** QEMU's major version rises once a year. */
  private static final int YEARS = 3;

  private MachineTypes() {}

  static Optional<DoctorFinding> aging(List<VmRecord> vms, Collection<NodeCheckup> hosts) {
    int qemu =
        hosts.stream()
            .mapToInt(host -> Versions.major(host.software().getOrDefault("QEMU", "")))
            .max()
            .orElse(0);
    List<VmRecord> old = vms.stream().filter(vm -> isAging(vm.machineType(), qemu)).toList();
    return old.stream()
        .findFirst()
        .map(first ->
            DoctorFinding.warning(
                DoctorCode.MACHINE_TYPE_OLD,
                "a future QEMU will no longer start these VMs: "
                    + Phrases.few(
                        old.stream().map(vm -> vm.name() + " (" + vm.machineType() + ")").toList(),
                        5,
                        ", "),
                Fix.hactl("vm", "set", first.name(), "machine-type=latest")
                    .after("when all servers are upgraded, run for each VM")));
  }

  /** A distribution's own types have another numbering. */
  static boolean isAging(String type, int qemuMajor) {
    return type.matches("pc-q35-[\\d.]+") && qemuMajor - Versions.major(type) >= YEARS;
  }
}
