package ha.host.domain;

import ha.agents.command.CommandOutcome;
import ha.model.Phrases;
import ha.model.vm.VmDevice;
import ha.model.vm.VmDevice.DeviceType;
import ha.model.vm.VmRecord;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the disk files that were deleted, moved or replaced below a running guest. The guest keeps
 * writing to the old file, so a migration or a snapshot of the path would lack its writes.
 *
 * @param paths the files that the guest has as disks
 */
public record ReplacedFiles(List<String> paths) {
  /** Both tests compare inodes. Xen attaches a file through a loop device. */
  public static final String SCRIPT =
      """
      qemus=$(grep -ls -e ^qemu -e ^kvm /proc/[0-9]*/comm)
      for file; do
        for qemu in $qemus; do
          for fd in "${qemu%/comm}"/fd/*; do [ "$fd" -ef "$file" ] && continue 3; done
        done
        [ -e "$file" ] && [ -n "$(losetup --associated "$file")" ] || echo "$file"
      done
      """;

  public ReplacedFiles {
    paths = List.copyOf(paths);
  }

  public static ReplacedFiles of(VmRecord vm, RunningVm guest) {
    return new ReplacedFiles(
        vm.attached(DeviceType.DISK).stream()
            .filter(guest::matches)
            .map(VmDevice::source)
            .filter(path -> !path.startsWith("/dev/"))
            .toList());
  }

  /** Runs on the guest's node. */
  public List<String> command() {
    return Stream.concat(Stream.of("sh", "-c", SCRIPT, "sh"), paths.stream()).toList();
  }

  public List<String> parse(String output) {
    return output.lines().filter(paths::contains).toList();
  }

  /** Empty only if {@link #command} has checked all files, and has found none. */
  public Optional<String> obstacle(CommandOutcome outcome) {
    List<String> replaced = parse(outcome.output());
    if (!replaced.isEmpty()) {
      return Optional.of(describe(replaced));
    }
    return outcome instanceof CommandOutcome.Exited exited && exited.code() == 0
        ? Optional.empty()
        : Optional.of("the check of " + Phrases.all(paths) + " did not finish");
  }

  public static String describe(List<String> replaced) {
    return Phrases.all(replaced) + " was deleted, moved or replaced while the guest used it";
  }
}
