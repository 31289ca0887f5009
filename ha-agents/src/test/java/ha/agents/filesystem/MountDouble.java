package ha.agents.filesystem;

import ha.agents.Calls;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.command.Commands;
import ha.model.MonoTime;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

/**
 * A fake host for file systems that this kernel cannot mount. It has fake {@code /proc} and {@code
 * /sys} directories, and fake tools that change them. Tools that read a device are real.
 */
final class MountDouble implements Commands {
  static final String OCFS2_REGION = "0C55A30CE9E34A6FB9A0B3B0A7C2E9B1";

  /** A process ID that does not exist on this host. */
  static final int STUCK = 2_000_000_014;

  private static final String ROOT = "21 1 8:1 / / rw - ext4 /dev/sda1 rw\n";

  final List<String> asked = new ArrayList<>();
  private Path system = Path.of("nowhere");
  private String mounted = "";
  private String held = "";

  /** The device number of the next mount. */
  String number = "0:45";

  /** The mountinfo lines of other mounts. */
  String others = "";

  /** Every access blocks, as with a dead server or a paused cluster. */
  boolean silent;

  /** Every access and mount blocks, and the blocked process cannot be killed. */
  boolean stuck;

  /** An unmount by force helps while the server is dead. */
  boolean forceHelps;

  /** The kernel releases a detached mount. */
  boolean letsGo;

  /** The heartbeat on the disk ends with the unmount. */
  boolean heartbeatEnds = true;

  boolean quorate = true;
  boolean remountFails;
  boolean remountBlocks;

  /** Sets the directory that contains the fake {@code /proc} and {@code /sys}. */
  void on(Path root) {
    system = root;
    write("proc/self/mountinfo", ROOT);
    write("proc/fs/nfsfs/volumes", "");
    for (String type : List.of("nfs", "ocfs2")) {
      write("sbin/mount." + type, "");
    }
  }

