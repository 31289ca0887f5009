package ha.setup.preflight;

import ha.model.json.Json;
import ha.model.system.OptionalFiles;
import ha.setup.preflight.FactSource.ToolFailure;
import ha.setup.preflight.HostFacts.OwnAddress;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings that a port has from DHCP, and that a static entry must repeat.
 *
 * @param resolver the lines of {@code /etc/resolv.conf} with name servers and search domains
 * @param timeServers the files in which dhcpcd passes the time servers to systemd-timesyncd
 */
record DhcpLease(
    OwnAddress own, List<IpRoute> routes, List<String> resolver, List<Path> timeServers) {
  private static final String TIMESYNCD = "/systemd/timesyncd.conf.d/";

  /** A route as {@code ip -json route show} writes it. */
  record IpRoute(
      @Nullable String dst, @Nullable String gateway, @Nullable List<IpRouteMetrics> metrics) {}

  record IpRouteMetrics(@Nullable Integer mtu) {}

  static DhcpLease of(FactSource source, OwnAddress own) throws ToolFailure {
    String routes = source.output("ip", "-json", "-4", "route", "show", "dev", own.port());
    return new DhcpLease(
        own,
        Json.readList(routes.getBytes(StandardCharsets.UTF_8), IpRoute.class),
        source.text("/etc/resolv.conf").stream()
            .flatMap(String::lines)
            .filter(line -> line.matches("(nameserver|search|domain)\\s+\\S.*"))
            .map(line -> line.strip().replaceAll("\\s+", " "))
            .map(line -> line.replace("%" + own.port(), "%" + BridgeAdvice.BRIDGE))
            .toList(),
        OptionalFiles.entries(
            source.at("/run" + TIMESYNCD), "dhcpcd-" + own.port() + ".dhcp.conf"));
  }

  /** A local resolver, such as systemd-resolved, hides the name servers of the lease. */
  boolean hasLocalResolver() {
    return values("nameserver").anyMatch(server -> server.matches("127\\..*|::1"));
  }

  /** dhcpcd sets the MTU of the lease on the routes, and not on the port. */
  Optional<Integer> mtu() {
    return routes.stream()
        .flatMap(route -> Optional.ofNullable(route.metrics).stream().flatMap(List::stream))
        .flatMap(metrics -> Stream.ofNullable(metrics.mtu))
        .filter(mtu -> mtu < own.mtu())
        .findFirst();
  }

  /** The options of the bridge's static entry. */
  List<String> options() {
    List<String> options =
        new ArrayList<>(List.of("address " + own.address() + "/" + own.prefix()));
    routes.stream()
        .filter(route -> "default".equals(route.dst) && route.gateway != null)
        .findFirst()
        .ifPresent(route -> options.add("gateway " + route.gateway));
    for (IpRoute route : routes) {
      if (route.dst != null && !route.dst.equals("default") && !isOwnNetwork(route.dst)) {
        String via = route.gateway == null ? "" : " via " + route.gateway + " onlink";
        options.add("up ip route replace " + route.dst + via + " dev " + BridgeAdvice.BRIDGE);
      }
    }
    // Only resolvconf reads these two.
    option("dns-nameservers", "nameserver").ifPresent(options::add);
    option("dns-search", "search|domain").ifPresent(options::add);
    return options;
  }

  private boolean isOwnNetwork(String network) {
    String prefix = "/" + own.prefix();
    return network.endsWith(prefix)
        && own.neighbours(InetAddress.ofLiteral(network.replace(prefix, "")));
  }

  private Optional<String> option(String name, String keys) {
    return values(keys).distinct().reduce((a, b) -> a + " " + b).map(all -> name + " " + all);
  }

  private Stream<String> values(String keys) {
    return resolver.stream()
        .filter(line -> line.matches("(" + keys + ") .*"))
        .flatMap(line -> Stream.of(line.split(" ", -1)).skip(1));
  }

  /** Keeps the settings that are stored outside the entry. */
  NetworkAdvice advice() {
    NetworkAdvice advice =
        NetworkAdvice.note(
            ("DHCP has assigned %s, which becomes static. Reserve it on your DHCP server. An"
                    + " automatic IPv6 address can change.")
                .formatted(own.address()));
    if (!resolver.isEmpty()) {
      // When dhcpcd stops, it rewrites resolv.conf with only the head file and the tail file.
      advice = advice.and(NetworkAdvice.command("cat >>/etc/resolv.conf.tail", resolver));
    }
    for (Path file : timeServers) {
      advice =
          advice.and(
              NetworkAdvice.command(
                  "install -D -m 644 /run%s%s /etc%1$slan.conf"
                      .formatted(TIMESYNCD, file.getFileName())));
    }
    return advice;
  }
}
