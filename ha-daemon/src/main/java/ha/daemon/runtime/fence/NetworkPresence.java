package ha.daemon.runtime.fence;

import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds out whether this server is connected to its network. */
final class NetworkPresence {
  private static final Logger LOG = LoggerFactory.getLogger(NetworkPresence.class);
  private static final int PING_MILLIS = 1000;

  private static final Pattern GATEWAY =
      Pattern.compile("(?m)^\\S+\\t0{8}\\t(?!0{8})(\\p{XDigit}{8})\\t");
  private static final Pattern GATEWAY_V6 =
      Pattern.compile("(?m)^0{32} 00 0{32} 00 (?!0{32})(\\p{XDigit}{32}) .* (\\S+)$");

  /** An entry that the kernel has resolved. A static one has the flags 0x6. */
  private static final Pattern NEIGHBOR = Pattern.compile("(?m)^(\\S+) +\\S+ +0x2 .* (\\S+)$");

  private NetworkPresence() {}

  /**
   * Whether a default gateway answers, or a host outside the cluster is on a link's interface.
   * Blocks.
   */
  static boolean isConnected(Definitions definitions, NodeName self) {
    try {
      Set<String> interfaces = new HashSet<>();
      for (String link :
          Optional.ofNullable(definitions.nodes().get(self))
              .map(NodeDefinition::links)
              .orElse(List.of())) {
        InetAddress address = InetAddress.getByName(link);
        if (address.isLoopbackAddress()) {
          return true;
        }
        Optional.ofNullable(NetworkInterface.getByInetAddress(address))
            .ifPresent(port -> interfaces.add(port.getName()));
      }
      List<String> gateways = gateways(table("route"), table("ipv6_route"));
      List<String> nodes =
          definitions.nodes().values().stream().flatMap(node -> node.links().stream()).toList();
      // A gateway that ignores the ping still answers its ARP request.
      return gateways.stream().anyMatch(NetworkPresence::ping)
          || hasNeighbor(table("arp"), gateways, interfaces, nodes);
    } catch (IOException e) {
      LOG.info("cannot check the network: {}", e.toString());
      return false;
    }
  }

  private static String table(String name) throws IOException {
    Path file = Path.of("/proc/net", name);
    return Files.exists(file) ? Files.readString(file) : "";
  }

  private static boolean ping(String address) {
    try {
      return InetAddress.getByName(address).isReachable(PING_MILLIS);
    } catch (IOException e) {
      return false;
    }
  }

  static List<String> gateways(String routes, String routesV6) throws IOException {
    List<String> found = new ArrayList<>();
    for (MatchResult route : GATEWAY.matcher(routes).results().toList()) {
      ByteBuffer bytes =
          ByteBuffer.allocate(4)
              .order(ByteOrder.nativeOrder())
              .putInt(HexFormat.fromHexDigits(route.group(1)));
      found.add(InetAddress.getByAddress(bytes.array()).getHostAddress());
    }
    for (MatchResult route : GATEWAY_V6.matcher(routesV6).results().toList()) {
      InetAddress address = InetAddress.getByAddress(HexFormat.of().parseHex(route.group(1)));
      found.add(
          address.getHostAddress() + (address.isLinkLocalAddress() ? "%" + route.group(2) : ""));
    }
    return found;
  }

  static boolean hasNeighbor(
      String arp, List<String> gateways, Set<String> interfaces, List<String> nodes) {
    return NEIGHBOR
        .matcher(arp)
        .results()
        .filter(entry -> !nodes.contains(entry.group(1)))
        .anyMatch(
            entry -> gateways.contains(entry.group(1)) || interfaces.contains(entry.group(2)));
  }
}
