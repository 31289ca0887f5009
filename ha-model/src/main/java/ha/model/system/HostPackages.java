package ha.model.system;

import ha.model.NodeName;
import ha.model.message.Fix;
import java.util.List;
import java.util.Map;

/** The names of the packages that VMs and volumes need. */
public final class HostPackages {
  private static final Map<String, String> RED_HAT =
      Map.of(
          "libvirt-daemon-system",
          "libvirt",
          "qemu-system-x86",
          "qemu-kvm",
          "qemu-utils",
          "qemu-img",
          "xen-utils-common",
          "xen",
          "linux-image-generic",
          "kmod-drbd9x");

  private HostPackages() {}

  public static String onRedHat(String debianName) {
    return RED_HAT.getOrDefault(debianName, debianName);
  }

  /** The commands for both families of distributions. */
  public static Fix[] install(NodeName node, List<String> debianNames) {
    return new Fix[] {
      Fix.run("apt", "install").with(debianNames.toArray()).after("on " + node + ", run"),
      Fix.run("dnf", "install")
          .with(debianNames.stream().map(HostPackages::onRedHat).toArray())
          .after("on a Red Hat system, run")
    };
  }
}
