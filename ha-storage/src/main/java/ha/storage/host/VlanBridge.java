package ha.storage.host;

import ha.model.vm.NetworkBridges;
import ha.model.vm.VlanNetwork;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Creates the bridge of a VLAN on this node. libvirt can tag the port of a Linux bridge only since
 * version 11, and only if the bridge filters VLANs.
 */
public record VlanBridge(StorageTools tools, VlanNetwork vlan) {
  private static final String NET = "/sys/class/net/";

  /** A job and the {@link VolumeReconciler} can create the same interfaces. */
  private static final Object CREATING = new Object();

  /** Returns false if nothing had to change. It then starts no program. */
  public boolean create() throws IOException, InterruptedException {
    synchronized (CREATING) {
      List<String> lower = list(vlan.port());
      Optional<String> carrier =
          list(vlan.parent() + "/brif").stream()
              .filter(port -> lower.contains("lower_" + port))
              .findFirst();
      // The kernel sets the port down and up together with the interface below it.
      if (carrier.isPresent()
          && list(vlan.bridge() + "/brif").contains(vlan.port())
          && isUp(vlan.bridge())
          && (isUp(vlan.port()) || !isUp(carrier.get()))) {
        return false;
      }
      String uplink = uplink();
      if (carrier.isEmpty() && !lower.isEmpty()) {
        tools.run("ip", "link", "delete", "dev", vlan.port()); // The bridge has got another uplink.
      }
      add(vlan.port(), "link", uplink, "type", "vlan", "id", Integer.toString(vlan.tag()));
      add(vlan.bridge(), "type", "bridge", "forward_delay", "0");
      tools.run("ip", "link", "set", "dev", vlan.port(), "master", vlan.bridge());
      return true;
    }
  }

  private void add(String name, String... options) throws IOException, InterruptedException {
    if (list(name).isEmpty()) {
      tools.run(
          Stream.concat(Stream.of("ip", "link", "add", "name", name), Stream.of(options)).toList());
    }
    // The server must not get an address in the guests' network.
    tools.run("sysctl", "--ignore", "--write", "net/ipv6/conf/" + name + "/disable_ipv6=1");
    tools.run("ip", "link", "set", "dev", name, "up");
  }

  /**
   * The port that carries the VLAN. Fails if the new interface would take frames from another one.
   */
  public String uplink() throws IOException, InterruptedException {
    List<String> ports = new ArrayList<>();
    for (String port : list(vlan.parent() + "/brif")) {
      if (!NetworkBridges.isInternalPort(port, list(port))) {
        ports.add(port);
      }
    }
    if (ports.size() != 1) {
      throw unusable("it needs exactly one network port or bond, but has " + ports.size());
    }
    if (tools
        .host()
        .read(NET + vlan.parent() + "/bridge/vlan_filtering")
        .orElse("")
        .strip()
        .equals("1")) {
      throw unusable("it filters VLANs itself");
    }
    // The columns are the interface, its tag and its parent.
    for (String line : tools.host().read("/proc/net/vlan/config").orElse("").lines().toList()) {
      String[] other = line.strip().split(" *\\| *", -1);
      if (other[0].equals(ports.getFirst())) {
        throw unusable("its port " + other[0] + " already adds a tag");
      } else if (other.length == 3
          && !other[0].equals(vlan.port())
          && other[1].equals(Integer.toString(vlan.tag()))
          && List.of(vlan.parent(), ports.getFirst()).contains(other[2])) {
        throw unusable("the server's interface " + other[0] + " already has that tag");
      }
    }
    return ports.getFirst();
  }

  private boolean isUp(String name) throws IOException, InterruptedException {
    return Integer.decode(tools.host().read(NET + name + "/flags").orElse("0").strip()) % 2 == 1;
  }

  private List<String> list(String path) throws IOException, InterruptedException {
    return tools.host().list(NET + path);
  }

  private IOException unusable(String reason) {
    return new IOException(
        "the bridge %s cannot carry VLAN %d, because %s; see \"Use a VLAN\" in docs/guides/vms/create-and-change.md"
            .formatted(vlan.parent(), vlan.tag(), reason));
  }
}
