package ha.host.bridge;

import ha.host.ToolQuery;
import ha.host.libvirt.LibvirtDriver;
import ha.model.xml.XmlTree;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Asks a hypervisor for the bridges to which it has attached the ports of a running guest. */
public final class GuestPortQueries {
  private static final Pattern XEN_PORT = Pattern.compile("vif(\\d+)\\.(\\d+)(-emu)?");

  private GuestPortQueries() {}

  /** Omits the ports that a plain attachment would connect to more than libvirt has allowed. */
  public static ToolQuery<List<BridgePort>> libvirt(LibvirtDriver driver, String domain) {
    return driver
        .xml(domain)
        .map(xml ->
            XmlTree.parse(xml).all("devices/interface").stream()
                .filter(nic -> nic.first("virtualport").isEmpty() && nic.first("vlan").isEmpty())
                .filter(nic -> !nic.attributes("port", "isolated").contains("yes"))
                .flatMap(GuestPortQueries::portOf)
                .toList());
  }

  private static Stream<BridgePort> portOf(XmlTree nic) {
    return nic.attributes("target", "dev").stream()
        .flatMap(name ->
            nic.attributes("source", "bridge").stream()
                .map(bridge -> new BridgePort(name, bridge)));
  }

  public static boolean isXenPort(String name) {
    return XEN_PORT.matcher(name).matches();
  }

  /** Empty if the port is not one of that domain. The query omits a routed port. */
  public static Optional<ToolQuery<List<BridgePort>>> xen(int domain, String port) {
    Matcher name = XEN_PORT.matcher(port);
    if (!name.matches() || !Integer.toString(domain).equals(name.group(1))) {
      return Optional.empty();
    }
    String backend = "/local/domain/0/backend/vif/" + domain + "/" + name.group(2);
    return Optional.of(
        ToolQuery.lines(List.of("xenstore-read", backend + "/script", backend + "/bridge"))
            .map(values ->
                values.size() == 2 && values.getFirst().endsWith("vif-bridge")
                    ? List.of(new BridgePort(port, values.getLast()))
                    : List.of()));
  }
}
