package ha.storage.host;

import com.fasterxml.jackson.annotation.JsonProperty;
import ha.agents.Tools;
import ha.agents.command.Command;
import ha.agents.guest.ConfiguredVm;
import ha.agents.vm.VmDefinition;
import ha.api.job.VmMessages.GuestCounters;
import ha.api.job.VmMessages.GuestReport;
import ha.model.json.Json;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the addresses and the load of a VM that runs on this node. It changes nothing. */
public record GuestInspector(StorageHost host, ConfiguredVm vm) {
  private static final Duration TIMEOUT = Duration.ofSeconds(12);
  private static final int MAX_ADDRESSES = 16;
  private static final Pattern ADDRESS = Pattern.compile("(?i)(?!fe80:)[0-9a-f:.]{3,45}");

  /** A complete entry of {@code /proc/net/arp}. */
  private static final Pattern NEIGHBOR = Pattern.compile("(?m)^([0-9.]+) +\\S+ +0x2 +(\\S+) ");

  /** The memory in MiB, the CPUs, and the CPU time in tenths of a second. */
  private static final Pattern XL_ROW =
      Pattern.compile("(?m) \\d{1,9} +(\\d{1,9}) +(\\d{1,9}) +\\S{6} +(\\d{1,12})\\.(\\d)$");

  private record InterfaceList(@JsonProperty("return") List<AgentInterface> interfaces) {}

  private record AgentInterface(
      @JsonProperty("hardware-address") Optional<String> mac,
      @JsonProperty("ip-addresses") List<AgentAddress> addresses) {}

  private record AgentAddress(@JsonProperty("ip-address") Optional<String> address) {}

  private record AssignedAddress(String mac, String address) {}

  public GuestReport inspect() throws IOException, InterruptedException {
    GuestCounters counters =
        vm.isXen()
            ? xlCounters(run(List.of("xl", "list", "--", vm.domainName())))
            : libvirtCounters(
                virsh(
                    "domstats",
                    "--nowait",
                    "--cpu-total",
                    "--vcpu",
                    "--balloon",
                    "--interface",
                    "--block",
                    "--",
                    vm.domainName()));
    Instant at = Instant.now();
    List<String> macs = vm.definition().map(VmDefinition::macAddresses).orElse(List.of());
    List<String> reported = vm.isXen() ? List.of() : addressesOf(macs, askAgent());
    List<String> addresses =
        reported.isEmpty()
            ? addressesOf(macs, neighbors(host.read("/proc/net/arp").orElse("")))
            : reported;
    return new GuestReport(at, addresses, !reported.isEmpty(), counters);
  }

  /**
   * {@code virsh domifaddr} has no timeout, so a hung agent would keep the lock that a shutdown or
   * a snapshot needs.
   */
  private List<AssignedAddress> askAgent() throws InterruptedException {
    String request = "{\"execute\":\"guest-network-get-interfaces\"}";
    try {
      return agentAddresses(
          virsh("qemu-agent-command", "--timeout=2", "--", vm.domainName(), request));
    } catch (IOException e) {
      return List.of(); // Many guests have no agent.
    }
  }

  private static List<AssignedAddress> agentAddresses(String json) {
    try {
      return Json.read(json, InterfaceList.class).interfaces().stream()
          .filter(Objects::nonNull)
          .flatMap(nic ->
              nic.addresses().stream()
                  .filter(Objects::nonNull)
                  .flatMap(one -> one.address().stream())
                  .map(address -> new AssignedAddress(nic.mac().orElse(""), address)))
          .toList();
    } catch (IllegalArgumentException e) {
      return List.of();
    }
  }

  private static List<AssignedAddress> neighbors(String table) {
    return NEIGHBOR
        .matcher(table)
        .results()
        .map(entry -> new AssignedAddress(entry.group(2), entry.group(1)))
        .toList();
  }

  /** The MAC addresses exclude the guest's loopback and container interfaces. */
  private static List<String> addressesOf(List<String> macs, List<AssignedAddress> all) {
    return all.stream()
        .filter(one -> macs.stream().anyMatch(one.mac()::equalsIgnoreCase))
        .map(AssignedAddress::address)
        .filter(ADDRESS.asMatchPredicate())
        .distinct()
        .limit(MAX_ADDRESSES)
        .toList();
  }

  private static GuestCounters libvirtCounters(String stats) {
    return new GuestCounters(
        total(stats, "vcpu\\.current"),
        total(stats, "cpu\\.time").map(nanos -> nanos / 1_000_000),
        total(stats, "balloon\\.rss").map(kib -> kib << 10),
        total(stats, "block\\.\\d+\\.rd\\.bytes"),
        total(stats, "block\\.\\d+\\.wr\\.bytes"),
        total(stats, "net\\.\\d+\\.rx\\.bytes"),
        total(stats, "net\\.\\d+\\.tx\\.bytes"));
  }

  private static Optional<Long> total(String stats, String key) {
    return StorageTools.found(Pattern.compile("(?m)^ *" + key + "=(\\d{1,18})$"), stats)
        .map(Long::valueOf)
        .reduce(Long::sum);
  }

  private static GuestCounters xlCounters(String list) {
    Optional<Matcher> row = Optional.of(XL_ROW.matcher(list)).filter(Matcher::find);
    return new GuestCounters(
        row.map(found -> Long.valueOf(found.group(2))),
        row.map(found -> Long.parseLong(found.group(3) + found.group(4)) * 100),
        row.map(found -> Long.parseLong(found.group(1)) << 20),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private String virsh(String... arguments) throws IOException, InterruptedException {
    return run(
        Stream.concat(Stream.of("virsh", "--connect=" + vm.libvirtUri()), Stream.of(arguments))
            .toList());
  }

  private String run(List<String> arguments) throws IOException, InterruptedException {
    return new StorageTools(host).output(Command.of(arguments, Tools.environment()), TIMEOUT);
  }
}
