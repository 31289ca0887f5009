package ha.vm.plan;

import ha.model.job.JobAction;
import ha.model.job.JobStep;
import ha.model.vm.VmRecord;
import java.util.List;

/** A VM with and without UEFI and a TPM. */
public final class FirmwareSamples {
  public static final String BACKUP = "backup: {repository: /mnt/nas}\n";
  public static final String PLAIN = "vms:\n  web:\n    disks: {root: {size: 4G}}\n";
  public static final String SECURE =
      PLAIN + "    firmware: uefi\n    secure-boot: true\n    tpm: true\n    cloud-init: true\n";

  private FirmwareSamples() {}

  public static List<String> attached(VmRecord vm) {
    return vm.stored().stream()
        .filter(device -> !device.detached())
        .map(device -> device.name() + " " + device.volumeNumber().orElseThrow())
        .toList();
  }

  public static List<String> creations(List<JobStep> steps) {
    return steps.stream()
        .filter(step -> step.action() == JobAction.CREATE_FIRMWARE)
        .map(step -> step.volume().value())
        .toList();
  }
}
