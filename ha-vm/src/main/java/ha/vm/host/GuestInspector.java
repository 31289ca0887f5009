package ha.vm.host;

import ha.agents.guest.ConfiguredVm;
import ha.agents.vm.VmDefinition;
import ha.api.job.VmMessages.GuestCounters;
import ha.api.job.VmMessages.GuestReport;
import ha.host.ToolQuery;
import ha.host.VmCounters;
import ha.host.libvirt.GuestAddress;
import ha.host.libvirt.LibvirtDriver;
import ha.host.view.VmSample;
import ha.host.xen.Domain;
import ha.host.xen.XenDriver;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the addresses and the load of a VM that runs on this node. It changes nothing. */
public record GuestInspector(StorageHost host, ConfiguredVm vm) {
  private static final Duration TIMEOUT = Duration.ofSeconds(12);
  private static final int MAX_ADDRESSES = 16;
  private static final Pattern ADDRESS = Pattern.compile("(?i)(?!fe80:)[0-9a-f:.]{3,45}");

  /** A complete entry of {@code /proc/net/arp}. */
  private static final Pattern NEIGHBOR = Pattern.compile("(?m)^([0-9.]+) +\\S+ +0x2 +(\\S+) ");

  public GuestReport inspect() throws IOException, InterruptedException {
    Optional<VmSample> recent =
        vm.isXen()
            ? host.view().xenSample(vm.domainName())
            : host.view().libvirtSample(libvirt(), vm.domainName());
    VmSample sample =
        recent.isPresent() ? recent.get() : new VmSample(queryCounters(), Instant.now());
    VmCounters now = sample.counters();
    GuestCounters counters =
        new GuestCounters(
            now.cpus(),
            now.cpuMillis(),
            now.memoryBytes(),
            now.readBytes(),
            now.writtenBytes(),
            now.receivedBytes(),
            now.sentBytes());
    List<String> macs = vm.definition().map(VmDefinition::macAddresses).orElse(List.of());
    List<String> reported = vm.isXen() ? List.of() : addressesOf(macs, askAgent());
    List<String> addresses =
        reported.isEmpty()
            ? addressesOf(macs, neighbors(host.read("/proc/net/arp").orElse("")))
            : reported;
    return new GuestReport(sample.at(), addresses, !reported.isEmpty(), counters);
  }

  private VmCounters queryCounters() throws IOException, InterruptedException {
    if (!vm.isXen()) {
      return query(libvirt().stats(vm.domainName())).counters();
    }
    return query(XenDriver.XL.domainsWithCounters(Path.of("/"))).stream()
        .filter(domain -> domain.name().equals(vm.domainName()))
        .findFirst()
        .map(Domain::counters)
        .orElseThrow(() -> new IOException(vm.domainName() + " is not running on this node"));
  }

  private List<GuestAddress> askAgent() throws InterruptedException {

    try {
      return query(libvirt().addresses(vm.domainName()));
    } catch (IOException e) {
      return List.of(); // Many guests have no agent.
    }
  }

  private static List<GuestAddress> neighbors(String table) {
    return NEIGHBOR
        .matcher(table)
        .results()
        .map(entry -> new GuestAddress(entry.group(2), entry.group(1)))
        .toList();
  }

  /** The MAC addresses exclude the guest's loopback and container interfaces. */
  private static List<String> addressesOf(List<String> macs, List<GuestAddress> all) {
    return all.stream()
        .filter(one -> macs.stream().anyMatch(one.mac()::equalsIgnoreCase))
        .map(GuestAddress::address)
        .filter(ADDRESS.asMatchPredicate())
        .distinct()
        .limit(MAX_ADDRESSES)
        .toList();
  }

  private LibvirtDriver libvirt() {
    return new LibvirtDriver(vm.libvirtUri());
  }

  private <T> T query(ToolQuery<T> query) throws IOException, InterruptedException {
    return new StorageTools(host).query(TIMEOUT, query);
  }
}
