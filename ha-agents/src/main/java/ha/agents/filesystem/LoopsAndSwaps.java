package ha.agents.filesystem;

import ha.agents.AgentCall;
import ha.agents.ToolRun;
import ha.model.system.OptionalFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds loop devices and swap files, which keep a file system busy without any process. A loop
 * device may itself be mounted anywhere.
 */
record LoopsAndSwaps(AgentCall call, Path system) {
  private static final String DELETED = " (deleted)";

  /** A mounted loop device whose backing file is in {@code mount}, if any. */
  Optional<Mount> mounted(Mounts mounts, Mount mount) {
    return loops(mounts, mount).stream()
        .flatMap(loop -> mounts.ofTree(line(loop.resolve("dev"))).stream())
        .findFirst();
  }

  /** Detaches the loop devices and disables the swap files in {@code mount}. */
  void end(Mounts mounts, Mount mount) throws InterruptedException {
    for (Path loop : loops(mounts, mount)) {
      new ToolRun(call).change("losetup", "--detach", "/dev/" + loop.getFileName());
    }
    for (String swap : swaps()) {
      if (isOn(mounts, mount, swap)) {
        new ToolRun(call).change("swapoff", swap);
      }
    }
  }

  /** The directories in {@code /sys/block} of the loop devices with this backing file. */
  List<Path> loopsOf(Path file) {
    return loops(file.toString()::equals);
  }

  private List<Path> loops(Mounts mounts, Mount mount) {
    return loops(file -> isOn(mounts, mount, file));
  }

  private List<Path> loops(Predicate<String> backingFile) {
    return OptionalFiles.entries(system.resolve("sys/block"), "loop*").stream()
        .filter(device -> backingFile.test(line(device.resolve("loop/backing_file"))))
        .toList();
  }

  /** The first field of each line but the first (proc_swaps(5)). */
  private List<String> swaps() {
    return OptionalFiles.anyText(system.resolve("proc/swaps"))
        .orElse("")
        .lines()
        .skip(1)
        .map(line -> Mount.plain(line.split("\\s+", 2)[0]))
        .toList();
  }

  private static boolean isOn(Mounts mounts, Mount mount, String file) {
    String path =
        file.endsWith(DELETED) ? file.substring(0, file.length() - DELETED.length()) : file;
    return path.startsWith("/")
        && mounts.of(Path.of(path)).filter(m -> m.id() == mount.id()).isPresent();
  }

  private static String line(Path file) {
    return OptionalFiles.text(file).orElse(""); // A free loop device has no such file.
  }
}
