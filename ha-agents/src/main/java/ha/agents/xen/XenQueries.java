package ha.agents.xen;

import ha.agents.vm.HostQueries;
import ha.agents.vm.HypervisorState;
import ha.model.vm.XlSettings;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Queries Xen for a host check. */
public record XenQueries(HostQueries queries) {
  public HypervisorState state() throws IOException, InterruptedException {
    String info = queries.read(List.of("xl", "info"));
    List<Domain> domains =
        DomainList.read(queries.read(List.of("xl", "list", "-v")))
            .orElseThrow(() -> new IOException("xl list printed an incomplete list"));
    long fromDom0 =
        balloons(info) ? HostQueries.number(queries.memoryInfo(), "MemAvailable") << 10 : 0;
    return new HypervisorState(
        HostQueries.number(info, "total_memory") << 20,
        (HostQueries.number(info, "free_memory") << 20) + fromDom0,
        domains.stream().map(Domain::name).toList(),
        List.of(),
        Optional.empty(),
        false,
        "");
  }

  /** Whether xl takes memory from dom0 for a new domain; see xl.conf(5). */
  private boolean balloons(String info) throws IOException, InterruptedException {
    String mode =
        XlSettings.read(queries.host().read("/etc/xen/xl.conf").orElse(""))
            .value("autoballoon")
            .orElse("auto");
    return mode.equals("auto")
        ? !info.contains("dom0_mem=")
        : mode.equals("on") || mode.equals("1");
  }

  /** Lets xl parse a configuration, including its disk and network specifications. */
  public void dryRun(String file) throws IOException, InterruptedException {
    queries.read(List.of("xl", "-N", "create", "--quiet", file));
  }
}
