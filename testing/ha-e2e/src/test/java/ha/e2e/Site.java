package ha.e2e;

import ha.e2e.history.Service;
import ha.e2e.history.SharedStorage;
import ha.fencing.disk.FenceDisk;
import ha.membership.links.KeyFile;
import ha.membership.links.LinksException;
import ha.model.NodeName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The directory, addresses, ports and files of a test cluster. */
record Site(
    Path root,
    List<String> nodes,
    int linkPort,
    List<Integer> bmcPorts,
    int webPort,
    Fencing fencing) {
  static final String WEB = "web";
  static final String WEB_ADDRESS = "127.77.4.1";

  /** Long, so that a node on a busy host is not declared lost. */
  static final Duration DETECTION = Duration.ofSeconds(4);

  static final Duration HEARTBEAT = Duration.ofMillis(200);

  private static final String TIMES =
      "heartbeat: "
          + HEARTBEAT.toMillis()
          + "ms, lease: 3200ms, detection: "
          + DETECTION.toSeconds()
          + "s, fence-delay: 2s, fence-timeout: ";

  private static final List<String> NAMES =
      List.of("alice", "bob", "carol", "dave", "erin", "frank", "grace", "heidi");

  /** How nodes are fenced. */
  enum Fencing {
    /** Each has a BMC. */
    BMC,
    /** Each has a BMC that OpenIPMI's simulator plays. */
    IPMI_SIM,
    /** Each has a watchdog of its own, and nothing else. */
    WATCHDOG,
    /** As {@link #WATCHDOG}, with time for a daemon's start on a busy machine. */
    PATIENT_WATCHDOG,
    /** Each has a watchdog of its own and a slot on a shared disk. */
    DISK,
    /** As {@link #DISK}, and the disk is a block device. */
    LOOP_DISK,
    /** Each node has a BMC, except the last one, which is a witness. */
    WITNESS;

    /** The watchdog timeout; empty without a watchdog. */
    Optional<Duration> countdown() {
      return switch (this) {
        case BMC, IPMI_SIM, WITNESS -> Optional.empty();
        case WATCHDOG, DISK, LOOP_DISK -> Optional.of(Duration.ofSeconds(12));
        case PATIENT_WATCHDOG -> Optional.of(Duration.ofSeconds(110));
      };
    }
  }

  static Site create(int count, Fencing fencing) {
    try {
      Site site =
          new Site(
              Files.createTempDirectory("ha-e2e-").toRealPath(),
              NAMES.subList(0, count),
              ServerPorts.next("127.77.1.1"),
              Stream.generate(() -> ServerPorts.next("127.77.3.1")).limit(count).toList(),
              ServerPorts.next(WEB_ADDRESS),
              fencing);
      site.prepare();
      return site;
    } catch (IOException | LinksException e) {
      throw new IllegalStateException("no place for a cluster", e);
    }
  }

  private void prepare() throws IOException, LinksException {
    Files.createDirectories(root.resolve("shared"));
    Files.createDirectories(root.resolve("secrets"));
    KeyFile.create(root.resolve("key"));
    for (String node : nodes) {
      Files.createDirectories(directory(node));
      Files.createFile(
          password(node),
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      Files.writeString(password(node), secret(node));
      Files.copy(root.resolve("key"), key(node), StandardCopyOption.COPY_ATTRIBUTES);
      writeConfig(node, node, "key", "../cluster.yaml");
    }
    if (sharesDisk()) {
      Path image = root.resolve("fence-disk");
      Files.write(image, new byte[1 << 20]);
      if (fencing == Fencing.LOOP_DISK) {
        Files.writeString(loop(), Loops.attach(image));
      }
      List<NodeName> names = nodes.stream().map(NodeName::new).toList();
      FenceDisk.create(disk(), "e2e", names, Duration.ofSeconds(5), Instant.now());
    }
    Files.writeString(root.resolve("cluster.yaml"), definitions(""));
  }

  /** The cluster's key, as that node has it. */
  Path key(String node) {
    return directory(node).resolve("key");
  }

  /** Node-local file of the daemon that uses the directory {@code where}. */
  void writeConfig(String where, String name, String key, String clusterFile) throws IOException {
    Files.createDirectories(directory(where));
    Files.writeString(
        config(where),
        """
        node: %s
        state-directory: state
        run-directory: run
        key-file: %s
        cluster-file: %s
        console-address: 127.0.0.1:0
        """
                .formatted(name, key, clusterFile)
            + fencing
                .countdown()
                .map(c -> "watchdog: watchdog\nwatchdog-timeout: " + c.toSeconds() + "s\n")
                .orElse(""));
  }

  /**
   * The configuration: an exclusive service, a clone and a promotable clone.
   *
   * @param more additional lines for the resources section
   */
  String definitions(String more) {
    return definitions("e2e", more);
  }

  String definitions(String cluster, String more) {
    StringBuilder text = new StringBuilder();
    text.append(
        "cluster: {name: %s, port: %d, %s}\nnodes:\n"
            .formatted(cluster, linkPort, TIMES + fenceTimeout()));
    for (String node : nodes) {
      String part =
          fencing == Fencing.WITNESS && node.equals(nodes.getLast())
              ? "kind: witness"
              : "fence: [%s]".formatted(device(node));
      text.append(
          "  %s: {links: [%s, %s], %s}\n"
              .formatted(node, address(1, node), address(2, node), part));
    }
    text.append("fence-devices:\n").append(devices());
    text.append(
        """
        resources:
          web:
            agent: process
            with: {command: "%s", ready: "tcp:%s:%d"}
            operations: {monitor: {interval: 2s, timeout: 20s}, start: {timeout: 60s}, stop: {timeout: 60s}}
          cache: {agent: dummy, clone: true}
          store: {agent: stateful, promotable: {promoted-max: 1}, interleave: true}
        """
            .formatted(command(), WEB_ADDRESS, webPort));
    return text + more;
  }

  /** Fencing through a disk takes longer. */
  private String fenceTimeout() {
    return sharesDisk() ? "60s" : "10s";
  }

  private boolean sharesDisk() {
    return fencing == Fencing.DISK || fencing == Fencing.LOOP_DISK;
  }

  /** File with the name of the loop device. */
  private Path loop() {
    return root.resolve("loop-device");
  }

  Path disk() {
    return fencing == Fencing.LOOP_DISK ? Path.of(read(loop())) : root.resolve("fence-disk");
  }

  private String device(String node) {
    return switch (fencing) {
      case BMC, IPMI_SIM, WITNESS -> node + "-bmc";
      case WATCHDOG, PATIENT_WATCHDOG -> "self";
      case DISK, LOOP_DISK -> "shared";
    };
  }

  private String devices() {
    return switch (fencing) {
      case BMC, IPMI_SIM, WITNESS ->
          nodes.stream()
              .filter(node -> fencing != Fencing.WITNESS || !node.equals(nodes.getLast()))
              .map(node ->
                  "  %s-bmc: {agent: ipmi, address: %s, port: %d, user: ha, password-file: secrets/%s}\n"
                      .formatted(node, bmcAddress(), bmcPorts.get(nodes.indexOf(node)), node))
              .collect(Collectors.joining());
      case WATCHDOG, PATIENT_WATCHDOG -> "  self: {agent: watchdog}\n";
      case DISK, LOOP_DISK -> "  shared: {agent: disk, device: %s}\n".formatted(disk());
    };
  }

  private String command() {
    return String.join(
        " ",
        System.getProperty("java.home") + "/bin/java",
        "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx24m -Xshare:auto -XX:-UsePerfData",
        "-cp",
        Path.of(Service.class.getProtectionDomain().getCodeSource().getLocation().getPath())
            .toString(),
        Service.class.getName(),
        WEB,
        root.toString(),
        WEB_ADDRESS,
        Integer.toString(webPort));
  }

  String address(int link, String node) {
    return "127.77." + link + "." + (nodes.indexOf(node) + 1);
  }

  static String bmcAddress() {
    return "127.77.3.1";
  }

  SharedStorage storage() {
    return new SharedStorage(root.resolve("shared"));
  }

  Path directory(String node) {
    return root.resolve(node);
  }

  Path config(String node) {
    return directory(node).resolve("had.yaml");
  }

  Path log(String node) {
    return directory(node).resolve("had.log");
  }

  Path socket(String node) {
    return directory(node).resolve("run/api.sock");
  }

  Path watchdog(String node) {
    return directory(node).resolve("watchdog");
  }

  /** The password of a node's BMC; a word that occurs nowhere else. */
  static String secret(String node) {
    return "canary-" + node + "-q7Zk";
  }

  Path password(String node) {
    return root.resolve("secrets").resolve(node);
  }

  String logs() {
    return Stream.concat(nodes.stream(), Stream.of(UnauthorizedDaemon.WHERE))
        .map(n -> "---- " + n + "\n" + text(n))
        .collect(Collectors.joining());
  }

  String text(String node) {
    return Files.exists(log(node)) ? read(log(node)) : "";
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void delete() {
    if (fencing == Fencing.LOOP_DISK) {
      Loops.detach(disk().toString());
    }
    delete(root);
  }

  static void delete(Path directory) {
    if (!Files.exists(directory)) {
      return;
    }
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete " + directory, e);
    }
  }
}
