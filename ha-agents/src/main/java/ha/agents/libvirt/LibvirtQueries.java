package ha.agents.libvirt;

import ha.agents.vm.HostQueries;
import ha.agents.vm.HypervisorState;
import ha.host.libvirt.BatchOutput;
import ha.host.libvirt.HostCapabilities;
import ha.host.libvirt.LibvirtDriver;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/** Queries a libvirt daemon for a host check. */
public record LibvirtQueries(HostQueries queries, String uri) {

  private static final Pattern SCRIPT =
      Pattern.compile("<(script|downscript)\\s+path\\s*=\\s*(?:'[^']*'|\"[^\"]*\")");

  public HypervisorState state() throws IOException, InterruptedException {
    LibvirtDriver driver = new LibvirtDriver(uri);
    // Not every libvirt has all drivers, so only the last query must succeed.
    BatchOutput answers =
        queries.read(
            driver.batch(driver.capabilities(), driver.activeNetworks(), driver.activeNames()));
    List<String> domains =
        answers
            .of(driver.activeNames())
            .orElseThrow(() -> new IOException("the output of virsh is incomplete"));
    HostCapabilities host = answers.of(driver.capabilities()).orElse(HostCapabilities.UNKNOWN);
    String memory = queries.memoryInfo();
    long hugeKib =
        HostQueries.number(memory, "HugePages_Free") * HostQueries.number(memory, "Hugepagesize");
    return new HypervisorState(
        HostQueries.number(memory, "MemTotal") << 10,
        (HostQueries.number(memory, "MemAvailable") + hugeKib) << 10,
        domains,
        answers.of(driver.activeNetworks()).orElse(List.of()),
        host.uuid(),
        host.lacksKvm(),
        host.guestTypes());
  }

  /** libvirt would run the scripts of network interfaces even in a dry run. */
  public static String withoutScripts(String xml) {
    return SCRIPT.matcher(xml).replaceAll("<$1");
  }

  /** Only the QEMU driver has a dry run. */
  public void dryRun(String file) throws IOException, InterruptedException {
    if (uri.startsWith("qemu")) {
      queries.read(new LibvirtDriver(uri).dryRun(file));
    }
  }
}
