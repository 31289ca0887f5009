package ha.demo.servers;

import ha.host.drbd.DrbdDriver;
import ha.host.libvirt.LibvirtDriver;
import ha.model.NodeName;
import ha.model.system.OptionalFiles;
import ha.model.system.PrivateFiles;
import ha.storage.simulated.SimulatedDrbdFencing;
import ha.storage.simulated.SimulatedHost;
import ha.storage.simulated.SimulatedTool;
import ha.storage.simulated.ToolCall;
import ha.vm.simulated.SimulatedImages;
import ha.vm.simulated.SimulatedKvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One simulated server. All access needs the lock of {@link DemoServers}. */
final class DemoServer {
  private static final long MEMORY_MIB = 64 << 10;
  private static final int CPUS = 16;
  private static final long DISK_BYTES = 1000L << 30;
  private static final int IMAGE_BYTES = 16 << 20;

  /** A line of an event stream. {@code domain} is the UUID of a domain, or empty. */
  record ToolEvent(String program, String domain, String line) {
    boolean isPrintedBy(ToolCall call) {
      return call.program().equals(program)
          && call.values("--domain").stream().allMatch(domain::equals);
    }
  }

  final NodeName name;
  final SimulatedHost host;
  final SimulatedDrbdFencing drbd;
  final SimulatedKvm kvm;
  final List<ToolEvent> events = new ArrayList<>();

  /** The test packets from the peer that the daemon has not read yet. */
  final List<String> packets = new ArrayList<>();

  /** The resources for which the fence-peer handler is running. */
  final Set<String> handlers = new TreeSet<>();

  boolean on;

  /** Changes with each power loss, which ends the running programs. */
  int powerLosses;

  Duration cpuTime = Duration.ZERO;

  private final DemoNodeHost paths;
  private Map<String, String> mirrored = Map.of();
  private List<String> drbdState = List.of();

  DemoServer(
      NodeName name,
      DemoNodeHost paths,
      SimulatedHost host,
      SimulatedHost peerHost,
      Supplier<DemoServer> peer) {
    this.name = name;
    this.paths = paths;
    this.host = host;
    drbd = SimulatedDrbdFencing.installOn(host, peerHost);
    kvm =
        new SimulatedKvm(
            host,
            name.value(),
            () -> Optional.of(peer.get()).filter(other -> other.on).map(other -> other.kvm),
            this::readForTool,
            event -> events.add(new ToolEvent(LibvirtDriver.PROGRAM, event.uuid(), event.line())));
    SimulatedImages.installOn(host).add(DemoServers.IMAGE, new byte[IMAGE_BYTES]);
    host.lvm.addGroup("vg0", "/dev/sdb", DISK_BYTES);
    host.install(_ -> "512\n", "lsblk");
    host.install(call -> logIn(call, peer.get()), "ssh");
    host.write("/proc/sys/kernel/hostname", name + "\n");
    host.write("/sys/class/net/eth0/brport/state", "3\n");
    Stream.of(
            "br0/bridge/stp_state",
            "br0/lower_eth0",
            "br0/carrier",
            "eth0/carrier",
            "eth0/device/enable")
        .forEach(file -> host.write("/sys/class/net/" + file, "1\n"));
  }

  /** The servers already trust each other, so the daemon only tests the login. */
  private static String logIn(ToolCall call, DemoServer peer) throws SimulatedTool.ToolFailure {
    if (!call.last().equals("true")) {
      throw call.unknown();
    }
    if (!peer.on) {
      throw new SimulatedTool.ToolFailure(
          255, "ssh: connect to host " + peer.name + " port 22: No route to host");
    }
    return "";
  }

  void boot() {
    on = true;
    host.write("/proc/sys/kernel/random/boot_id", UUID.randomUUID() + "\n");
  }

  void losePower() {
    on = false;
    powerLosses++;
    cpuTime = Duration.ZERO;
    kvm.losePower();
    drbd.losePower();
    handlers.clear();
    packets.clear();
    host.files.contents.keySet().removeIf(path -> path.startsWith("/run/"));
  }

  Optional<String> read(String path) {
    return switch (path) {
      case "/proc/meminfo" ->
          Optional.of(
              "MemTotal: %d kB\nMemAvailable: %d kB\n"
                  .formatted(
                      MEMORY_MIB << 10,
                      Math.max(
                              0,
                              MEMORY_MIB
                                  - kvm.domains().stream()
                                      .mapToLong(domain -> domain.memoryMib)
                                      .sum())
                          << 10));
      case "/proc/stat" ->
          Optional.of(
              "cpu  %d 0 0 0 0 0 0\n".formatted(cpuTime.toMillis() / 10)
                  + IntStream.range(0, CPUS)
                      .mapToObj(cpu -> "cpu" + cpu + "\n")
                      .collect(Collectors.joining()));
      default -> host.read(path);
    };
  }

  /** The libvirt agent writes a domain's XML to a real file in the daemon's run directory. */
  private Optional<String> readForTool(String path) {
    return read(path)
        .or(() ->
            Optional.of(Path.of(path).normalize())
                .filter(file -> file.startsWith(paths.directory()))
                .flatMap(OptionalFiles::text));
  }

  /** Reports the changes of DRBD as events, and updates the files that the agents read. */
  void publishChanges() throws IOException {
    host.clearCommands();
    List<String> before = drbdState;
    drbdState = drbdState();
    drbdState.stream()
        .filter(line -> !before.contains(line))
        .forEach(line -> events.add(new ToolEvent(DrbdDriver.events().getFirst(), "", line)));
    if (!mirrored.equals(host.files.contents)) {
      mirrorFiles();
    }
  }

  /** Without the counters, which cause no event. */
  private List<String> drbdState() {
    try {
      return host.drbd
          .run(new ToolCall(DrbdDriver.states().words(), ""))
          .lines()
          .map(line ->
              line.replaceFirst("^exists", "change").replaceFirst(" (size|received):.*", ""))
          .toList();
    } catch (SimulatedTool.ToolFailure e) {
      throw new IllegalStateException(e);
    }
  }

  private void mirrorFiles() throws IOException {
    for (String path : mirrored.keySet()) {
      if (!host.files.contents.containsKey(path)) {
        Files.deleteIfExists(mirrorOf(path));
      }
    }
    for (Map.Entry<String, String> file : host.files.contents.entrySet()) {
      if (!file.getValue().equals(mirrored.get(file.getKey()))) {
        PrivateFiles.replace(mirrorOf(file.getKey()), file.getValue());
      }
    }
    mirrored = new TreeMap<>(host.files.contents);
  }

  /** An absolute path loses each "..", so the result cannot leave the server's directory. */
  private Path mirrorOf(String path) {
    return Path.of(paths.root().toString(), Path.of("/", path).normalize().toString());
  }
}
