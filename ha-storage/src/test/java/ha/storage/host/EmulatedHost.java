package ha.storage.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.model.NodeName;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.assertj.core.api.Assertions;
import org.jspecify.annotations.Nullable;

/** A small Linux system in QEMU with real DRBD and LVM, from {@code lab/drbd/build-host}. */
public final class EmulatedHost implements StorageHost, AutoCloseable {
  public static final Path IMAGE =
      Path.of(System.getProperty("drbd.host", "/var/tmp/ha-drbd-host"));
  private static final String EXIT = "\n#EXIT ";

  private static final String READY = "The host is ready.";

  /** CPU time does not depend on the load of the machine. */
  private static final Duration MAX_BOOT_CPU = Duration.ofMinutes(3);

  public final NodeName name;
  public volatile ReplicaSecrets secrets = ReplicaSecrets.NONE;
  public final List<String> commands = new CopyOnWriteArrayList<>();
  private final int number;
  private final Path directory;
  private final int linkPort;
  private final int peerLinkPort;
  private final Map<String, Boolean> programs = new ConcurrentHashMap<>();
  private int shellPort;
  private String address;
  private @Nullable Process qemu;

  public EmulatedHost(String name, int number, Path directory, int linkPort, int peerLinkPort) {
    this.name = new NodeName(name);
    this.number = number;
    this.address = "192.168.9." + number;
    this.directory = directory;
    this.linkPort = linkPort;
    this.peerLinkPort = peerLinkPort;
  }

  public String address() {
    return address;
  }

  /** The old address keeps working. */
  public void changeAddress(String next) {
    must("ip address add " + next + "/24 dev eth1");
    address = next;
  }

