package ha.backup.files;

import static ha.backup.files.GuestFilesError.BACKUP_FILES_UNREADABLE;
import static ha.backup.files.GuestFilesError.BACKUP_FILE_EXISTS;
import static ha.backup.files.GuestFilesError.BACKUP_FILE_SYSTEM_UNKNOWN;
import static ha.backup.files.GuestFilesError.BACKUP_PATH_NOT_FOUND;

import ha.agents.Tools;
import ha.agents.command.Commands;
import ha.agents.command.MonoClock;
import ha.api.Refusal;
import ha.backup.files.Guestfish.GuestfishOutput;
import ha.backup.restic.ResticRepositories;
import ha.model.Phrases;
import ha.model.backup.BackupManifest;
import ha.model.backup.BackupSubject.SubjectKind;
import ha.model.backup.RepositoryAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files in the backup of a VM or a volume. The guest may be hostile. All paths are absolute.
 *
 * @param configuration the directory of the node's configuration, with the repository's credentials
 * @param fileSystem the device to read, as guestfish names it; by default the guest's own mounts
 * @param warnings gets the warnings of a run that succeeds
 */
public record GuestFiles(
    Commands commands,
    Path configuration,
    RepositoryAddress repository,
    BackupManifest manifest,
    Optional<String> fileSystem,
    Consumer<String> warnings) {
  private static final Duration CLEANUP_TIMEOUT = Duration.ofHours(1);
  private static final Pattern NOT_RECOGNIZED =
      Pattern.compile("(?m)^guestfish: (no operating system was found|multi-boot)");
  private static final Pattern NOT_MOUNTABLE = Pattern.compile("error: mount_ro: ");
  private static final Pattern NO_SUCH_PATH =
      Pattern.compile(
          "error: (?:ll: (.*): (?:No such file or|Not a) directory|‘(.*)’ is not a file or"
              + " directory)");

  /** The lines of {@code ls -la}. They can contain control characters. */
  public List<String> list(List<Path> paths) throws IOException, Refusal, InterruptedException {
    List<String> script = new ArrayList<>();
    for (Path path : paths) {
      if (paths.size() > 1) {
        script.addAll(List.of(":", "echo", path + ":"));
      }
      script.addAll(List.of(":", "ll", path.toString()));
    }
    // libguestfs mounts the guest at /sysroot.
    return run(script).stream().map(line -> line.replaceFirst(" /sysroot/", " /")).toList();
  }

  /**
   * Copies files and directories into {@code directory}, and returns their new paths. Each is first
   * written to an empty private directory, so that none can follow a symbolic link of another one.
   */
  public List<Path> extract(List<Path> paths, Path directory)
      throws IOException, Refusal, InterruptedException {
    var _ = freeNames(paths.stream().filter(path -> path.getNameCount() > 0).toList(), directory);
    Path staging = Files.createTempDirectory(Files.createDirectories(directory), ".ha-files-");
    try {
      List<String> script = new ArrayList<>();
      List<Path> parts = new ArrayList<>();
      for (Path path : paths) {
        parts.add(Files.createDirectory(staging.resolve(Integer.toString(parts.size()))));
        script.addAll(
            List.of(":", "copy-out", path.toString(), parts.getLast().toAbsolutePath().toString()));
      }
      var _ = run(script);
      sanitize(staging);
      List<Path> found = new ArrayList<>();
      for (Path part : parts) {
        try (Stream<Path> entries = Files.list(part)) {
          found.addAll(entries.sorted().toList());
        }
      }
      List<Path> targets = freeNames(found, directory);
      for (int i = 0; i < found.size(); i++) {
        // In the guest, a parent directory may have protected it.
        if (!Files.isSymbolicLink(found.get(i))) {
          String mode = Files.isDirectory(found.get(i)) ? "rwx------" : "rw-------";
          Files.setPosixFilePermissions(found.get(i), PosixFilePermissions.fromString(mode));
        }
        Files.move(found.get(i), targets.get(i));
      }
      return targets;
    } finally {
      remove(staging);
    }
  }

  private static List<Path> freeNames(List<Path> files, Path directory) throws Refusal {
    List<Path> targets = files.stream().map(file -> directory.resolve(file.getFileName())).toList();
    Set<Path> seen = new HashSet<>();
    for (Path target : targets) {
      if (!seen.add(target) || Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
        throw BACKUP_FILE_EXISTS.refusal(
            target + " would be overwritten, so nothing was extracted", "use another directory");
      }
    }
    return targets;
  }

  /** Removes devices and pipes, and the set-user-ID and set-group-ID bits. */
  private static void sanitize(Path staging) throws IOException {
    try (Stream<Path> all = Files.walk(staging)) {
      for (Iterator<Path> paths = all.iterator(); paths.hasNext(); ) {
        Path path = paths.next();
        BasicFileAttributes type =
            Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        if (type.isOther()) {
          Files.delete(path);
        } else if (!type.isSymbolicLink()) {
          // The set has only the nine permission bits.
          Files.setPosixFilePermissions(path, Files.getPosixFilePermissions(path));
        }
      }
    } catch (UncheckedIOException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Each command of the script starts with guestfish's separator, a colon. */
  private List<String> run(List<String> script) throws IOException, Refusal, InterruptedException {
    // /tmp may be in memory, and the small VM writes there when it replays a journal.
    Path work = Files.createTempDirectory(Path.of("/var/tmp"), "ha-files-");
    try {
      Guestfish guestfish =
          new Guestfish(
              commands,
              new ResticRepositories(commands, configuration, work).open(repository),
              manifest,
              work);
      Optional<String> device =
          fileSystem.or(() ->
              Optional.of("/dev/sda").filter(_ -> manifest.subject().kind() == SubjectKind.VOLUME));
      GuestfishOutput output = guestfish.run(arguments(device, script));
      if (device.isEmpty() && NOT_RECOGNIZED.matcher(output.errors()).find()) {
        output = guestfish.run(arguments(Optional.of(onlyFileSystem(guestfish)), script));
      } else if (!output.succeeded() && NOT_MOUNTABLE.matcher(output.errors()).find()) {
        throw chooseAmong(
            fileSystems(guestfish),
            "the file system cannot be mounted" + Tools.said(output.errors()));
      }
      List<String> lines = lines(output);
      output.errors().lines().filter(line -> !line.isBlank()).forEach(warnings);
      return lines;
    } finally {
      remove(work);
    }
  }

  private static List<String> arguments(Optional<String> device, List<String> script) {
    List<String> start =
        device
            .map(name -> List.of("--", "run", ":", "mount-ro", name, "/", ":"))
            .orElse(List.of("-i", "--"));
    return Stream.concat(start.stream(), script.stream().skip(1)).toList();
  }

  private static String onlyFileSystem(Guestfish guestfish)
      throws IOException, Refusal, InterruptedException {
    List<String> found = fileSystems(guestfish);
    if (found.size() != 1) {
      throw chooseAmong(found, "the backup has no operating system that libguestfs recognizes");
    }
    return found.getFirst().substring(0, found.getFirst().lastIndexOf(": "));
  }

  /** Such as {@code /dev/sda1: ext4}. */
  private static List<String> fileSystems(Guestfish guestfish)
      throws IOException, Refusal, InterruptedException {
    return lines(guestfish.run(List.of("--", "run", ":", "list-filesystems"))).stream()
        .filter(line -> line.matches(".+: (?!swap$|unknown$)\\w+"))
        .toList();
  }

  private static Refusal chooseAmong(List<String> found, String problem) {
    return BACKUP_FILE_SYSTEM_UNKNOWN.refusal(
        problem,
        found.isEmpty()
            ? "no file system was found, so use 'hactl vm restore --as' instead"
            : "add --file-system with one of these devices: " + Phrases.list(found));
  }

  private static List<String> lines(GuestfishOutput output) throws Refusal {
    if (output.succeeded()) {
      return output.lines();
    }
    Matcher missing = NO_SUCH_PATH.matcher(output.errors());
    if (missing.find()) {
      throw BACKUP_PATH_NOT_FOUND.refusal(
          "the backup has no file or directory " + missing.group(missing.group(1) == null ? 2 : 1),
          "list its parent directory; instead of a symbolic link, name its target");
    }
    throw BACKUP_FILES_UNREADABLE.refusal(
        "guestfish failed" + Tools.lastWrote(output.errors()),
        "if it cannot start, run 'libguestfs-test-tool'");
  }

  /** rm also removes trees whose paths are too long for Java. */
  private void remove(Path directory) throws InterruptedException {
    var _ =
        commands.run(
            Tools.command(
                "rm", "-rf", "--one-file-system", "--", directory.toAbsolutePath().toString()),
            MonoClock.SYSTEM.now().plus(CLEANUP_TIMEOUT));
  }
}
