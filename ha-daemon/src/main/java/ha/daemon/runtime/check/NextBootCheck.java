package ha.daemon.runtime.check;

import ha.agents.vm.HostQueries;
import ha.core.controller.state.HostProblem;
import ha.host.ToolQuery;
import ha.membership.links.KeyStore;
import ha.membership.links.LinksException;
import ha.model.system.OptionalFiles;
import ha.model.yaml.NodeConfig;
import ha.model.yaml.NodeConfigReader;
import ha.storage.host.NextKernel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads what the server needs to rejoin after a reboot or a fence. */
record NextBootCheck(NodeConfig running) implements ReadinessCheck {
  private static final String UNIT = "/etc/systemd/system/had.service";
  private static final String INTERFACES = "/etc/network/interfaces";
  private static final String QEMU_CONF = "/etc/libvirt/qemu.conf";
  private static final Pattern ACCOUNT =
      Pattern.compile("(?m)^\\s*(user|group)\\s*=\\s*[\"']([^\"'+0-9][^\"']*)[\"']");

  @Override
  public Optional<String> inputs(CheckedServer server) {
    String[] modules =
        OptionalFiles.entries(server.at("/lib/modules"), "*").stream()
            .map(directory -> "/lib/modules/" + directory.getFileName())
            .flatMap(
                path -> Stream.of(path + "/modules.dep.bin", path + "/kernel/drivers/block/drbd/*"))
            .toArray(String[]::new);
    return Optional.of(
        server.fingerprintOfFiles(modules)
            + new BootFiles(server).fingerprint()
            + server.fingerprint(
                "/boot/vmlinuz-*",
                running.file().toAbsolutePath().toString(),
                running.keyFile().toAbsolutePath().toString(),
                UNIT,
                "/etc/modprobe.d/*",
                QEMU_CONF,
                "/etc/{passwd,group}",
                INTERFACES,
                INTERFACES + ".d/*"));
  }

  @Override
  public Optional<HostProblem> run(CheckedServer server) throws IOException, InterruptedException {
    Optional<HostProblem> module = module(server);
    Optional<HostProblem> network = network(server);
    Optional<HostProblem> libvirt = libvirt(server);
    Optional<HostProblem> system = new BootFiles(server).problem();
    return daemon(server).or(() -> module).or(() -> network).or(() -> libvirt).or(() -> system);
  }

  /** libvirt reads this file only when it starts, and has no command that validates it. */
  private static Optional<HostProblem> libvirt(CheckedServer server)
      throws IOException, InterruptedException {
    Matcher setting = ACCOUNT.matcher(OptionalFiles.text(server.at(QEMU_CONF)).orElse(""));
    while (setting.find()) {
      String database = setting.group(1).equals("user") ? "passwd" : "group";
      try {
        server.query(ToolQuery.text(List.of("getent", database, "--", setting.group(2))));
      } catch (HostQueries.QueryFailed e) {
        return CheckedServer.problem(
            "libvirt would not start after a reboot: the %s '%s' does not exist"
                .formatted(setting.group(1), setting.group(2)),
            "correct " + QEMU_CONF + " on that node");
      }
    }
    return Optional.empty();
  }

  private Optional<HostProblem> daemon(CheckedServer server) {
    String text = "the daemon would not start after a reboot: ";
    if (OptionalFiles.target(server.at(UNIT)).equals(Optional.of(Path.of("/dev/null")))) {
      return CheckedServer.problem(
          text + "had.service is masked", "run on that node: systemctl unmask had");
    }
    String remedy = "correct that file on " + running.node();
    try {
      NodeConfig next = NodeConfigReader.read(running.file(), _ -> {});
      var _ = new KeyStore(next.keyFile(), next.previousKeyFile()).read();
      return next.node().equals(running.node())
          ? Optional.empty()
          : CheckedServer.problem(text + running.file() + " names the node " + next.node(), remedy);
    } catch (NodeConfigReader.InvalidNodeConfig | LinksException e) {
      return CheckedServer.problem(text + e.getMessage(), remedy);
    }
  }

  private static Optional<HostProblem> module(CheckedServer server)
      throws IOException, InterruptedException {
    return new NextKernel(server.host())
        .drbdProblem()
        .flatMap(text -> CheckedServer.problem(text, NextKernel.REMEDY));
  }

  /** After a syntax error, ifupdown configures no interface at all. */
  private static Optional<HostProblem> network(CheckedServer server)
      throws IOException, InterruptedException {
    try {
      if (Files.exists(server.at(INTERFACES)) && server.host().hasProgram("ifquery")) {
        server.query(ToolQuery.text(List.of("ifquery", "--list", "--all")));
      }
      return Optional.empty();
    } catch (HostQueries.QueryFailed e) {
      return CheckedServer.problem(
          "the network would not start after a reboot: " + e.getMessage(),
          "correct " + INTERFACES + " on that node");
    }
  }
}