  /**
   * The disks vdb and vdc are for the tests, and vdd has 4096-byte sectors. All sockets are on the
   * loopback interface.
   */
  public void powerOn() throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      shellPort = free.getLocalPort();
    }
    String options =
        ("qemu-system-x86_64 -m 450 -nodefaults -display none -no-reboot -serial stdio -netdev"
             + " user,id=shell,restrict=on,hostfwd=tcp:127.0.0.1:%d-:23 -device"
             + " virtio-net-pci,netdev=shell,romfile= -netdev"
             + " dgram,id=link,local.type=inet,local.host=127.0.0.1,local.port=%d,remote.type=inet,remote.host=127.0.0.1,remote.port=%d"
             + " -device virtio-net-pci,netdev=link,romfile=,mac=52:54:00:00:02:0%d")
            .formatted(shellPort, linkPort, peerLinkPort, number);
    List<String> command = new ArrayList<>(List.of(options.split(" ", -1)));
    // Without address randomization, QEMU translates each program only once.
    String kernel =
        "console=ttyS0 quiet no_timer_check mitigations=off cryptomgr.notests panic=-1 norandmaps"
            + " init_on_alloc=0";
    command.addAll(
        List.of(
            "-kernel",
            IMAGE + "/vmlinuz",
            "-initrd",
            IMAGE + "/initrd",
            "-append",
            kernel + " node=" + name + " number=" + number));
    for (String disk : List.of("vda", "vdb", "vdc")) {
      Path file = directory.resolve(name + "-" + disk);
      try (RandomAccessFile image = new RandomAccessFile(file.toFile(), "rw")) {
        image.setLength(disk.equals("vda") ? 16L << 20 : 512L << 20);
      }
      command.addAll(List.of("-drive", "file=" + file + ",format=raw,if=virtio,cache=unsafe"));
    }
    command.addAll(
        List.of(
            "-blockdev",
            "null-co,node-name=vdd,read-zeroes=on",
            "-device",
            "virtio-blk-pci,drive=vdd,addr=10,logical_block_size=4096,physical_block_size=4096"));
    qemu =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve(name + ".log").toFile())
            .start();
  }

  public void awaitBoot() {
    Process process = Objects.requireNonNull(qemu);
    // Requests that time out would pile up in a slow guest, so none is sent before it is ready.
    await()
        .atMost(Duration.ofMinutes(15))
        .until(() ->
            console().contains(READY)
                || !process.isAlive()
                || process.info().totalCpuDuration().orElse(Duration.ZERO).compareTo(MAX_BOOT_CPU)
                    > 0);
    assertThat(console()).as("the console of %s", name).contains(READY);
    await()
        .atMost(Duration.ofMinutes(4))
        .until(() -> shell("true", Duration.ofMinutes(1)) instanceof CommandOutcome.Exited);
    // This stub handler replaces the cluster, and always reports that the peer is outdated.
    must("printf '#!/bin/sh\\nexit 4\\n' >" + fenceHandler() + "; chmod +x " + fenceHandler());
  }

  private String console() {
    return Assertions.contentOf(
        directory.resolve(name + ".log").toFile(), StandardCharsets.ISO_8859_1);
  }

  /** A power loss. */
  @Override
  public void close() {
    if (qemu != null) {
      qemu.destroyForcibly().onExit().join();
    }
  }

  public String must(String script) {
    CommandOutcome outcome = shell("exec 2>&1; set -e\n" + script, Duration.ofMinutes(3));
    assertThat(outcome)
        .as("%s# %s", name, script)
        .matches(o -> o instanceof CommandOutcome.Exited e && e.code() == 0);
    return outcome.output().strip();
  }

  private CommandOutcome shell(String script, Duration timeout) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), shellPort)) {
      socket.setSoTimeout((int) timeout.toMillis());
      socket.getOutputStream().write((script + "\n#END\n").getBytes(StandardCharsets.UTF_8));
      String output = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      int end = output.lastIndexOf(EXIT);
      return end < 0
          ? new CommandOutcome.NotStarted("no answer from " + name)
          : new CommandOutcome.Exited(
              Integer.parseInt(output.substring(end + EXIT.length())),
              output.substring(0, end),
              Duration.ZERO);
    } catch (IOException e) {
      return new CommandOutcome.NotStarted(e.toString());
    }
  }

  private static String quoted(String word) {
    return "'" + word.replace("'", "'\\''") + "'";
  }

  private Optional<String> outputOf(String script) {
    return shell(script, Duration.ofMinutes(1)) instanceof CommandOutcome.Exited exited
            && exited.code() == 0
        ? Optional.of(exited.output())
        : Optional.empty();
  }

  @Override
  public CommandOutcome run(Command command, Duration timeout) {
    commands.add(String.join(" ", command.arguments()));
    String line =
        command.arguments().stream().map(EmulatedHost::quoted).collect(Collectors.joining(" "));
    return shell(line + (command.errorsToo() ? " 2>&1" : " 2>/dev/null"), timeout);
  }

  @Override
  public boolean hasProgram(String program) {
    return programs.computeIfAbsent(
        program, _ -> outputOf("command -v " + quoted(program)).isPresent());
  }

  @Override
  public ReplicaSecrets secrets() {
    return secrets;
  }

  @Override
  public String fenceHandler() {
    return "/sbin/had-fence-peer";
  }

  @Override
  public DiskFile open(String device, boolean writable) {
    return new EmulatedDisk(this, device);
  }

  @Override
  public Optional<String> read(String path) {
    return outputOf("cat " + quoted(path) + " 2>/dev/null");
  }

  @Override
  public void write(String path, String text) {
    must(
        "mkdir -p "
            + quoted(path.substring(0, path.lastIndexOf('/')))
            + "; printf %s "
            + quoted(text)
            + " >"
            + quoted(path)
            + "; sync");
  }

  @Override
  public void delete(String path) {
    must("rm -f " + quoted(path) + "; sync");
  }

  @Override
  public List<String> list(String path) {
    return outputOf("ls -A1 " + quoted(path) + " 2>/dev/null").orElse("").lines().toList();
  }
}
