package ha.agents.xen;

import static ha.host.xen.XenDriver.XL;

import ha.agents.vm.CheckedHost;
import ha.agents.vm.HostQueries;
import ha.agents.vm.HypervisorState;
import ha.host.xen.Domain;
import ha.host.xen.XenInfo;
import ha.model.vm.StartObstacle;
import ha.model.vm.XlSettings;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Queries Xen for a host check. */
public record XenQueries(HostQueries queries) {
  private static final String DEBIAN_QEMU = "/usr/libexec/xen-qemu-system-i386";

  /** The directory of Debian's xl, from the first version that uses that QEMU. */
  private static final Pattern DEBIAN_TOOLS = Pattern.compile("xen-4\\.(1[7-9]|[2-9][0-9])");

  /** {@code listed} saves a query if the domains are already known. */
  public HypervisorState state(Optional<List<Domain>> listed)
      throws IOException, InterruptedException {
    XenInfo info = queries.read(XL.info());
    List<Domain> domains = listed.isPresent() ? listed.get() : queries.read(XL.domains());
    long fromDom0 =
        balloons(info) ? HostQueries.number(queries.memoryInfo(), "MemAvailable") << 10 : 0;
    return new HypervisorState(
        info.totalMib().orElse(0L) << 20,
        (info.freeMib().orElse(0L) << 20) + fromDom0,
        domains.stream().map(Domain::name).toList(),
        List.of(),
        Optional.empty(),
        false,
        "");
  }

  /** Debian only recommends this package, and the dry run of xl does not look for it. */
  public Optional<StartObstacle> missingDeviceModel() throws IOException, InterruptedException {
    return lacksDeviceModel(queries.host())
        ? Optional.of(
            StartObstacle.missing(
                DEBIAN_QEMU,
                "an HVM guest needs " + DEBIAN_QEMU + "; install the package qemu-system-xen"))
        : Optional.empty();
  }

  /** True if Debian's Xen is installed without its QEMU. Other distributions are not checked. */
  public static boolean lacksDeviceModel(CheckedHost host)
      throws IOException, InterruptedException {
    return host.list(DEBIAN_QEMU).isEmpty()
        && host.list("/usr/lib").stream().anyMatch(DEBIAN_TOOLS.asMatchPredicate());
  }

  /** Whether xl takes memory from dom0 for a new domain; see xl.conf(5). */
  private boolean balloons(XenInfo info) throws IOException, InterruptedException {
    String mode =
        XlSettings.read(queries.host().read("/etc/xen/xl.conf").orElse(""))
            .value("autoballoon")
            .orElse("auto");
    return mode.equals("auto") ? !info.hasFixedDom0Memory() : mode.equals("on") || mode.equals("1");
  }
}
