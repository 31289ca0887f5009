package ha.daemon.runtime.check;

import ha.core.controller.state.HostProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** Checks the file systems to which libvirt, LVM and the agents write when a VM starts. */
record FreeSpaceCheck(Path stateDirectory, ToLongFunction<Path> freeBytes)
    implements ReadinessCheck {
  private static final long MIN_FREE_BYTES = 4L << 20;
  private static final List<String> DIRECTORIES =
      List.of("/etc", "/run", "/tmp", "/var/log", "/var/log/libvirt", "/var/lib/libvirt");

  @Override
  public Optional<HostProblem> run(CheckedServer server) throws IOException {
    for (String name : DIRECTORIES) {
      Path directory = server.at(name);
      // A file system without a size limit, such as ramfs, reports no space at all.
      if (directory.toFile().getTotalSpace() == 0 || isOnStateDisk(directory)) {
        continue;
      }
      if (!Files.isWritable(directory)) {
        return CheckedServer.problem(
            name + " is read-only",
            "find the cause with dmesg on that node, and mount the file system read-write");
      }
      if (freeBytes.applyAsLong(directory) < MIN_FREE_BYTES) {
        return CheckedServer.problem(
            "the file system of " + name + " is full", "free up space on it: df -h " + name);
      }
    }
    return Optional.empty();
  }

  /** That disk has its own problem. */
  private boolean isOnStateDisk(Path directory) throws IOException {
    return Files.getAttribute(directory, "unix:dev")
        .equals(Files.getAttribute(stateDirectory, "unix:dev"));
  }
}
