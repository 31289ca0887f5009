package ha.backup.restic;

import ha.backup.restic.ResticException.ResticFailure;
import ha.model.Phrases;
import ha.model.backup.RepositoryAddress.RepositoryType;
import ha.model.backup.StoredBackup;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds and removes damaged data, as restic's troubleshooting guide describes. The checks take no
 * lock, because theirs would be exclusive and would block the other node's backup.
 */
public record RepositoryCheck(Restic restic) {
  /** A file that was read and has the wrong content. Version 0.14 shortens the IDs. */
  private static final Pattern DAMAGED_PACK =
      Pattern.compile(
          "(?m)(?:Pack ID does not match, want|^pack(?= \\w+ contains)) ([0-9a-f]{8,64})\\b");

  /** Only data that the index lacks counts. Any other error may be temporary. */
  private static final Pattern BROKEN_TREE =
      Pattern.compile(
          "(?m)^error for tree ([0-9a-f]{8,64}):\\n.*(?:not found in (?:index|repository)|could not"
              + " be found)");

  private static final Pattern WITHOUT_REPAIR_COMMAND = Pattern.compile("^restic 0\\.1[0-6]\\.");

  /** Finds missing files, but reads no disk data. */
  public void checkStructure() throws IOException, InterruptedException {
    check(_ -> {});
  }

  /** Also reads one of several parts of the data. restic assigns each file to a part by its ID. */
  public void readPart(int part, int parts, Optional<Long> bytesPerSecond)
      throws IOException, InterruptedException {
    long kib = bytesPerSecond.map(rate -> Math.ceilDiv(rate, 1024)).orElse(0L);
    check(_ -> {}, "--read-data-subset=" + part + "/" + parts, "--limit-download=" + kib);
  }

  private void check(Consumer<String> errors, String... options)
      throws IOException, InterruptedException {
    var _ =
        restic.run(
            Stream.concat(Stream.of("--no-lock", "check", "--quiet"), Stream.of(options)).toList(),
            errors);
  }

  /** The IDs in the errors of a check that match the pattern, which can span two lines. */
  private Set<String> find(Pattern pattern, String... options)
      throws IOException, InterruptedException {
    Set<String> ids = new ConcurrentSkipListSet<>();
    AtomicReference<String> previous = new AtomicReference<>("");
    try {
      check(
          line ->
              pattern
                  .matcher(previous.getAndSet(line) + "\n" + line)
                  .results()
                  .forEach(found -> ids.add(found.group(1))),
          options);
    } catch (ResticException e) {
      // The IDs would include the files that were only unreachable.
      if (e.failure() != ResticFailure.DAMAGED) {
        throw e;
      }
    }
    return ids;
  }

  /** Afterward, the index lists only intact data, so a new backup stores the rest again. */
  public void removeDamagedData() throws IOException, InterruptedException {
    boolean old = WITHOUT_REPAIR_COMMAND.matcher(restic.run(List.of("version"), _ -> {})).find();
    List<String> rebuildIndex =
        old ? List.of("rebuild-index", "--quiet") : List.of("repair", "index", "--quiet");
    restic.change(rebuildIndex);
    Set<String> packs = find(DAMAGED_PACK, "--read-data");
    if (packs.isEmpty()) {
      return;
    }
    if (old) {
      setAside(packs);
      restic.change(rebuildIndex);
    } else {
      // This keeps the intact data of each file.
      restic.change(
          Stream.concat(Stream.of("repair", "packs", "--quiet"), packs.stream()).toList());
    }
  }

  private void setAside(Set<String> packs) throws IOException {
    if (restic.address().type() != RepositoryType.DIRECTORY) {
      throw new IOException(
          "this version of restic cannot remove damaged files from a remote repository; install"
              + " version 0.17 or later,"
              + " or move the files whose names start with %s out of its directory 'data', and repeat the command"
                  .formatted(Phrases.any(List.copyOf(packs))));
    }
    Path root = Path.of(restic.address().text());
    Path aside = Files.createDirectories(root.resolve("damaged"));
    for (String id : packs) {
      try (DirectoryStream<Path> files =
          Files.newDirectoryStream(root.resolve("data").resolve(id.substring(0, 2)), id + "*")) {
        for (Path file : files) {
          Files.move(file, aside.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
  }

  /** restic prunes nothing while a snapshot lacks data. Returns the deleted backups. */
  public List<StoredBackup> forgetBrokenBackups() throws IOException, InterruptedException {
    RepositoryContents contents = restic.contents(Restic.STALL_TIMEOUT);
    List<String> broken = contents.withTrees(find(BROKEN_TREE));
    restic.forget(broken);
    return contents.backups().stream().filter(backup -> broken.contains(backup.id())).toList();
  }
}
