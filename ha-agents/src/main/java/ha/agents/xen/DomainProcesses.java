package ha.agents.xen;

import ha.host.xen.Domain;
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
 * Finds the host processes that belong to a domain and may outlive it.
 *
 * <p>An {@code xl} process watches the domain, and re-creates it when the guest reboots. The domain
 * is then absent for two seconds or more. This process is identified by its log file: {@code
 * xl-NAME.log}, or {@code xl-NAME--incoming.log} after a migration (Xen 4.14 to 4.19, {@code xl
 * create}).
 *
 * <p>The device model, QEMU, performs disk I/O. A destroy signals it, but does not wait for it to
 * exit. It is identified by its arguments {@code -xen-domid} and {@code -name} (libxl_dm.c).
 */
final class DomainProcesses {
  private static final Pattern NUMBER = Pattern.compile("[0-9]+");

  private final Path processes;
  private final String name;
  private final Pattern log;
  private Optional<Path> watcher = Optional.empty();

  /**
   * @param system the root directory
   * @param name the domain name
   */
  DomainProcesses(Path system, String name) {
    this.processes = system.resolve("proc");
    this.name = name;
    this.log =
        Pattern.compile(
            "xl-" + Pattern.quote(name) + "(" + Domain.INCOMING + ")?\\.log(\\.[0-9]+)?( .*)?");
  }

  /**
   * A leftover process.
   *
   * @param why a message that explains why it must not keep running
   */
  record Helper(ProcessHandle process, String why) {}

  /**
   * The processes that still run although the domain is gone.
   *
   * @param domains all domains, to exclude the processes of a foreign domain with the same name
   */
  List<Helper> left(List<Domain> domains) {
    boolean taken = domains.stream().anyMatch(d -> d.name().equals(name));
    List<Helper> found = new ArrayList<>();
    try (DirectoryStream<Path> all =
        Files.newDirectoryStream(
            processes, p -> NUMBER.matcher(p.getFileName().toString()).matches())) {
      for (Path process : all) {
        Optional<List<String>> words = OptionalFiles.words(process.resolve("cmdline"));
        if (words.filter(line -> line.stream().allMatch(String::isEmpty)).isPresent()) {
          continue; // Most processes of dom0 are kernel threads.
        }
        Optional<String> why =
            !taken && watches(process)
                ? Optional.of("the domain is rebooting, and xl has not re-created it yet")
                : Optional.of(
                        "the domain's device model (QEMU) is still running and may still write to"
                            + " the domain's disks")
                    .filter(w -> isDeviceModel(words.orElse(List.of()), domains));
        if (why.isPresent()) {
          ProcessHandle.of(Long.parseLong(process.getFileName().toString()))
              .filter(ProcessHandle::isAlive)
              .ifPresent(handle -> found.add(new Helper(handle, why.get())));
        }
      }
    } catch (IOException | DirectoryIteratorException e) {
      // Without /proc, rely on the output of xl list alone.
      return List.of();
    }
    return List.copyOf(found);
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

  /** Also checks the process name, because the children of xl write to the same log. */
  private boolean watches(Path process) {
    return OptionalFiles.anyText(process.resolve("comm")).orElse("").strip().equals("xl")
        && OptionalFiles.target(process.resolve("fd/1"))
            .filter(output -> log.matcher(output.getFileName().toString()).matches())
            .isPresent();
  }

  private boolean isDeviceModel(List<String> words, List<Domain> domains) {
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
