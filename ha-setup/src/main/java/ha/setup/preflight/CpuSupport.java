package ha.setup.preflight;

import ha.host.libvirt.GuestPlatform;
import ha.host.libvirt.LibvirtDriver;
import ha.model.Phrases;
import ha.model.vm.HypervisorType;
import ha.model.vm.VmRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * What a server's CPU offers to the cluster's VMs.
 *
 * @param models those of the requested CPU models that its hypervisor accepts
 */
public record CpuSupport(String vendor, List<String> models) {
  private static final Pattern VENDOR = Pattern.compile("(?m)^vendor_id\\s*:\\s*(.+)$");

  public CpuSupport {
    models = List.copyOf(models);
  }

  public static CpuSupport here(HypervisorType hypervisor, List<String> models) {
    FactSource source = FactSource.here();
    return new CpuSupport(
        VENDOR
            .matcher(source.text("/proc/cpuinfo").orElse(""))
            .results()
            .map(match -> match.group(1))
            .findFirst()
            .orElse(""),
        models.stream().filter(model -> accepts(source, hypervisor, model)).toList());
  }

  private static boolean accepts(FactSource source, HypervisorType hypervisor, String model) {
    List<String> words =
        LibvirtDriver.SYSTEM.compareCpuModel(GuestPlatform.ofNewVm(hypervisor), model);
    try {
      var _ = source.output(words.getFirst(), words.stream().skip(1).toArray(String[]::new));
      return true;
    } catch (FactSource.ToolFailure e) {
      return false;
    }
  }

  /** Xen guests have no model. */
  public static List<String> modelsOf(List<VmRecord> vms) {
    return vms.stream()
        .map(vm -> vm.spec().cpuModel().orElse(vm.platform().cpuModel()))
        .filter(model -> !model.isEmpty())
        .distinct()
        .toList();
  }

  /** Why these VMs could not migrate live to {@code node}, which has this CPU. */
  public List<PreflightIssue> issues(String node, String formerVendor, List<VmRecord> vms) {
    List<PreflightIssue> issues = new ArrayList<>();
    List<VmRecord> unsupported =
        vms.stream().filter(vm -> !models.containsAll(modelsOf(List.of(vm)))).toList();
    if (!unsupported.isEmpty()) {
      issues.add(
          PreflightIssue.warns(
              SetupCode.CPU_DIFFERS,
              "libvirt on %s does not accept the CPU model %s, so these VMs need another model and a restart before they can run there: %s"
                  .formatted(
                      node,
                      Phrases.any(modelsOf(unsupported)),
                      Phrases.list(unsupported.stream().map(VmRecord::name).toList())),
              "check that libvirt is installed there; then run: hactl vm set VM cpu-model=MODEL,"
                  + " and hactl restart VM"));
    }
    if (!vendor.equals(formerVendor)) {
      issues.add(
          PreflightIssue.warns(
              SetupCode.CPU_DIFFERS,
              "the CPU of %s is from another vendor (%s, not %s), so the VMs need a restart to move there; a live migration can crash them"
                  .formatted(node, vendor, formerVendor),
              "see \"Move to new hardware\" in docs/owner/replace-hardware.md"));
    }
    return issues;
  }
}
