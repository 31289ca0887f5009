package ha.setup.preflight;

import ha.api.DoctorFinding;
import ha.api.LastBackup;
import ha.api.NodeCheckup;
import ha.api.NodeCheckup.CertificateExpiry;
import ha.api.NodeCheckup.LinkInterface;
import ha.fencing.FenceTopology;
import ha.model.definition.AutomaticWatchdogs;
import ha.model.definition.Definitions;
import ha.model.definition.MigrationSettings;
import ha.model.definition.NodeDefinition;
import ha.model.definition.PairTopology;
import ha.model.message.Fix;
import ha.model.yaml.HostName;
import ha.model.yaml.NodeConfig;
import ha.model.yaml.syntax.FindingCode;
import ha.setup.preflight.FactSource.ToolFailure;
import ha.setup.preflight.HostFacts.OwnAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The preflight checks of a host whose daemon is running. They do not open the watchdog, the
 * cluster's port or the cluster state, and they examine only the networks that the cluster uses.
 */
public final class LiveHost {
  private static final Pattern ROOT_USER = Pattern.compile("(?m)^Uid:\\s+\\d+\\s+0\\s");

  private final FactSource source;
  private final NodeConfig config;
  private final Definitions definitions;
  private final List<PreflightIssue> issues = new ArrayList<>();

  LiveHost(FactSource source, NodeConfig config, Definitions definitions) {
    this.source = source;
    this.config = config;
    this.definitions = definitions;
  }

  /** For one checkup of this host. */
  public static LiveHost here(NodeConfig config, Definitions definitions) {
    return new LiveHost(FactSource.here(), config, definitions);
  }

  /**
   * Runs the checks, which may block.
   *
   * @param ofDaemon the findings of the daemon's own checks
   * @param console the expiry of the web console's certificate, if it is not renewed automatically
   */
  public NodeCheckup check(List<DoctorFinding> ofDaemon, Optional<Instant> console) {
    List<CertificateExpiry> certificates = new ArrayList<>();
    console.ifPresent(end -> certificates.add(new CertificateExpiry(Optional.empty(), end)));
    timeSync();
    Path state = source.at(config.stateDirectory());
    HostPreflight.room(config.stateDirectory(), HostPreflight.room(state)).ifPresent(issues::add);
    SortedMap<Integer, OwnAddress> addresses = linkAddresses();
    issues.addAll(HostPreflight.dynamicAddresses(List.copyOf(addresses.values())));
    List<LinkInterface> links = new ArrayList<>();
    SortedMap<String, String> software = new TreeMap<>();
    if (!definitions.witnesses().contains(config.node())) {
      addresses.forEach((number, own) -> links.add(own.asLink(number)));
      HostPreflight.sharedPort(source, List.copyOf(addresses.values())).ifPresent(issues::add);
      watchdog();
      softdog();
      otherManagers();
      migrationNetwork();
      software.putAll(SoftwareVersions.of(source, issues::add));
      certificates.addAll(DeviceCertificates.of(definitions, config.node(), issues::add));
    }
    List<DoctorFinding> findings = new ArrayList<>(ofDaemon);
    hostName().ifPresent(findings::add);
    issues.forEach(issue -> findings.add(issue.asFinding()));
    return new NodeCheckup(
        Instant.now(), findings, links, software, certificates, LastBackup.read(state));
  }

  private Optional<DoctorFinding> hostName() {
    return source
        .text("/proc/sys/kernel/hostname")
        .filter(name -> !new HostName(name).isOf(config.node().value()))
        .map(name ->
            DoctorFinding.warning(
                FindingCode.HOSTNAME_MISMATCH,
                "the host name is " + name + ", which differs from the node name",
                Fix.run("hostnamectl", "set-hostname", config.node())));
  }

  /** The property comes from the kernel, so it does not depend on a particular NTP client. */
  private void timeSync() {
    try {
      String synced = source.output("timedatectl", "show", "--property=NTPSynchronized", "--value");
      if (!synced.strip().equals("yes")) {
        issues.add(
            PreflightIssue.warns(
                SetupCode.TIME_NOT_SYNCHRONIZED,
                "the clock is not synchronized with a time server",
                "install an NTP client such as chrony, then run: timedatectl set-ntp true"));
      }
    } catch (ToolFailure e) {
      issues.add(e.skipped("the time synchronization"));
    }
  }

  private SortedMap<Integer, OwnAddress> linkAddresses() {
    SortedMap<Integer, OwnAddress> found = new TreeMap<>();
    NodeDefinition node = definitions.nodes().get(config.node());
    List<String> links = node == null ? List.of() : node.links();
    try {
      List<OwnAddress> all = LocalNetworks.of(source, Set.of());
      for (int i = 0; i < links.size(); i++) {
        int number = i;
        linkAddress(links.get(i), all).ifPresent(own -> found.put(number, own));
      }
    } catch (ToolFailure e) {
      issues.add(e.skipped("the network interfaces"));
    }
    return found;
  }

  private Optional<OwnAddress> linkAddress(String link, List<OwnAddress> all) {
    String cause = "no interface has this address";
    try {
      List<InetAddress> addresses = List.of(InetAddress.getAllByName(link));
      Optional<OwnAddress> own =
          all.stream()
              .filter(a -> addresses.contains(InetAddress.ofLiteral(a.address())))
              .findFirst();
      if (own.isPresent() || addresses.getFirst().isLoopbackAddress()) {
        return own;
      } else if (addresses.getFirst().isLinkLocalAddress()) {
        cause = "the address is link-local";
      }
    } catch (UnknownHostException e) {
      cause = "the name cannot be resolved";
    }
    issues.add(
        PreflightIssue.unseen(
            SetupCode.CHECK_SKIPPED,
            "cannot check the link " + link + ": " + cause,
            "compare the node's links with the output of: ip address"));
    return Optional.empty();
  }

  private void migrationNetwork() {
    if (MigrationSettings.of(definitions).privateNetwork().isEmpty()) {
      return;
    }
    try {
      List<String> own =
          LocalNetworks.of(source, Set.of()).stream().map(OwnAddress::address).toList();
      issues.addAll(new MigrationNetworkCheck(definitions, config.node()).run(own));
    } catch (ToolFailure e) {
      issues.add(e.skipped("the migration network"));
    }
  }

  /** A daemon does not start unless it can open its configured watchdog. */
  private void watchdog() {
    if (config.watchdog().isEmpty()
        && AutomaticWatchdogs.timeout(definitions, config.node()).isEmpty()) {
      issues.add(
          Watchdogs.concerns(source, Watchdogs.of(source)).stream()
              .findFirst()
              .orElse(
                  PreflightIssue.warns(
                      SetupCode.WATCHDOG_UNAVAILABLE,
                      "the server has a watchdog, but the daemon does not use it",
                      Watchdogs.CONFIGURE)));
    }
  }

  private void softdog() {
    NodeDefinition node = definitions.nodes().get(config.node());
    if (node != null
        && !FenceTopology.levels(definitions, node.name()).isEmpty()
        && !PairTopology.hasPowerLevel(definitions, node)) {
      SoftdogFence.check(node.name().value(), Watchdogs.of(source)).ifPresent(issues::add);
    }
  }

  private void otherManagers() {
    issues.addAll(OtherManagers.of(source, definitions.primitives()));
    if (!ROOT_USER.matcher(source.text("/proc/self/status").orElse("")).find()) {
      issues.add(
          PreflightIssue.unseen(
              SetupCode.CHECK_SKIPPED,
              "cannot check which VMs start at boot: the daemon does not run as root",
              "run the daemon as root"));
    }
  }
}
