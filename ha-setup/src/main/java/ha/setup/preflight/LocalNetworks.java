package ha.setup.preflight;

import ha.setup.preflight.FactSource.ToolFailure;
import ha.setup.preflight.HostFacts.OwnAddress;
import ha.setup.preflight.IpInterface.Address;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The addresses of a machine, and which of them may be links. */
final class LocalNetworks {
  /** The nesting limit for interfaces. A bridge, a VLAN and a bond together need three levels. */
  private static final int DEEPEST = 6;

  /** The prefix of the sysfs links to an interface's underlying interfaces. */
  private static final String BELOW = "lower_";

  /** The drivers of network devices that another computer emulates over USB. */
  private static final Pattern USB_DRIVER =
      Pattern.compile("DRIVER=(cdc_ether|cdc_eem|cdc_ncm|cdc_subset|rndis_host)");

  private static final Pattern DEFAULT_ROUTE = Pattern.compile("(?m)^(\\S+)\\t0{8}\\t");
  private static final Pattern DEFAULT_ROUTE_V6 = Pattern.compile("(?m)^0{32} 00 .* (\\S+)$");

  private final FactSource source;
  private final Set<String> moved;

  /** The link address that has already been chosen for each interface. */
  private final Map<String, String> links = new HashMap<>();

  private LocalNetworks(FactSource source, Set<String> moved) {
    this.source = source;
    this.moved = moved;
  }

  /**
   * Lists the addresses that can be links first, starting with the LAN, because volumes replicate
   * over the last link.
   *
   * @param moved the cluster's virtual IPs
   */
  static List<OwnAddress> of(FactSource source, Set<String> moved) throws ToolFailure {
    LocalNetworks networks = new LocalNetworks(source, moved);
    List<OwnAddress> all = new ArrayList<>();
    interfaces(source).stream()
        .filter(port -> !port.is("LOOPBACK"))
        .forEach(port -> all.addAll(networks.on(port)));
    // USB adapters and direct cables can look like a BMC port. Keep them if nothing else is there.
    if (all.stream().anyMatch(a -> a.unfit().isEmpty() && !networks.looksLikeBmcPort(a))) {
      all.replaceAll(a -> a.unfit().isEmpty() && networks.looksLikeBmcPort(a) ? ofBmcPort(a) : a);
    }
    Set<String> routed = networks.defaultRoutePorts();
    all.sort(
        Comparator.comparing((OwnAddress a) -> a.unfit().isPresent())
            .thenComparingInt(a -> a.unfit().isPresent() ? 0 : networks.rank(a, routed)));
    return all;
  }

  /** A direct cable has no default route, no bridge for guests and no DHCP server. */
  private int rank(OwnAddress own, Set<String> routed) {
    if (routed.contains(own.port())) {
      return 0;
    }
    return own.lent() || Files.exists(source.at("/sys/class/net/" + own.port() + "/bridge"))
        ? 1
        : 2;
  }

  private Set<String> defaultRoutePorts() {
    return Stream.concat(
            DEFAULT_ROUTE.matcher(source.text("/proc/net/route").orElse("")).results(),
            DEFAULT_ROUTE_V6.matcher(source.text("/proc/net/ipv6_route").orElse("")).results())
        .map(route -> route.group(1))
        .collect(Collectors.toSet());
  }

  private static List<IpInterface> interfaces(FactSource source) throws ToolFailure {
    try {
      return IpInterface.read(source.output("ip", "-json", "address", "show"));
    } catch (IllegalArgumentException e) {
      throw new ToolFailure(
          "the output of the 'ip' command is not the expected JSON",
          "check the output of: ip -json address show");
    }
  }

  /** Many servers reach their own BMC through USB, with the same address on every server. */
  private boolean looksLikeBmcPort(OwnAddress own) {
    return own.address().startsWith("169.254.")
        || source.text("/sys/class/net/" + own.port() + "/device/uevent").stream()
            .flatMap(String::lines)
            .anyMatch(USB_DRIVER.asMatchPredicate());
  }

  private static OwnAddress ofBmcPort(OwnAddress own) {
    String why = "is on " + own.port() + ", which looks like the USB port to this server's BMC";
    return new OwnAddress(
        own.port(), own.address(), own.prefix(), own.mtu(), own.lent(), Optional.of(why));
  }

  private List<OwnAddress> on(IpInterface port) {
    List<OwnAddress> found = new ArrayList<>();
    String name = String.valueOf(port.name());
    for (Address held : port.addresses() == null ? List.<Address>of() : port.addresses()) {
      String address = held.local();
      // Skip IPv6 link-local addresses, which cannot be used for cluster links.
      if (address != null && !address.startsWith("fe80:")) {
        int prefix = held.prefix() == null ? 0 : held.prefix();
        Optional<String> unfit = unfit(port, name, held, address, prefix);
        if (unfit.isEmpty()) {
          links.put(name, address);
        }
        int mtu = port.mtu() == null ? 0 : port.mtu();
        boolean lent = Boolean.TRUE.equals(held.dynamic());
        found.add(new OwnAddress(name, address, prefix, mtu, lent, unfit));
      }
    }
    return found;
  }

  private Optional<String> unfit(
      IpInterface port, String name, Address held, String address, int prefix) {
    if ("link".equals(held.scope())) {
      return Optional.of("is valid only on " + name);
    }
    if (moved.contains(address)) {
      return Optional.of("is a virtual IP of the cluster");
    }
    if (held.passing()) {
      return Optional.of("is a temporary address");
    }
    if (prefix == (address.contains(":") ? 128 : 32)) {
      return Optional.of("is a single-host address");
    }
    if (forGuests(name)) {
      return Optional.of("belongs to the virtual machines or containers on " + name);
    }
    if (!port.is("LOWER_UP")) {
      return Optional.of("is on " + name + ", which has no cable or is down");
    }
    if (Boolean.TRUE.equals(held.secondary()) || links.containsKey(name)) {
      return Optional.of("shares " + name + " with " + links.getOrDefault(name, "another one"));
    }
    return Optional.empty();
  }

  /** True for a TUN/TAP device, or a bridge without an uplink. */
  private boolean forGuests(String name) {
    Path port = source.at("/sys/class/net/" + name);
    return Files.exists(port.resolve("tun_flags"))
        || (Files.exists(port.resolve("bridge")) && !leadsOut(port, DEEPEST));
  }

  /** The lowest-level interfaces that carry this interface's traffic. */
  static Set<String> cables(FactSource source, String name) {
    Set<String> cables = new TreeSet<>();
    collect(source, name, DEEPEST, cables);
    return cables;
  }

  private static void collect(FactSource source, String name, int floors, Set<String> cables) {
    List<String> below =
        source.in("/sys/class/net/" + name).stream()
            .map(entry -> entry.getFileName().toString())
            .filter(entry -> entry.startsWith(BELOW))
            .map(entry -> entry.substring(BELOW.length()))
            .toList();
    if (below.isEmpty() || floors == 0) {
      cables.add(name);
    } else {
      below.forEach(port -> collect(source, port, floors - 1, cables));
    }
  }

  private boolean leadsOut(Path port, int floors) {
    return Files.exists(port.resolve("device"))
        || (floors > 0
            && source.in(port).stream()
                .filter(below -> below.getFileName().toString().startsWith(BELOW))
                .anyMatch(below -> leadsOut(below, floors - 1)));
  }
}
