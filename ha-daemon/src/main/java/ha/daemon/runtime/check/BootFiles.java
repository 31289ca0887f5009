package ha.daemon.runtime.check;

import ha.agents.vm.HostQueries;
import ha.core.controller.state.HostProblem;
import ha.host.ToolQuery;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks the operating system's files that only the next boot reads, each with its own tool. */
record BootFiles(CheckedServer server) {
  private static final String FSTAB = "/etc/fstab";
  private static final String SSHD_CONFIG = "/etc/ssh/sshd_config";
  private static final String GRUB_CONFIG = "/boot/grub/grub.cfg";

  /** The boot does not wait for a file system with one of these options. */
  private static final Set<String> OPTIONAL_MOUNT =
      Set.of("noauto", "nofail", "_netdev", "x-systemd.automount");

  /** With {@code --evaluate}, findmnt prints no source for a tag that no device has. */
  private static final List<String> MOUNTS =
      List.of(
          "findmnt",
          "--fstab",
          "--evaluate",
          "--raw",
          "--noheadings",
          "--output=TARGET,FSTYPE,OPTIONS,SOURCE");

  String fingerprint() {
    return server.fingerprintOfFiles(FSTAB, SSHD_CONFIG, SSHD_CONFIG + ".d/*", GRUB_CONFIG);
  }

  Optional<HostProblem> problem() throws IOException, InterruptedException {
    Optional<HostProblem> loader =
        refusal(GRUB_CONFIG, "the boot loader would fail", "grub-script-check", GRUB_CONFIG);
    Optional<HostProblem> mounts = mounts();
    // Without this directory, which its unit creates, the test fails for any configuration.
    Optional<HostProblem> ssh =
        Files.isDirectory(server.at("/run/sshd"))
            ? refusal(SSHD_CONFIG, "sshd would not start", "sshd", "-t")
            : Optional.empty();
    return loader.or(() -> mounts).or(() -> ssh);
  }

  private Optional<HostProblem> refusal(String file, String harm, String... command)
      throws IOException, InterruptedException {
    try {
      if (Files.exists(server.at(file)) && server.host().hasProgram(command[0])) {
        server.query(ToolQuery.text(List.of(command)));
      }
      return Optional.empty();
    } catch (HostQueries.QueryFailed e) {
      return CheckedServer.problem(
          harm + " after a reboot: " + e.getMessage(), "correct " + file + " on that node");
    }
  }

  /** systemd stops in its emergency mode if a required device does not appear. */
  private Optional<HostProblem> mounts() throws IOException, InterruptedException {
    if (!Files.exists(server.at(FSTAB))) {
      return Optional.empty();
    }
    String entries;
    try {
      entries = server.query(ToolQuery.text(MOUNTS));
    } catch (HostQueries.QueryFailed e) {
      return Optional.empty(); // The file has no entry.
    }
    return entries
        .lines()
        .map(line -> line.split(" ", -1))
        .filter(fields -> fields.length == 4 && !fields[1].equals("swap"))
        .filter(fields -> Stream.of(fields[2].split(",", -1)).noneMatch(OPTIONAL_MOUNT::contains))
        .filter(fields -> isMissingAtBoot(fields[3]))
        .findFirst()
        .flatMap(fields ->
            CheckedServer.problem(
                "the next boot would stop, because the device for %s is not available"
                    .formatted(fields[0]),
                "correct the entry in " + FSTAB + " on that node, or give it the option nofail"));
  }

  /** A DRBD device exists only after the cluster has started. findmnt escapes unusual names. */
  private boolean isMissingAtBoot(String source) {
    return source.isEmpty()
        || source.matches("(PART)?(UUID|LABEL)=.*|/dev/drbd.*")
        || (source.matches("/dev/[\\w/:.+-]+")
            && !source.equals("/dev/root")
            && Files.notExists(server.at(source)));
  }
}
