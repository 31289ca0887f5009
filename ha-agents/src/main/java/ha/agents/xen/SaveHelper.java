package ha.agents.xen;

import ha.agents.vm.MigrationWatch.MemoryTransfer;
import ha.agents.vm.MigrationWatch.TransferState;
import ha.model.system.OptionalFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The process with which {@code xl} sends a domain's memory. Xen has no query for the progress, so
 * it is derived from the bytes that this process has written. The first pass copies all memory.
 */
final class SaveHelper implements MemoryTransfer {
  private static final Pattern WRITTEN = Pattern.compile("(?m)^wchar: (\\d{1,18})$");

  private final Path system;
  private final int domain;
  private final long memoryBytes;
  private Optional<Path> found = Optional.empty();

  SaveHelper(Path system, int domain, long memoryBytes) {
    this.system = system;
    this.domain = domain;
    this.memoryBytes = memoryBytes;
  }

  @Override
  public Optional<TransferState> state() {
    return process()
        .flatMap(process -> OptionalFiles.anyText(process.resolve("io")))
        .flatMap(io -> WRITTEN.matcher(io).results().findFirst())
        .map(written -> Long.parseLong(written.group(1)))
        .map(sent -> new TransferState(memoryBytes, Math.max(0, memoryBytes - sent), sent));
  }

  /** On SIGTERM the helper fails cleanly, and {@code xl} then resumes the domain on this host. */
  @Override
  public void abort() {
    process()
        .flatMap(process -> ProcessHandle.of(Long.parseLong(process.getFileName().toString())))
        .ifPresent(ProcessHandle::destroy);
  }

  /** A search reads a file of every process, so its result is kept while it is still valid. */
  private Optional<Path> process() {
    found = found.filter(this::isHelper).or(this::search);
    return found;
  }

  private Optional<Path> search() {
    return OptionalFiles.entries(system.resolve("proc"), "[0-9]*").stream()
        .filter(this::isHelper)
        .findFirst();
  }

  /** The arguments are the mode, two file descriptors and the domain (libxl_save_callout.c). */
  private boolean isHelper(Path process) {
    List<String> words = OptionalFiles.words(process.resolve("cmdline")).orElse(List.of());
    return words.size() > 4
        && words.getFirst().endsWith("/libxl-save-helper")
        && words.get(1).equals("--save-domain")
        && words.get(4).equals(Integer.toString(domain));
  }
}