  /** Creates a disk with a recorded header. */
  static Path disk(Path file, String recording, int offset) {
    try (InputStream in = MountDouble.class.getResourceAsStream("/filesystem/" + recording);
        RandomAccessFile disk = new RandomAccessFile(file.toFile(), "rw")) {
      String text =
          new String(Objects.requireNonNull(in, recording).readAllBytes(), StandardCharsets.UTF_8);
      disk.setLength(1 << 20);
      disk.seek(offset);
      disk.write(HexFormat.of().parseHex(text.replaceAll("\\s+", "")));
      return file;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void write(String file, String text) {
    try {
      Path path = system.resolve(file);
      Files.createDirectories(path.getParent());
      Files.writeString(path, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void remove(String file) {
    try {
      Files.deleteIfExists(system.resolve(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** O2CB with a cluster of these nodes. */
  void online(String cluster, String... nodes) {
    write("sys/fs/ocfs2/cluster_stack", "o2cb\n");
    write("sys/kernel/config/cluster/" + cluster + "/heartbeat/mode", "local\n");
    for (String node : nodes) {
      write("sys/kernel/config/cluster/" + cluster + "/node/" + node + "/num", "0\n");
    }
  }

  /** A lock manager that has joined a cluster. */
  void locks(String cluster) {
    process(2_000_000_012, "dlm_controld", 'S');
    write("sys/kernel/config/dlm/cluster/cluster_name", cluster + "\n");
  }

  void process(int pid, String name, char state) {
    write(
        "proc/" + pid + "/stat",
        "%d (%s) %s 1 %d %d 0 -1 4194560 0 0 0 0 0 0 0 0 20 0 2 0 1234 0 0\n"
            .formatted(pid, name, state, pid, pid));
  }

  /** Nothing is stuck any more. */
  void goOn() {
    stuck = false;
    remove("proc/" + STUCK + "/stat");
  }

  @Override
  public CommandOutcome run(Command command, MonoTime deadline) throws InterruptedException {
    List<String> words = command.arguments();
    synchronized (this) {
      asked.add(String.join(" ", words));
    }
    return switch (words.getFirst()) {
      case "od" -> Calls.runner().run(command, deadline);
      case "mount" ->
          stuck ? hung(words) : words.contains("remount,barrier=1") ? remount() : mount(words);
      case "umount" -> umount(words);
      case "stat", "ls", "dd", "rm" -> silent || stuck ? hung(words) : said(0, "");
      case "ocfs2_hb_ctl" -> {
        endHeartbeat();
        yield said(0, "");
      }
      case "dlm_tool" ->
          said(0, "cluster nodeid 1 quorate " + (quorate ? 1 : 0) + " ring seq 8 8\n");
      default -> new CommandOutcome.NotStarted("setsid: failed to execute " + words.getFirst());
    };
  }

  private static CommandOutcome said(int code, String output) {
    return new CommandOutcome.Exited(code, output, Duration.ZERO);
  }

  private CommandOutcome hung(List<String> words) {
    List<String> running = List.of(STUCK + " " + words.getFirst() + " (D)");
    if (stuck) {
      process(STUCK, words.getFirst(), 'D');
    }
    return new CommandOutcome.Expired("", running, stuck ? running : List.of());
  }

  private synchronized CommandOutcome mount(List<String> words) {
    String type = words.get(2);
    String device = words.get(words.size() - 2);
    String directory = words.getLast().replace(" ", "\\040");
    String options = words.contains("-o") ? words.get(4) : "rw";
    String how = List.of(options.split(",")).contains("ro") ? "ro" : "rw";
    mounted =
        "50 21 %s / %s %s shared:7 - %s %s %s\n"
            .formatted(number, directory, how, type, device, how);
    if (type.equals("nfs")) {
      held = "v4 c0a80001  801 " + number + "         0:0                               no\n";
    }
    if (type.equals("ocfs2")) {
      String name = device.substring(device.lastIndexOf('/') + 1);
      write("sys/kernel/config/cluster/ocfs2/heartbeat/" + OCFS2_REGION + "/dev", name + "\n");
    }
    setBarriers(List.of(options.split(",")).contains("barrier=1"));
    return said(0, "");
  }

  private CommandOutcome remount() {
    if (remountBlocks) {
      process(STUCK, "mount.ocfs2", 'D');
      List<String> running = List.of(STUCK + " mount.ocfs2 (D)");
      return new CommandOutcome.Expired("", running, running);
    }
    setBarriers(!remountFails);
    return remountFails ? said(1, "mount.ocfs2: Invalid argument while mounting\n") : said(0, "");
  }

  /** OCFS2 lists the option only while it is on. */
  synchronized void setBarriers(boolean on) {
    mounted = mounted.replace(",barrier=1", "").replace("\n", on ? ",barrier=1\n" : "\n");
    show();
  }

  private synchronized CommandOutcome umount(List<String> words) {
    boolean force = words.contains("--force");
    boolean lazy = words.contains("--lazy");
    if (mounted.isEmpty()) {
      return said(32, "umount: " + words.getLast() + ": not mounted.\n");
    }
    boolean dead = silent && mounted.contains(" - nfs ");
    if (dead && !force) {
      return hung(words);
    }
    if (dead && !lazy && !forceHelps) {
      return said(32, "umount: " + words.getLast() + ": target is busy.\n");
    }
    mounted = "";
    if (!dead || forceHelps || letsGo) {
      held = "";
    }
    if (heartbeatEnds) {
      endHeartbeat();
    }
    show();
    return said(0, "");
  }

  private void endHeartbeat() {
    remove("sys/kernel/config/cluster/ocfs2/heartbeat/" + OCFS2_REGION + "/dev");
    remove("sys/kernel/config/cluster/ocfs2/heartbeat/" + OCFS2_REGION);
  }

  /** Removes and releases all mounts. */
  synchronized void reset() {
    mounted = "";
    held = "";
    silent = false;
    goOn();
    show();
  }

  private void show() {
    write("proc/self/mountinfo", ROOT + others + mounted);
    write("proc/fs/nfsfs/volumes", "NV SERVER   PORT DEV          FSID         FSC\n" + held);
  }
}
