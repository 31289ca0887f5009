package ha.setup.preflight;

import ha.api.Product;
import ha.membership.agreement.Build;
import ha.model.NodeName;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.message.Code;
import ha.setup.preflight.HostFacts.OwnAddress;
import ha.setup.preflight.HostFacts.OwnBmc;
import ha.setup.preflight.HostFacts.WatchdogFound;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The result of one host's preflight checks.
 *
 * @param concerns the issues that do not depend on another server
 */
public record HostPreflight(HostFacts facts, List<PreflightIssue> concerns) {
  /** The log is usually a few megabytes, but rewriting it needs space for a second copy. */
  private static final long TOO_LITTLE = 100L << 20;

  private static final long LITTLE = 1L << 30;

  public HostPreflight {
    concerns = List.copyOf(concerns);
  }

  /** Omits the advice to load softdog, because the daemon then loads it. */
  public List<PreflightIssue> concernsWithAutomaticWatchdog() {
    return concerns.stream()
        .filter(issue -> !adviceToLoadSoftdog().equals(Optional.of(issue)))
        .toList();
  }

  public Optional<PreflightIssue> adviceToLoadSoftdog() {
    Optional<Code> watchdog = Optional.of(SetupCode.WATCHDOG_UNAVAILABLE.code());
    return concerns.stream()
        .filter(issue -> facts.watchdogs().isEmpty() && issue.code().equals(watchdog))
        .findFirst();
  }

  /**
   * Checks the local host, which can take a few seconds.
   *
   * @param config the daemon's configuration file, which need not exist
   */
  public static HostPreflight here(Path config) {
    return of(FactSource.here(), config);
  }

  static HostPreflight of(FactSource source, Path config) {
    List<PreflightIssue> concerns = new ArrayList<>();
    String name = source.text("/proc/sys/kernel/hostname").orElse("");
    name(name).ifPresent(concerns::add);
    PreviousSetupCheck former = PreviousSetupCheck.of(source, config, name);
    concerns.addAll(former.concerns());
    List<OwnAddress> addresses = List.of();
    try {
      addresses = LocalNetworks.of(source, moved(former.definitions()));
      concerns.addAll(networks(source, addresses));
    } catch (FactSource.ToolFailure e) {
      concerns.add(
          PreflightIssue.refuses(
              SetupCode.NO_USABLE_ADDRESS,
              "the addresses of this server cannot be read: " + e.getMessage(),
              e.remedy()));
    }
    List<WatchdogFound> watchdogs = Watchdogs.of(source);
    concerns.addAll(Watchdogs.concerns(source, watchdogs));
    Optional<OwnBmc> bmc = bmc();
    if (bmc.isEmpty()) {
      concerns.addAll(withoutDriver(source));
    }
    long free = room(former.state());
    room(former.state(), free).ifPresent(concerns::add);
    Build build = Build.of(Product.version());
    HostFacts facts =
        new HostFacts(
            name,
            build.version(),
            build.needs(),
            build.knows(),
            source.text("/sys/class/dmi/id/product_uuid"),
            addresses,
            watchdogs,
            bmc,
            free,
            former.setup());
    return new HostPreflight(facts, concerns);
  }

  /** Possible virtual IPs: all resource parameter values that are not a node's link address. */
  private static Set<String> moved(Optional<Definitions> definitions) {
    Set<String> moved = new TreeSet<>();
    definitions.ifPresent(d -> {
      d.primitives().stream()
          .flatMap(p -> AttributeSet.withoutRule(p.parameters()).values().stream())
          .forEach(value -> moved.add(value.split("[%/]", 2)[0]));
      d.nodes().values().forEach(node -> moved.removeAll(node.links()));
    });
    return moved;
  }

  private static Optional<PreflightIssue> name(String name) {
    if (name.isEmpty() || name.startsWith("localhost") || !isName(name)) {
      return Optional.of(
          PreflightIssue.refuses(
              SetupCode.HOST_NAME_NOT_UNIQUE,
              "this server's host name is '" + name + "', which is not unique",
              "hostnamectl set-hostname NAME"));
    }
    return Optional.empty();
  }

  private static boolean isName(String name) {
    try {
      return !new NodeName(name).value().isEmpty();
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private static List<PreflightIssue> networks(FactSource source, List<OwnAddress> addresses) {
    List<OwnAddress> links = addresses.stream().filter(a -> a.unfit().isEmpty()).toList();
    List<PreflightIssue> concerns = new ArrayList<>();
    if (links.isEmpty()) {
      concerns.add(
          PreflightIssue.refuses(
              SetupCode.NO_USABLE_ADDRESS,
              "this server has no address that can be used as a cluster link",
              "give an interface a static address"));
    } else if (links.size() == 1) {
      concerns.add(
          PreflightIssue.warns(
              SetupCode.SINGLE_NETWORK,
              "there is only one network, so one failed cable or switch disconnects the nodes",
              "connect the servers with a second cable and give that link its own addresses"));
    }
    sharedPort(source, links).ifPresent(concerns::add);
    concerns.addAll(dynamicAddresses(links));
    return concerns;
  }

  static Optional<PreflightIssue> sharedPort(FactSource source, List<OwnAddress> links) {
    Set<String> cables = new TreeSet<>();
    links.forEach(link -> cables.addAll(LocalNetworks.cables(source, link.port())));
    if (links.size() > 1 && cables.size() == 1) {
      return Optional.of(
          PreflightIssue.warns(
              SetupCode.SINGLE_NETWORK,
              "all networks of this server use the same physical port, " + cables.iterator().next(),
              "connect the servers with a second cable and give that link its own addresses"));
    }
    return Optional.empty();
  }

  static List<PreflightIssue> dynamicAddresses(List<OwnAddress> links) {
    return links.stream()
        .filter(OwnAddress::lent)
        .map(link ->
            PreflightIssue.warns(
                SetupCode.DYNAMIC_ADDRESS,
                link.address()
                    + " on "
                    + link.port()
                    + " is assigned by DHCP; the link fails if the address changes",
                "give " + link.port() + " a static address"))
        .toList();
  }

  private static Optional<OwnBmc> bmc() {
    return KernelBmc.open()
        .map(driver -> {
          try (driver) {
            return driver.look();
          }
        });
  }

  /** The firmware lists a BMC in a table of type 38 (SMBIOS 7.39), even without a driver. */
  private static List<PreflightIssue> withoutDriver(FactSource source) {
    return Files.exists(source.at("/sys/firmware/dmi/entries/38-0"))
        ? List.of(
            PreflightIssue.unseen(
                SetupCode.CHECK_SKIPPED,
                "this server has a BMC, but the kernel's IPMI driver is not available",
                "as root, run: modprobe -a ipmi_si ipmi_devintf"))
        : List.of();
  }

  static long room(Path directory) {
    Path there = directory;
    while (!Files.exists(there) && there.getParent() != null) {
      there = there.getParent();
    }
    try {
      return Files.getFileStore(there).getUsableSpace();
    } catch (IOException e) {
      return Long.MAX_VALUE;
    }
  }

  static Optional<PreflightIssue> room(Path directory, long free) {
    String cause = "there are only " + (free >> 20) + " MiB free for " + directory;
    String remedy = "free some space, or change state-directory in had.yaml";
    return free < TOO_LITTLE
        ? Optional.of(PreflightIssue.refuses(SetupCode.LOW_DISK_SPACE, cause, remedy))
        : free < LITTLE
            ? Optional.of(PreflightIssue.warns(SetupCode.LOW_DISK_SPACE, cause, remedy))
            : Optional.empty();
  }
}
