package ha.setup.preflight;

import ha.model.system.OptionalFiles;
import ha.setup.preflight.FactSource.ToolFailure;
import ha.setup.preflight.HostFacts.OwnAddress;
import java.net.InetAddress;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The entries that Debian's {@code /etc/network/interfaces} lacks for VMs. */
record InterfacesAdvice(FactSource source, List<OwnAddress> addresses) {
  /**
   * The lines to print; empty if nothing is missing.
   *
   * @param number the last byte of the proposed address on the direct cable
   */
  static List<String> of(FactSource source, int number, boolean directLink) {
    InterfacesAdvice advice;
    try {
      advice = new InterfacesAdvice(source, LocalNetworks.of(source, Set.of()));
    } catch (ToolFailure e) {
      return List.of(); // The preflight checks have reported this.
    }
    List<OwnAddress> links =
        advice.addresses.stream().filter(own -> own.unfit().isEmpty()).toList();
    List<String> lines = new ArrayList<>();
    if (!links.isEmpty() && VmReadiness.bridges(source).isEmpty()) {
      lines.addAll(advice.bridge(links.getFirst()));
    }
    if (directLink && links.size() == 1) {
      lines.addAll(advice.directLink(number));
    }
    return lines;
  }

  /** The bridge keeps the MAC address of its port, which the switch or a firewall may know. */
  private List<String> bridge(OwnAddress lan) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "# VMs need a bridge. In /etc/network/interfaces, replace the lines of %s with:"
            .formatted(lan.port()));
    lines.add("auto br0");
    lines.add("iface br0 %s static".formatted(lan.address().contains(":") ? "inet6" : "inet"));
    lines.add("    address " + lan.address() + "/" + lan.prefix());
    gateway(lan.port()).ifPresent(gateway -> lines.add("    gateway " + gateway));
    lines.add("    bridge_ports " + lan.port());
    lines.add("    bridge_hw " + lan.port());
    if (lan.lent()) {
      lines.add(
          "# Reserve %s on your DHCP server, or use an address outside its range."
              .formatted(lan.address()));
    }
    return lines;
  }

  /** The kernel prints the address as a hexadecimal number in the CPU's byte order. */
  private Optional<String> gateway(String port) {
    return Pattern.compile("(?m)^" + Pattern.quote(port) + "\\t0{8}\\t(?!0{8})(\\p{XDigit}{8})\\t")
        .matcher(source.text("/proc/net/route").orElse(""))
        .results()
        .findFirst()
        .map(route -> Integer.parseUnsignedInt(route.group(1), 16))
        .map(raw ->
            ByteOrder.nativeOrder() == ByteOrder.BIG_ENDIAN ? Integer.reverseBytes(raw) : raw)
        .map(raw ->
            IntStream.range(0, 4)
                .mapToObj(i -> String.valueOf((raw >> (8 * i)) & 0xff))
                .collect(Collectors.joining(".")));
  }

  private List<String> directLink(int number) {
    List<String> ports = freePorts();
    if (ports.isEmpty()) {
      return List.of();
    }
    String network =
        addresses.stream().anyMatch(own -> own.neighbours(InetAddress.ofLiteral("192.168.9.1")))
            ? "172.29.9."
            : "192.168.9.";
    return List.of(
        "# A direct cable between the servers needs an address. The unused ports are: "
            + String.join(", ", ports),
        "# Add these lines to /etc/network/interfaces, with the port of that cable:",
        "auto " + ports.getFirst(),
        "iface " + ports.getFirst() + " inet static",
        "    address " + network + number + "/24");
  }

  /** The wired ports that have no address, and carry no bridge, bond or VLAN. */
  private List<String> freePorts() {
    return source.in("/sys/class/net").stream()
        .filter(port -> Files.exists(port.resolve("device")))
        .filter(port ->
            OptionalFiles.entries(port, "upper_*").isEmpty()
                && !Files.exists(port.resolve("wireless")))
        .map(Path::getFileName)
        .map(String::valueOf)
        .filter(name -> addresses.stream().noneMatch(own -> own.port().equals(name)))
        .toList();
  }
}
