package ha.agents.xen;

import ha.model.system.OptionalFiles;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The processes of this host that serve a domain, and may outlive it.
 *
 * <p>{@code xl} watches it and creates it anew when its system reboots; in between there is no such
 * domain for two seconds and more. It is told by the log that it writes to: {@code xl-NAME.log},
 * after a migration {@code xl-NAME--incoming.log} (Xen 4.14 to 4.19, {@code xl create}).
 *
 * <p>Its device model, QEMU, reads and writes disks for it, and is asked to end when the domain is
 * destroyed, but not waited for. It is told by its arguments {@code -xen-domid} and {@code -name}
 * (libxl_dm.c).
 */
final class DomainProcesses {
  private static final Pattern NUMBER = Pattern.compile("[0-9]+");

  private final Path processes;
  private final String name;
  private final Pattern log;
  private Optional<Path> watcher = Optional.empty();

  /**
   * @param system the root directory
   * @param name of the domain
   */
  DomainProcesses(Path system, String name) {
    this.processes = system.resolve("proc");
    this.name = name;
    this.log =
        Pattern.compile(
            "xl-" + Pattern.quote(name) + "(" + Domain.INCOMING + ")?\\.log(\\.[0-9]+)?( .*)?");
  }

  /**
   * One of them.
   *
   * @param why it must not be left, for people
   */
  record Helper(ProcessHandle process, String why) {}

  /**
   * Those that are there though the domain is not.
   *
   * @param domains all that the hypervisor has; somebody else's of the same name has its own
   */
  List<Helper> left(List<Domain> domains) {
    boolean taken = domains.stream().anyMatch(d -> d.name().equals(name));
    List<Helper> found = new ArrayList<>();
    try (DirectoryStream<Path> all =
        Files.newDirectoryStream(
            processes, p -> NUMBER.matcher(p.getFileName().toString()).matches())) {
      for (Path process : all) {
        Optional<String> why =
            !taken && watches(process)
                ? Optional.of("the domain is rebooting, and xl has not re-created it yet")
                : Optional.of(
                        "the domain's device model (QEMU) is still running and may still write to"
                            + " the domain's disks")
                    .filter(w -> isDeviceModel(process, domains));
        if (why.isPresent()) {
          ProcessHandle.of(Long.parseLong(process.getFileName().toString()))
              .filter(ProcessHandle::isAlive)
              .ifPresent(handle -> found.add(new Helper(handle, why.get())));
        }
      }
    } catch (IOException | DirectoryIteratorException e) {
      // Without /proc nothing of this is known; what xl lists has to do.
      return List.of();
    }
    return found;
  }

  /** Whether the domain's xl process is running. */
  boolean isWatched() {
    watcher =
        watcher
            .filter(this::watches)
            .or(() ->
                OptionalFiles.entries(processes, "[0-9]*").stream()
                    .filter(this::watches)
                    .findFirst());
    return watcher.isPresent();
  }

  /** Programs that it starts write to the same log, so the name counts as well. */
  private boolean watches(Path process) {
    return OptionalFiles.anyText(process.resolve("comm")).orElse("").strip().equals("xl")
        && OptionalFiles.target(process.resolve("fd/1"))
            .filter(output -> log.matcher(output.getFileName().toString()).matches())
            .isPresent();
  }

  private boolean isDeviceModel(Path process, List<Domain> domains) {
    List<String> words = OptionalFiles.words(process.resolve("cmdline")).orElse(List.of());
    String of = after("-name", words);
    String id = after("-xen-domid", words);
    return (of.equals(name) || of.equals(name + Domain.INCOMING))
        && !id.isEmpty()
        && domains.stream().noneMatch(d -> Integer.toString(d.id()).equals(id));
  }

  private static String after(String option, List<String> words) {
    int at = words.indexOf(option);
    return at < 0 || at + 1 >= words.size() ? "" : words.get(at + 1);
  }
}
