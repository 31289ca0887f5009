package ha.setup.preflight;

import ha.setup.preflight.HostFacts.FormerSetup;
import ha.setup.preflight.HostFacts.OwnAddress;
import ha.setup.preflight.HostFacts.OwnBmc;
import java.util.List;
import java.util.Optional;

/** Facts of machines for tests. */
public final class Machines {
  private Machines() {}

  /** A machine with those addresses, on which nothing was set up. */
  public static HostFacts of(String name, OwnAddress... addresses) {
    return of(name, 2, addresses);
  }

  /** The same, with the newest format that its version supports. */
  public static HostFacts of(String name, int format, OwnAddress... addresses) {
    return new HostFacts(
        name,
        "1.0",
        0,
        format,
        Optional.empty(),
        List.of(addresses),
        List.of(),
        Optional.empty(),
        1L << 40,
        new FormerSetup(Optional.empty(), Optional.empty(), List.of(), false, false));
  }

  public static HostFacts withWatchdog(HostFacts m, String identity) {
    return new HostFacts(
        m.name(),
        m.version(),
        m.needsFormat(),
        m.knowsFormat(),
        m.uuid(),
        m.addresses(),
        List.of(new HostFacts.WatchdogFound("/dev/watchdog0", identity, Optional.empty())),
        m.bmc(),
        m.freeBytes(),
        m.former());
  }

  static HostFacts numbered(HostFacts m, String uuid, Optional<OwnBmc> bmc) {
    return new HostFacts(
        m.name(),
        m.version(),
        m.needsFormat(),
        m.knowsFormat(),
        Optional.of(uuid),
        m.addresses(),
        m.watchdogs(),
        bmc,
        m.freeBytes(),
        m.former());
  }

  static HostFacts inCluster(HostFacts m, String... nodes) {
    return new HostFacts(
        m.name(),
        m.version(),
        m.needsFormat(),
        m.knowsFormat(),
        m.uuid(),
        m.addresses(),
        m.watchdogs(),
        m.bmc(),
        m.freeBytes(),
        new FormerSetup(Optional.of(m.name()), Optional.of("cluster"), List.of(nodes), true, true));
  }

  /** An address that may be a link. */
  public static OwnAddress at(String port, String address, int prefix, int mtu) {
    return new OwnAddress(port, address, prefix, mtu, false, Optional.empty());
  }
}
