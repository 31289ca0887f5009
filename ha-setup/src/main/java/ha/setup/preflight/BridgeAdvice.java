package ha.setup.preflight;

import ha.setup.preflight.FactSource.ToolFailure;
import ha.setup.preflight.HostFacts.OwnAddress;
import ha.setup.preflight.InterfacesFile.InterfacesStanza;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Moves the addresses in a port's ifupdown entries to a new bridge. A wrong file would disconnect
 * the server, so an entry with anything unknown is left to the owner.
 */
record BridgeAdvice(
    FactSource source, String port, InterfacesFile file, Optional<DhcpLease> lease) {
  static final String BRIDGE = "br0";

  private static final Pattern METHOD =
      Pattern.compile("iface \\S+ (inet6? (static|dhcp|manual)|inet6 auto)");
  private static final Pattern PORT_OPTION =
      Pattern.compile(
          "((bond|vlan|ethernet|link|offload|hardware)[-_]\\S+|slaves|mtu|hwaddress|description) .*"
              + "|(pre-|post-)?up +(\\S*/)?ethtool [^;&|]*");
  private static final Pattern BRIDGE_OPTION =
      Pattern.compile(
          "(address|netmask|network|broadcast|gateway|pointopoint|metric|scope|accept[-_]ra|autoconf|privext|preferred-lifetime|(dns|dad)[-_]\\S+)"
              + " .*|((post-)?up|(pre-)?down) +(\\S*/)?(ip( -[46])?"
              + " (route|rule|addr|address)|route) [^;&|]*(\\|\\| *true)?");
  private static final Pattern DHCP_OPTION =
      Pattern.compile("(hostname|leasetime|vendor|client) .*");
  private static final Pattern SECRET = Pattern.compile("(?i)psk|pass|secret|key|token");

  /**
   * @param addresses the addresses of the LAN port, of which there is at least one
   */
  static NetworkAdvice of(FactSource source, List<InterfacesFile> all, List<OwnAddress> addresses) {
    String port = addresses.getFirst().port();
    List<InterfacesStanza> stanzas = all.stream().flatMap(file -> file.stanzas().stream()).toList();
    if (all.stream().anyMatch(file -> file.configures(BRIDGE))) {
      return NetworkAdvice.note(
          ("The bridge %s is configured, but does not exist. If a reboot does not create it, run:"
                  + " journalctl -b -u networking")
              .formatted(BRIDGE));
    }
    List<InterfacesFile> files = all.stream().filter(file -> file.configures(port)).toList();
    if (files.stream().allMatch(file -> file.entriesOf(port).isEmpty())) {
      return byHand(port, InterfacesFile.MAIN + " has no entry for it");
    } else if (files.size() > 1) {
      return byHand(port, "several files configure it");
    } else if (stanzas.stream().anyMatch(stanza -> stanza.iface().startsWith(port + ":"))) {
      return byHand(port, "it has an alias interface");
    } else if (!Files.exists(source.at("/usr/sbin/brctl"))) {
      return NetworkAdvice.note(
          "VMs need a bridge. To get the commands that create it, first run: apt install"
              + " bridge-utils");
    }
    InterfacesFile file = files.getFirst();
    if (file.entriesOf(port).stream().noneMatch(BridgeAdvice::usesDhcp)) {
      return new BridgeAdvice(source, port, file, Optional.empty()).advice();
    }
    Optional<OwnAddress> own =
        addresses.stream().filter(a -> !a.address().contains(":")).findFirst();
    try {
      return own.isEmpty()
          ? byHand(port, "it has no address from DHCP")
          : new BridgeAdvice(source, port, file, Optional.of(DhcpLease.of(source, own.get())))
              .advice();
    } catch (ToolFailure e) {
      return byHand(port, String.valueOf(e.getMessage()));
    }
  }

  private static NetworkAdvice byHand(String port, String reason) {
    return NetworkAdvice.note(
        ("VMs need a bridge. The setup cannot convert the settings of %s, because %s. See \"Create"
                + " a bridge\" in docs/guides/install.md.")
            .formatted(port, reason));
  }

  private static boolean usesDhcp(InterfacesStanza entry) {
    return entry.words().containsAll(List.of("inet", "dhcp"));
  }

  private NetworkAdvice advice() {
    Optional<String> obstacle = obstacle();
    if (obstacle.isPresent()) {
      return byHand(port, obstacle.get());
    }
    return NetworkAdvice.note(
            ("VMs need a bridge. The new bridge %s takes over the addresses of %s. Firewall rules"
                    + " that name %2$s must then name %1$s.")
                .formatted(BRIDGE, port))
        .and(
            NetworkAdvice.command(
                "cp --backup=numbered " + file.path() + " /var/backups/interfaces.before-bridge"))
        .and(NetworkAdvice.command("cat >" + file.path(), newFile()))
        .and(lease.map(DhcpLease::advice).orElse(NetworkAdvice.NONE));
  }

  private Optional<String> obstacle() {
    if (file.stanzas().stream().flatMap(s -> s.lines().stream()).anyMatch(SECRET.asPredicate())) {
      return Optional.of(file.path() + " may contain a secret, which must not be printed");
    } else if (lease.filter(DhcpLease::hasLocalResolver).isPresent()) {
      return Optional.of("a local resolver hides the name servers from DHCP");
    }
    return file.entriesOf(port).stream()
        .flatMap(entry ->
            Stream.concat(Stream.of(String.join(" ", entry.words())), entry.options().stream()))
        .filter(line ->
            Stream.of(METHOD, PORT_OPTION, BRIDGE_OPTION, DHCP_OPTION)
                .noneMatch(known -> known.matcher(line).matches()))
        .findFirst()
        .map(line -> "it does not know the line '" + line + "'");
  }

  /** The bridge comes last, because ifup starts the interfaces in the order of the file. */
  private List<String> newFile() {
    List<String> portOptions = options(PORT_OPTION).distinct().toList();
    // A VLAN needs no options, but must exist before the bridge can copy its MAC address.
    boolean keepsEntry =
        !portOptions.isEmpty() || !LocalNetworks.cables(source, port).equals(Set.of(port));
    boolean auto = file.stanzas().stream().anyMatch(s -> s.is("auto") && s.starts(port));
    InterfacesStanza firstEntry = file.entriesOf(port).getFirst();
    List<String> lines = new ArrayList<>();
    for (InterfacesStanza stanza : file.stanzas()) {
      if (stanza.iface().equals(port)) {
        if (keepsEntry && stanza.equals(firstEntry)) {
          if (!auto) {
            lines.add("auto " + port);
          }
          lines.addAll(entry(port + " inet manual", portOptions));
        }
        lines.addAll(stanza.comments());
      } else if (stanza.starts(port) && !(keepsEntry && stanza.is("auto"))) {
        List<String> rest = stanza.words().stream().filter(word -> !word.equals(port)).toList();
        if (rest.size() > 1) {
          lines.add(String.join(" ", rest));
        }
        lines.addAll(stanza.comments());
      } else {
        lines.addAll(stanza.lines());
      }
    }
    lines.add("");
    lines.addAll(bridgeEntries());
    return lines;
  }

  private List<String> bridgeEntries() {
    // The switch, a firewall or the DHCP reservation may know the port's MAC address.
    List<String> linkOptions =
        new ArrayList<>(List.of("bridge_ports " + port, "bridge_hw " + port));
    lease
        .flatMap(DhcpLease::mtu)
        .map(mtu -> "mtu " + mtu)
        .or(() -> options(Pattern.compile("mtu .*")).findFirst())
        .ifPresent(linkOptions::add);
    List<String> lines = new ArrayList<>(List.of("auto " + BRIDGE));
    for (InterfacesStanza entry : file.entriesOf(port)) {
      List<String> options = new ArrayList<>();
      String method = entry.words().get(3);
      if (usesDhcp(entry)) {
        method = "static";
        options.addAll(lease.orElseThrow().options());
      }
      entry.options().stream()
          .filter(BRIDGE_OPTION.asMatchPredicate())
          .map(option -> option.replaceAll("(?<=[ %])" + Pattern.quote(port) + "(?= |$)", BRIDGE))
          .forEach(options::add);
      // The first entry creates the bridge.
      options.addAll(linkOptions);
      linkOptions.clear();
      lines.addAll(entry(BRIDGE + " " + entry.words().get(2) + " " + method, options));
    }
    return lines;
  }

  private Stream<String> options(Pattern kind) {
    return file.entriesOf(port).stream()
        .flatMap(entry -> entry.options().stream())
        .filter(kind.asMatchPredicate());
  }

  private static List<String> entry(String head, List<String> options) {
    return Stream.concat(Stream.of("iface " + head), options.stream().map(line -> "    " + line))
        .toList();
  }
}
