package ha.model.yaml;

import ha.model.Durations;
import ha.model.definition.Definitions;
import ha.model.definition.DetectionBounds;
import ha.model.definition.FenceDeviceDefinition;
import java.time.Duration;
import java.util.regex.Pattern;

/** Whether nodes that are virtual machines are given the time for which these stand still. */
final class VirtualNodeChecks {
  /** Fence agents that switch virtual machines, by the names of fence-agents 4.17. */
  private static final Pattern AGENTS =
      Pattern.compile(
          "fence_(xvm|virt|virsh|vmware.*|pve|vbox|rhevm|ovm|xenapi|kubevirt|ldom|skalar"
              + "|nutanix_ahv|ahv|openstack|nova|aws|azure_arm|gce|aliyun|ibm_vpc|ibm_powervs"
              + "|hetzner_cloud|ecloud|ovh_cloud_rest)");

  /** For less a machine stands still when it is moved live or a snapshot of it is taken. */
  private static final Duration ENOUGH = Duration.ofSeconds(5);

  private VirtualNodeChecks() {}

  static void run(Definitions definitions, Findings findings) {
    DetectionBounds bounds = definitions.cluster().range();
    Duration detection = bounds.written() ? bounds.least() : definitions.cluster().detection();
    if (detection.compareTo(ENOUGH) >= 0) {
      return;
    }
    definitions.fenceDevices().values().stream()
        .filter(device -> AGENTS.matcher(device.agent()).matches())
        .filter(device ->
            definitions.fencingTopology().stream().anyMatch(l -> l.devices().contains(device.id())))
        .findFirst()
        .ifPresent(device -> tell(device, detection, findings));
  }

  private static void tell(FenceDeviceDefinition device, Duration detection, Findings findings) {
    findings.warning(
        device.position(),
        "'"
            + device.id()
            + "' switches a virtual machine, which may stand still for longer than "
            + Durations.text(detection)
            + " (detection) while it is moved or saved, and is fenced for it",
        "detection of " + Durations.text(ENOUGH) + " or more where nodes are virtual machines",
        "write detection: 10s under cluster");
  }
}
