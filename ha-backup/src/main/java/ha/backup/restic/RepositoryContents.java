package ha.backup.restic;

import ha.model.backup.BackupManifest;
import ha.model.backup.BackupSubject;
import ha.model.backup.StoredBackup;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The snapshots in a repository. The tags of a manifest's snapshot summarize its backup, so one
 * call of restic lists all backups. Snapshots without our tags are ignored.
 */
public final class RepositoryContents {
  private static final String DATA = "ha-data";
  private static final String MANIFEST = "ha-manifest";
  private static final String FILE = "ha-file";
  private static final String DIFFERENTIAL = "ha-differential";
  static final String UNIQUE = "ha-id";
  private static final String SUSPECT = "ha-suspect";

  private final List<ResticSnapshot> snapshots;

  /** The IDs of the snapshots that restic has copied or retagged, by their original IDs. */
  private final Map<String, String> currentIds = new HashMap<>();

  private final Map<String, ResticSnapshot> byId = new HashMap<>();
  private final boolean complete;

  /** The data snapshots that a manifest lists. */
  private final Set<String> listed = new HashSet<>();

  /** The images whose differential backups may lack changes. */
  private final Set<String> suspect = new HashSet<>();

  /** {@code json} is the output of {@code restic snapshots --json}. */
  public RepositoryContents(String json, boolean complete) throws IOException {
    this(
        ResticSnapshot.readAll(new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8))),
        complete);
  }

  RepositoryContents(List<ResticSnapshot> snapshots, boolean complete) {
    this.snapshots = snapshots;
    this.complete = complete;
    snapshots.forEach(one -> one.original().ifPresent(old -> currentIds.put(old, one.id())));
    snapshots.forEach(one -> byId.put(one.id(), one));
    snapshots.forEach(one -> one.values(FILE).forEach(id -> listed.add(currentId(id))));
    snapshots.forEach(one -> one.values(SUSPECT).forEach(id -> suspect.add(currentId(id))));
  }

  public static List<String> dataTags(BackupSubject subject) {
    List<String> tags = subjectTags(subject);
    tags.add(DATA);
    return tags;
  }

  public static List<String> manifestTags(BackupManifest manifest) {
    StoredBackup summary = StoredBackup.of("", manifest);
    List<String> tags = subjectTags(manifest.subject());
    tags.add(MANIFEST);
    tags.add("ha-cluster=" + encoded(manifest.cluster()));
    tags.add("ha-time=" + manifest.at());
    tags.add("ha-frozen=" + manifest.frozen());
    tags.add("ha-bytes=" + summary.bytes());
    tags.add("ha-added=" + summary.addedBytes());
    summary.differential().ifPresent(_ -> tags.add(DIFFERENTIAL));
    manifest.parts().forEach(file -> tags.add(FILE + "=" + file.snapshot()));
    return tags;
  }

  public static List<String> suspectTags(BackupSubject subject, List<String> images) {
    List<String> tags = subjectTags(subject);
    images.forEach(id -> tags.add(SUSPECT + "=" + id));
    return tags;
  }

  private static String nameTag(BackupSubject subject) {
    return "ha-name=" + encoded(subject.name());
  }

  private static List<String> subjectTags(BackupSubject subject) {
    return new ArrayList<>(
        List.of(
            "ha-kind=" + subject.kind().name().toLowerCase(Locale.ROOT),
            nameTag(subject),
            "ha-source=" + encoded(subject.source())));
  }

  /** restic splits a tag at each comma. */
  private static String encoded(String text) {
    return text.replace("%", "%25").replace(",", "%2C");
  }

  private static String decoded(String text) {
    return text.replace("%2C", ",").replace("%25", "%");
  }

  /** False if restic could not read some snapshots. Nothing may be deleted then. */
  public boolean isComplete() {
    return complete;
  }

  /** The complete backups of all clusters, oldest first. */
  public List<StoredBackup> backups() {
    return snapshots.stream()
        .filter(snapshot -> snapshot.tags().contains(MANIFEST))
        .flatMap(snapshot -> backup(snapshot).stream())
        .sorted(Comparator.comparing(StoredBackup::at).thenComparing(StoredBackup::id))
        .toList();
  }

  private Optional<StoredBackup> backup(ResticSnapshot manifest) {
    List<String> files = manifest.values(FILE);
    if (files.isEmpty() || !files.stream().allMatch(this::has)) {
      return Optional.empty();
    }
    List<String> current = files.stream().map(this::currentId).toList();
    Optional<Boolean> differential =
        Optional.of(true).filter(_ -> manifest.tags().contains(DIFFERENTIAL));
    try {
      return Optional.of(
          new StoredBackup(
              manifest.id(),
              decoded(manifest.value("ha-cluster")),
              subject(manifest),
              Instant.parse(manifest.value("ha-time")),
              Boolean.parseBoolean(manifest.value("ha-frozen")),
              Long.parseLong(manifest.value("ha-bytes")),
              Long.parseLong(manifest.value("ha-added")),
              current,
              differential,
              differential.filter(_ -> isSuspect(current))));
    } catch (IllegalArgumentException | DateTimeException e) {
      return Optional.empty();
    }
  }

  private static BackupSubject subject(ResticSnapshot snapshot) {
    return new BackupSubject(
        BackupSubject.SubjectKind.valueOf(snapshot.value("ha-kind").toUpperCase(Locale.ROOT)),
        decoded(snapshot.value("ha-name")),
        decoded(snapshot.value("ha-source")));
  }

  /** True if the differential backups of one of these images may lack changes. */
  public boolean isSuspect(List<String> images) {
    return images.stream().anyMatch(suspect::contains);
  }

  /** The snapshots that mark backups as suspect, each with the images that it names. */
  public Map<String, List<String>> marks() {
    return snapshots.stream()
        .filter(one -> !one.values(SUSPECT).isEmpty())
        .collect(
            Collectors.toMap(
                ResticSnapshot::id,
                one -> one.values(SUSPECT).stream().map(this::currentId).toList(),
                (first, _) -> first,
                TreeMap::new));
  }

  /** The ID that a snapshot has now. It differs after {@code restic copy} or {@code restic tag}. */
  public String currentId(String id) {
    // The snapshot's own string takes no further memory.
    ResticSnapshot snapshot = byId.get(id);
    return snapshot == null ? currentIds.getOrDefault(id, id) : snapshot.id();
  }

  /** The ID that a snapshot had before it was copied or retagged. Copies of it keep that one. */
  public String originalId(String id) {
    return Optional.ofNullable(byId.get(id)).flatMap(ResticSnapshot::original).orElse(id);
  }

  /** True if a snapshot has this ID, or had it originally. */
  public boolean has(String id) {
    return byId.containsKey(id) || currentIds.containsKey(id);
  }

  /** The IDs of all snapshots. */
  public List<String> ids() {
    return snapshots.stream().map(ResticSnapshot::id).toList();
  }

  /** The values of the tag by which a manifest's instructions find this snapshot. */
  public List<String> uniqueTags(String id) {
    return Optional.ofNullable(byId.get(id)).map(one -> one.values(UNIQUE)).orElse(List.of());
  }

  /** The {@linkplain #leftovers(BackupSubject) leftovers} of all subjects. */
  public List<String> leftovers() {
    return unlisted(List.of(DATA));
  }

  /** The subject's data snapshots that no manifest lists. Interrupted backups leave them. */
  public List<String> leftovers(BackupSubject subject) {
    List<String> tags = dataTags(subject);
    if (subject.kind() == BackupSubject.SubjectKind.VM) {
      tags.remove(nameTag(subject)); // It may have been renamed.
    }
    return unlisted(tags);
  }

  private List<String> unlisted(List<String> tags) {
    return snapshots.stream()
        .filter(one -> !listed.contains(one.id()) && one.tags().containsAll(tags))
        .map(ResticSnapshot::id)
        .toList();
  }

  /** The hash of a snapshot's content, which is the same in every repository. */
  public Optional<String> tree(String id) {
    return Optional.ofNullable(byId.get(id)).flatMap(ResticSnapshot::tree);
  }

  /** Our snapshots whose tree has one of these ID prefixes. */
  List<String> withTrees(Set<String> prefixes) {
    return snapshots.stream()
        .filter(one -> one.tags().contains(DATA) || one.tags().contains(MANIFEST))
        .filter(one -> prefixes.stream().anyMatch(one.tree().orElse("")::startsWith))
        .map(ResticSnapshot::id)
        .toList();
  }

  /**
   * These snapshots, and the manifests that list them. Without those, the other disks of the
   * backups become {@linkplain #leftovers leftovers}.
   */
  List<String> withManifests(List<String> ids) {
    Set<String> found = Set.copyOf(ids);
    return snapshots.stream()
        .filter(one ->
            found.contains(one.id())
                || one.values(FILE).stream().map(this::currentId).anyMatch(found::contains))
        .map(ResticSnapshot::id)
        .toList();
  }

  /** The full ID for the short one that version 0.14 reports after a backup. */
  Optional<String> fullId(String prefix) {
    List<String> found =
        snapshots.stream().map(ResticSnapshot::id).filter(id -> id.startsWith(prefix)).toList();
    return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
  }
}
