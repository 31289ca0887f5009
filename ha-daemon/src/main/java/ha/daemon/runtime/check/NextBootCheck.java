package ha.daemon.runtime.check;

import ha.agents.vm.HostQueries;
import ha.core.controller.state.HostProblem;
import ha.host.ToolQuery;
import ha.host.ToolText;
import ha.membership.links.KeyStore;
import ha.membership.links.LinksException;
import ha.model.system.OptionalFiles;
import ha.model.yaml.NodeConfig;
import ha.model.yaml.NodeConfigReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads what the server needs to rejoin after a reboot or a fence. */
record NextBootCheck(NodeConfig running) implements ReadinessCheck {
  private static final String UNIT = "/etc/systemd/system/had.service";
  private static final String IMAGE = "vmlinuz-";
  private static final String INTERFACES = "/etc/network/interfaces";
  private static final String QEMU_CONF = "/etc/libvirt/qemu.conf";
  private static final Pattern ACCOUNT =
      Pattern.compile("(?m)^\\s*(user|group)\\s*=\\s*[\"']([^\"'+0-9][^\"']*)[\"']");
  private static final Pattern NUMBER = Pattern.compile("([0-9]{1,9})");

  @Override
  public Optional<String> inputs(CheckedServer server) {
    String modules = "/lib/modules/" + newestKernel(server).orElse("");
    return Optional.of(
        server.fingerprint(
            running.file().toAbsolutePath().toString(),
            running.keyFile().toAbsolutePath().toString(),
            UNIT,
            "/etc/modprobe.d/*",
            modules + "/modules.dep.bin",
            modules + "/kernel/drivers/block/drbd/*",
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
    return daemon(server).or(() -> module).or(() -> network).or(() -> libvirt);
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

  /**
   * Boot loaders choose the highest version by default. Without any image, this is the running
   * kernel.
   */
  private static Optional<String> newestKernel(CheckedServer server) {
    return OptionalFiles.entries(server.at("/boot"), IMAGE + "[1-9]*").stream()
        .map(image -> image.getFileName().toString().substring(IMAGE.length()))
        .filter(version -> Files.isDirectory(server.at("/lib/modules/" + version)))
        .max(Comparator.comparing(NextBootCheck::numbers, Arrays::compare))
        .or(() -> OptionalFiles.text(server.at("/proc/sys/kernel/osrelease")));
  }

  private static int[] numbers(String version) {
    return ToolText.found(NUMBER, version).mapToInt(Integer::parseInt).toArray();
  }

  private static Optional<HostProblem> module(CheckedServer server)
      throws IOException, InterruptedException {
    String kernel =
        newestKernel(server).orElseThrow(() -> new IOException("the kernel version is unknown"));
    Optional<String> cause;
    try {
      cause =
          server
              .query(
                  ToolQuery.lines(
                      List.of("modprobe", "--show-depends", "--set-version=" + kernel, "drbd")))
              .stream()
              .flatMap(step -> obstacle(server, step).stream())
              .findFirst();
    } catch (HostQueries.QueryFailed e) {
      cause = Optional.of(String.valueOf(e.getMessage()));
    }
    return cause.flatMap(text ->
        CheckedServer.problem(
            "the kernel " + kernel + " could not load DRBD after a reboot: " + text,
            "install the DRBD module for that kernel, and check /etc/modprobe.d"));
  }

  private static Optional<String> obstacle(CheckedServer server, String step) {
    String[] words = step.split(" ", 3);
    if (words[0].equals("insmod") && Files.notExists(server.at(words[1]))) {
      return Optional.of(words[1] + " does not exist");
    }
    return step.matches("install (\\S*/)?(true|false)\\b.*")
        ? Optional.of("an 'install' rule disables the module")
        : Optional.empty();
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
