package ha.agents.ip;

import ha.agents.AgentCall;
import ha.agents.AgentMetadata;
import ha.agents.AgentTable;
import ha.agents.IpAddress;
import ha.agents.ParameterValues;
import ha.agents.WrongParameter;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The parsed parameters of an {@code ip}.
 *
 * @param announcements the number of announcements in a series
 * @param duplicateCheck how long to probe for a duplicate address; zero disables the check
 */
record IpParameters(
    InetAddress address,
    Optional<Integer> prefix,
    Optional<String> link,
    Optional<String> label,
    List<IpRoute> routes,
    int announcements,
    Duration duplicateCheck,
    boolean carrier) {
  /** Names of interfaces: IFNAMSIZ of Linux less the final NUL, without a slash or white space. */
  private static final Pattern INTERFACE = Pattern.compile("[^-\\s/][^\\s/]{0,14}");

  static final AgentMetadata METADATA = AgentTable.of("ip");

  /**
   * Reads a call's parameters.
   *
   * @throws WrongParameter if one is invalid
   */
  static IpParameters of(AgentCall call) {
    ParameterValues values = ParameterValues.of(METADATA, call);
    InetAddress address = IpAddress.parse(values.need("address")).orElseThrow();
    boolean old = address instanceof Inet4Address;
    Optional<String> label = values.text("label");
    if (label.filter(l -> !INTERFACE.matcher(l).matches() || !old).isPresent()) {
      throw new WrongParameter(
          old
              ? "parameter 'label': expected at most 15 characters, such as eth0:web"
              : "parameter 'label': an IPv6 address cannot have a label");
    }
    return new IpParameters(
        address,
        values.text("prefix").map(text -> prefix(text, old ? 32 : 128)),
        values.text("interface").map(IpParameters::link),
        label,
        routes(values.text("routes").orElse("")),
        Math.clamp(values.integer("announcements"), 0, 1000),
        values.duration("duplicate-check"),
        values.flag("carrier"));
  }

  /**
   * Reads the parameters for a stop. Only the address must be valid, so that an error in another
   * parameter does not get the node fenced.
   *
   * @throws WrongParameter if there is no address
   */
  static IpParameters toStop(AgentCall call) {
    try {
      return of(call);
    } catch (WrongParameter e) {
      return new IpParameters(
          call.parameter("address").flatMap(IpAddress::parse).orElseThrow(() -> e),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          List.of(),
          0,
          Duration.ZERO,
          true);
    }
  }

  private static int prefix(String text, int most) {
    long length = Long.parseLong(text.strip());
    if (length < 1 || length > most) {
      throw new WrongParameter(
          "parameter 'prefix': expected a length from 1 to " + most + ", got " + length);
    }
    return (int) length;
  }

  private static String link(String name) {
    if (!INTERFACE.matcher(name).matches()) {
      throw new WrongParameter("parameter 'interface': not a valid interface name");
    }
    return name;
  }

  private static List<IpRoute> routes(String text) {
    List<IpRoute> routes = new ArrayList<>();
    for (String route : text.split(",", -1)) {
      if (!route.isBlank()) {
        routes.add(IpRoute.parse(route.strip()));
      }
    }
    return List.copyOf(routes);
  }

  /** The ip(8) option for the address family. */
  static String family(InetAddress address) {
    return address instanceof Inet4Address ? "-4" : "-6";
  }

  /** The address with a host prefix, /32 or /128. */
  static String alone(InetAddress address) {
    return address.getHostAddress() + (address instanceof Inet4Address ? "/32" : "/128");
  }
}
