package ha.setup.preflight;

import ha.api.NodeCheckup;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/**
 * What one machine tells another before both are nodes. Holds no secret; goes as JSON.
 *
 * @param name as {@code uname -n} says
 * @param version of this product
 * @param needsFormat oldest format of daemons and ledger that it works with
 * @param knowsFormat newest that it knows
 * @param uuid of the machine, as its firmware tells; only root may read it
 * @param addresses all but those of loopback, in the order in which they are proposed as links
 * @param watchdogs by their devices
 * @param bmc the machine's own, where the kernel has a driver for it
 * @param freeBytes room for the ledger
 * @param former what it was set up as already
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
   * An address of this machine.
   *
   * @param port name of the network interface, as in {@code eth0}
   * @param prefix bits of the network
   * @param mtu bytes of the longest packet
   * @param lent it came from a DHCP server, or the like, and may change
   * @param unfit why it is no link; empty if it may be one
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
   * @param identity what its driver calls it; empty if unknown
   * @param user the program that has it open; empty if it is free, or nobody could look
   */
  public record WatchdogFound(String device, String identity, Optional<String> user) {}

  /**
   * The machine's own BMC.
   *
   * @param address in its network; empty if it has none
   * @param guid hexadecimal, as it came; empty if it tells none
   */
  public record OwnBmc(Optional<String> address, Optional<String> guid) {}

  /**
   * What was set up here before.
   *
   * @param node name in had.yaml
   * @param cluster name in the ledger, or else in the cluster file
   * @param nodes those of that cluster
   * @param key there is a cluster's key
   * @param ledger there is a ledger with definitions, or one that cannot be read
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
