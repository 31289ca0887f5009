package ha.daemon.runtime.host;

import ha.core.controller.state.HostProblem;
import ha.model.system.OptionalFiles;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Detects a daemon that runs as a systemd service but is not enabled.
 *
 * @param root the root of the file system
 */
record BootCheck(Path root) {
  private static final String UNIT = "had.service";
  private static final HostProblem NOT_ENABLED =
      new HostProblem(
          UNIT + " is not enabled",
          "the node will not rejoin the cluster after it is rebooted or fenced",
          "run on that node: systemctl enable had");

  boolean runsAsService() {
    return OptionalFiles.text(root.resolve("proc/self/cgroup")).stream()
        .flatMap(String::lines)
        .anyMatch(line -> line.endsWith("/" + UNIT));
  }

  /** Looks for the link that {@code systemctl enable} creates, which needs no process. */
  Optional<HostProblem> run() {
    List<Path> targets =
        Stream.of("etc/systemd/system", "usr/lib/systemd/system")
            .flatMap(
                units -> OptionalFiles.entries(root.resolve(units), "*.{wants,requires}").stream())
            .toList();
    boolean enabled =
        targets.stream().anyMatch(t -> Files.exists(t.resolve(UNIT), LinkOption.NOFOLLOW_LINKS));
    // No entries at all means that they could not be read, for example without file descriptors.
    return enabled || targets.isEmpty() ? Optional.empty() : Optional.of(NOT_ENABLED);
  }
}
