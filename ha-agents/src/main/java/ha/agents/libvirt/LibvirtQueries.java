package ha.agents.libvirt;

import ha.agents.vm.CheckedHost;
import ha.agents.vm.HostQueries;
import ha.agents.vm.HypervisorState;
import ha.host.libvirt.BatchOutput;
import ha.host.libvirt.HostCapabilities;
import ha.host.libvirt.LibvirtDriver;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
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

    return new HypervisorState(
        HostQueries.number(queries.memoryInfo(), "MemTotal") << 10,
        freeBytes(queries.host()),
        domains,
        answers.of(driver.activeNetworks()).orElse(List.of()),
        host.uuid(),
        host.lacksKvm(),
        host.guestTypes());
  }

  /** Linux counts free huge pages and the cache of ZFS as used, although a guest can get them. */
  public static long freeBytes(CheckedHost host) throws IOException, InterruptedException {
    String memory = host.read("/proc/meminfo").orElse("");
    long hugeKib =
        HostQueries.number(memory, "HugePages_Free") * HostQueries.number(memory, "Hugepagesize");
    String zfs = host.read("/proc/spl/kstat/zfs/arcstats").orElse("");
    long cache = Math.max(0, zfsCounter(zfs, "size") - zfsCounter(zfs, "c_min"));
    return ((HostQueries.number(memory, "MemAvailable") + hugeKib) << 10) + cache;
  }

  /** Each line has a name, a type and a value. */
  private static long zfsCounter(String statistics, String name) {
    Matcher line = Pattern.compile("(?m)^" + name + " +\\d+ +(\\d{1,18})$").matcher(statistics);
    return line.find() ? Long.parseLong(line.group(1)) : 0;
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
