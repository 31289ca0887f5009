package ha.backup.restic;

import ha.backup.restic.ResticException.ResticFailure;
import ha.model.backup.StoredBackup;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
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

  /** A file for which restic has given up its retries, in versions 0.14 and 0.18. */
  private static final Pattern UNREADABLE_PACK =
      Pattern.compile("(?m)^(?:pack |Load\\(<data/)([0-9a-f]{8,64})(?:>[^)]*\\))? failed");

  private static final Pattern DAMAGED_SNAPSHOT =
      Pattern.compile("<snapshot/([0-9a-f]{8,64})>\\)?: invalid data");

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

  /** The IDs in the errors of a check. */
  private record FoundIds(
      Set<String> damagedPacks,
      Set<String> unreadablePacks,
      Set<String> snapshots,
      Set<String> trees) {
    FoundIds() {
      this(
          new ConcurrentSkipListSet<>(),
          new ConcurrentSkipListSet<>(),
          new ConcurrentSkipListSet<>(),
          new ConcurrentSkipListSet<>());
    }

    /** An error can span two lines. */
    void addFrom(String lines) {
      Map.of(
              DAMAGED_PACK,
              damagedPacks,
              UNREADABLE_PACK,
              unreadablePacks,
              DAMAGED_SNAPSHOT,
              snapshots,
              BROKEN_TREE,
              trees)
          .forEach((pattern, ids) ->
              pattern.matcher(lines).results().forEach(id -> ids.add(id.group(1))));
    }
  }

  private FoundIds find(String... options) throws IOException, InterruptedException {
    FoundIds ids = new FoundIds();
    AtomicReference<String> previous = new AtomicReference<>("");
    try {
      check(line -> ids.addFrom(previous.getAndSet(line) + "\n" + line), options);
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
    FoundIds found = find("--read-data");
    DamagedFiles files = new DamagedFiles(restic.address());
    files.setAside("snapshots", found.snapshots());
    Set<String> lost = new TreeSet<>(found.unreadablePacks());
    files.setAsideUnreadablePacks(lost);
    if (old) {
      files.setAside("data", found.damagedPacks());
      lost.addAll(found.damagedPacks());
    }
    if (!lost.isEmpty()) {
      restic.change(rebuildIndex);
    }
    List<String> partlyIntact =
        found.damagedPacks().stream()
            .filter(id -> lost.stream().noneMatch(id::startsWith))
            .toList();
    if (!partlyIntact.isEmpty()) {
      restic.change(
          Stream.concat(Stream.of("repair", "packs", "--quiet"), partlyIntact.stream()).toList());
    }
  }

  /** Our snapshots that lack data. */
  public List<String> brokenSnapshots(RepositoryContents contents)
      throws IOException, InterruptedException {
    return contents.withTrees(find().trees());
  }

  /** restic prunes nothing while a snapshot lacks data. Returns the deleted backups. */
  public List<StoredBackup> forgetBrokenBackups() throws IOException, InterruptedException {
    RepositoryContents contents = restic.contents(Restic.STALL_TIMEOUT);
    List<String> broken = contents.withManifests(brokenSnapshots(contents));
    restic.forget(broken);
    return contents.backups().stream().filter(backup -> broken.contains(backup.id())).toList();
  }
}
