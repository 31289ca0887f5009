package ha.setup.preflight;

import ha.api.NodeCheckup;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/**
 * The facts that two servers exchange as JSON during a join. They contain no secret.
 *
 * @param name the output of {@code uname -n}
 * @param version the product version
 * @param needsFormat the oldest supported protocol and log format
 * @param knowsFormat the latest supported format
 * @param uuid the system UUID from the firmware, which only root can read
 * @param addresses all except loopback, in the order in which they are proposed as links
 * @param watchdogs the watchdog devices
 * @param bmc the host's own BMC, if the kernel has a driver for it
 * @param freeBytes the free space for the cluster state
 * @param former the host's previous setup
 */
public record HostFacts(
    String name,
    String version,
    int needsFormat,
    int knowsFormat,
    Optional<String> uuid,
    List<OwnAddress> addresses,
    List<WatchdogFound> watchdogs,
    Optional<OwnBmc> bmc,
    long freeBytes,
    FormerSetup former) {
  public HostFacts {
    addresses = List.copyOf(addresses);
    watchdogs = List.copyOf(watchdogs);
  }

  /**
   * An address of this host.
   *
   * @param port name of the network interface, as in {@code eth0}
   * @param prefix the prefix length
   * @param mtu the MTU in bytes
   * @param lent true for a dynamic address, such as one from DHCP
   * @param unfit why it cannot be used as a link; empty if it can
   */
  public record OwnAddress(
      String port, String address, int prefix, int mtu, boolean lent, Optional<String> unfit) {
    NodeCheckup.LinkInterface asLink(int number) {
      return new NodeCheckup.LinkInterface(number, port, address, mtu);
    }

    /** Whether another address is in its network. */
    public boolean neighbours(InetAddress other) {
      byte[] a = InetAddress.ofLiteral(address).getAddress();
      byte[] b = other.getAddress();
      boolean same = a.length == b.length;
      for (int bit = 0; same && bit < prefix; bit++) {
        same = ((a[bit / 8] ^ b[bit / 8]) >> (7 - bit % 8) & 1) == 0;
      }
      return same;
    }
  }

  /**
   * A watchdog.
   *
   * @param device as in {@code /dev/watchdog0}
   * @param identity the driver's name for it; empty if unknown
   * @param user the program that has it open; empty if it is free, or if that is unknown
   */
  public record WatchdogFound(String device, String identity, Optional<String> user) {}

  /**
   * The host's own BMC.
   *
   * @param address its IP address, if it has one
   * @param guid the raw system GUID in hexadecimal, if it reports one
   */
  public record OwnBmc(Optional<String> address, Optional<String> guid) {}

  /**
   * The traces of a previous setup.
   *
   * @param node the node name in had.yaml
   * @param cluster the cluster name in the replicated log, or else in the cluster file
   * @param nodes the nodes of that cluster
   * @param key whether a cluster key exists
   * @param ledger whether a replicated log exists that has a configuration or is unreadable
   */
  public record FormerSetup(
      Optional<String> node,
      Optional<String> cluster,
      List<String> nodes,
      boolean key,
      boolean ledger) {
    public FormerSetup {
      nodes = List.copyOf(nodes);
    }
  }
}
