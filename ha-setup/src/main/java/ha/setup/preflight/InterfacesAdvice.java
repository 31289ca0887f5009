package ha.setup.preflight;

import ha.model.system.OptionalFiles;
import ha.setup.preflight.FactSource.ToolFailure;
import ha.setup.preflight.HostFacts.OwnAddress;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** The entries that Debian's {@code /etc/network/interfaces} lacks for VMs. */
record InterfacesAdvice(FactSource source, List<OwnAddress> addresses, List<InterfacesFile> files) {
  /**
   * @param number the last byte of the proposed address on the direct cable
   */
  static NetworkAdvice of(FactSource source, int number, boolean directLink) {
    try {
      return new InterfacesAdvice(
              source, LocalNetworks.of(source, Set.of()), InterfacesFile.all(source))
          .advice(number, directLink);
    } catch (ToolFailure e) {
      return NetworkAdvice.NONE; // The preflight checks have reported this.
    }
  }

  private NetworkAdvice advice(int number, boolean directLink) {
    List<OwnAddress> links = addresses.stream().filter(own -> own.unfit().isEmpty()).toList();
    if (links.isEmpty()) {
      return NetworkAdvice.NONE;
    }
    String lan = links.getFirst().port();
    NetworkAdvice advice =
        VmReadiness.bridges(source).isEmpty()
            ? BridgeAdvice.of(
                source, files, addresses.stream().filter(own -> own.port().equals(lan)).toList())
            : NetworkAdvice.NONE;
    return directLink && links.size() == 1 ? advice.and(directLink(lan, number)) : advice;
  }

  private NetworkAdvice directLink(String lan, int number) {
    List<String> ports = freePorts();
    // The owner may have added the entry, and not yet rebooted.
    if (ports.isEmpty() || ports.stream().anyMatch(this::hasStaticEntry)) {
      return NetworkAdvice.NONE;
    }
    boolean taken =
        addresses.stream().anyMatch(own -> own.neighbours(InetAddress.ofLiteral("192.168.9.1")));
    String address = (taken ? "172.29.9." : "192.168.9.") + number + "/24";
    String note =
        "%s needs an address, such as %s. The unused ports are: %s."
            .formatted(
                number > 2
                    ? "Connect the second link of all servers to a switch. That link"
                    : "A direct cable between the servers",
                address,
                String.join(", ", ports));
    String port = ports.getFirst();
    // Another program may manage the network.
    if (isConfigured(port) || !(isConfigured(lan) || isConfigured(BridgeAdvice.BRIDGE))) {
      return NetworkAdvice.note(note);
    }
    String choice = " If the cable is not in " + port + ", change that name in the last command.";
    return NetworkAdvice.note(ports.size() == 1 ? note : note + choice)
        .and(
            NetworkAdvice.command(
                "cat >>" + InterfacesFile.MAIN,
                List.of(
                    "",
                    "auto " + port,
                    "iface " + port + " inet static",
                    "    address " + address)));
  }

  private boolean isConfigured(String port) {
    return files.stream().anyMatch(file -> file.configures(port));
  }

  private boolean hasStaticEntry(String port) {
    return files.stream()
        .flatMap(file -> file.entriesOf(port).stream())
        .anyMatch(entry -> entry.words().contains("static"));
  }

  /** The wired ports that have no address, and carry no bridge, bond or VLAN. */
  private List<String> freePorts() {
    return source.in("/sys/class/net").stream()
        .filter(port -> Files.exists(port.resolve("device")))
        .filter(port ->
            OptionalFiles.entries(port, "upper_*").isEmpty()
                && !Files.exists(port.resolve("wireless")))
        .map(Path::getFileName)
        .map(String::valueOf)
        .filter(name -> addresses.stream().noneMatch(own -> own.port().equals(name)))
        .toList();
  }
}
