package ha.model.system;

import ha.model.NodeName;
import ha.model.message.Fix;
import java.util.List;
import java.util.Map;

/** The names of the packages that VMs and volumes need, by their names on Debian. */
public final class HostPackages {
  private static final Map<String, String> BOTH =
      Map.of(
          "libvirt-daemon-system", "libvirt",
          "qemu-system-x86", "qemu-kvm",
          "ovmf", "edk2-ovmf",
          "qemu-utils", "qemu-img",
          "qemu-system-xen", "xen",
          "xen-utils-common", "xen");
  private static final Map<String, String> FEDORA =
      Map.of("linux-image-generic", "kernel-modules-extra");

  /** These are in ELRepo. Some features do not support its packages of DRBD 9. */
  private static final Map<String, String> RED_HAT =
      Map.of("linux-image-generic", "kmod-drbd84", "drbd-utils", "drbd84-utils");

  /** Fedora has only the modules from which this boot loader is built. */
  public static final String PVH_LOADER = "grub-xen-host";

  /** Debian's QEMU for HVM guests. */
  public static final String XEN_QEMU = "qemu-system-xen";

  private HostPackages() {}

  public static String onFedora(String debianName) {
    return FEDORA.getOrDefault(debianName, BOTH.getOrDefault(debianName, debianName));
  }

  /** Also for AlmaLinux and Rocky Linux. */
  public static String onRedHat(String debianName) {
    return RED_HAT.getOrDefault(debianName, onFedora(debianName));
  }

  /** The commands for each family of distributions. */
  public static Fix[] install(NodeName node, List<String> debianNames) {
    Fix apt = Fix.run("apt", "install").with(debianNames.toArray()).after("on " + node + ", run");
    if (debianNames.contains(PVH_LOADER)) {
      return new Fix[] {
        apt, Fix.advice("on other distributions, give the VM the setting xen-type=hvm")
      };
    }
    Fix fedora =
        Fix.run("dnf", "install").with(debianNames.stream().map(HostPackages::onFedora).toArray());
    Fix redHat =
        Fix.run("dnf", "install").with(debianNames.stream().map(HostPackages::onRedHat).toArray());
    return fedora.equals(redHat)
        ? new Fix[] {apt, redHat.after("on a Red Hat system, run")}
        : new Fix[] {
          apt, fedora.after("on Fedora, run"), redHat.after("on a Red Hat system with ELRepo, run")
        };
  }
}
