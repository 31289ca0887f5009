package ha.agents.command;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Records each program that the daemon is running as an empty file named after the process. If the
 * daemon is killed, the next daemon uses the files to kill the orphans. Otherwise an orphaned start
 * could complete after a probe had found the resource stopped.
 */
public final class CommandJournal {
  private static final Duration KILL_TIMEOUT = Duration.ofSeconds(5);

  private final Optional<Path> directory;
  private final ProcFs processes;

  /** The directory must be one that a reboot clears. */
  public CommandJournal(Path directory, ProcFs processes) {
    this(Optional.of(directory), processes);
  }

  private CommandJournal(Optional<Path> directory, ProcFs processes) {
    this.directory = directory;
    this.processes = processes;
  }

  /** A journal that records nothing, for short-lived callers such as the command-line tool. */
  public static CommandJournal none() {
    return new CommandJournal(Optional.empty(), ProcFs.system());
  }

  /** The identity of a running program, which is encoded in its file name. */
  private record Entry(String bootId, long pid, long startTicks) {
    String fileName() {
      return bootId + "." + pid + "." + startTicks;
    }

    static Optional<Entry> of(String fileName) {
      String[] parts = fileName.split("\\.", -1);
      try {
        return parts.length == 3
            ? Optional.of(new Entry(parts[0], Long.parseLong(parts[1]), Long.parseLong(parts[2])))
            : Optional.empty();
      } catch (NumberFormatException e) {
        return Optional.empty();
      }
    }
  }

  /**
   * Records a program that has just started.
   *
   * @return the file to pass to {@link #ended}; empty if the program has already exited
   * @throws IOException if the file cannot be created
   */
  Optional<Path> began(long pid) throws IOException {
    if (directory.isEmpty() || !(processes.find(pid) instanceof ProcFs.Found.There there)) {
      return Optional.empty();
    }
    Path notes = directory.get();
    if (!Files.isDirectory(notes)) {
      Files.createDirectories(
          notes,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }
    Entry entry = new Entry(processes.bootId(), pid, there.view().startTicks());
    return Optional.of(Files.createFile(notes.resolve(entry.fileName())));
  }

  static void ended(Path note) throws IOException {
    Files.deleteIfExists(note);
  }

  /**
   * Kills the programs that a previous daemon left running, with their children. Call this before
   * any probe, and from only one daemon at a time.
   *
   * <p>A process that is blocked in the kernel, for example on a suspended volume, exits only when
   * it is unblocked. This method gives up waiting for it, because the daemon may be needed to
   * unblock it.
   *
   * @return a message for each process
   * @throws IOException if the running processes cannot be determined
   */
  public List<String> endLeftovers() throws IOException {
    List<String> killed = new ArrayList<>();
    if (directory.isEmpty()) {
      return List.of();
    }
    try (DirectoryStream<Path> notes = Files.newDirectoryStream(directory.get())) {
      for (Path note : notes) {
        Optional<Entry> entry = Entry.of(note.getFileName().toString());
        if (entry.isPresent() && runs(entry.get())) {
          killed.addAll(kill(entry.get()));
        }
        if (entry.isEmpty() || !runs(entry.get())) {
          Files.delete(note);
        }
      }
    } catch (NoSuchFileException e) {
      return List.of();
    }
    return List.copyOf(killed);
  }

  private boolean runs(Entry entry) throws IOException {
    if (!processes.bootId().equals(entry.bootId())) {
      return false;
    }
    return switch (processes.find(entry.pid())) {
      case ProcFs.Found.Gone gone -> false;
      case ProcFs.Found.Unreadable unreadable -> throw new IOException(unreadable.reason());
      case ProcFs.Found.There there -> there.view().startTicks() == entry.startTicks();
    };
  }

  private List<String> kill(Entry entry) throws IOException {
    ProcessSession session = new ProcessSession(processes, entry.pid());
    List<ProcessView> members = session.members();
    List<ProcessView> left = session.kill(KILL_TIMEOUT);
    return members.stream()
        .map(m ->
            left.stream().anyMatch(l -> l.pid() == m.pid())
                ? m + " (killed, but still blocked in the kernel)"
                : m.toString())
        .toList();
  }
}
