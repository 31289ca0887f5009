package ha.simulation.year;

import ha.backup.restic.RepositoryContents;
import ha.model.backup.BackupManifest;
import ha.model.backup.BackupSubject;
import ha.model.json.Json;
import ha.simulation.time.Dice;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A restic repository. Each backup consists of two blobs, which later backups reuse for as long as
 * the disk has their data: one that rarely changes, and one that changes every few days. A
 * differential backup has those of its base, and one of its own.
 */
final class ModelRepository {
  /** A complete backup. {@code made} is the true time. */
  record ModelBackup(String id, BackupManifest manifest, List<Long> blobs, Instant made) {}

  private record ListedSnapshot(String id, List<String> tags) {}

  boolean absent;
  boolean full;

  /** A job has failed because of damaged data, and nobody has repaired that yet. */
  boolean damageReported;

  private final Dice dice;
  private final Map<String, ModelBackup> backups = new LinkedHashMap<>();
  private final Map<BackupSubject, List<Long>> onDisk = new HashMap<>();
  private final Set<Long> damaged = new TreeSet<>();
  private final Set<Long> missing = new TreeSet<>();
  private long nextBlob;

  ModelRepository(Dice dice) {
    this.dice = dice;
  }

  ModelBackup store(String id, BackupManifest manifest, Optional<ModelBackup> base, Instant now) {
    List<Long> blobs =
        base.map(full -> Stream.concat(full.blobs().stream(), Stream.of(newBlob())).toList())
            .orElseGet(() -> readDisk(manifest.subject()));
    ModelBackup backup = new ModelBackup(id, manifest, blobs, now);
    backups.put(id, backup);
    return backup;
  }

  private List<Long> readDisk(BackupSubject subject) {
    List<Long> old = onDisk.getOrDefault(subject, List.of(newBlob(), newBlob()));
    List<Long> blobs =
        List.of(
            dice.chance(0.02) ? newBlob() : old.getFirst(),
            dice.chance(0.1) ? newBlob() : old.getLast());
    onDisk.put(subject, blobs);
    blobs.forEach(missing::remove);
    return blobs;
  }

  private long newBlob() {
    return nextBlob++;
  }

  /** Oldest first. */
  List<ModelBackup> of(String name) {
    return backups.values().stream()
        .filter(backup -> backup.manifest().subject().name().equals(name))
        .toList();
  }

  boolean has(String id) {
    return backups.containsKey(id);
  }

  boolean isRestorable(String id) {
    ModelBackup backup = backups.get(id);
    return backup != null
        && Collections.disjoint(backup.blobs(), damaged)
        && Collections.disjoint(backup.blobs(), missing);
  }

  /** Changes one bit in the data of a subject's newest backup. */
  void damage(String name) {
    of(name).reversed().stream()
        .findFirst()
        .ifPresent(last -> damaged.add(dice.pick(last.blobs())));
  }

  boolean isDamaged() {
    return !backups.keySet().stream().allMatch(this::isRestorable);
  }

  /** The product's reading of {@code restic snapshots}. */
  RepositoryContents contents() throws IOException {
    List<ListedSnapshot> listed = new ArrayList<>();
    for (ModelBackup backup : backups.values()) {
      listed.add(
          new ListedSnapshot(backup.id(), RepositoryContents.manifestTags(backup.manifest())));
      backup
          .manifest()
          .parts()
          .forEach(file -> listed.add(new ListedSnapshot(file.snapshot(), List.of())));
    }
    return new RepositoryContents(
        listed.stream().map(Json::text).collect(Collectors.joining(",", "[", "]")), true);
  }

  void forget(List<String> snapshots) {
    snapshots.forEach(backups::remove);
  }

  boolean hasDamageIn(int part, int parts) {
    return backups.values().stream()
        .flatMap(backup -> backup.blobs().stream())
        .anyMatch(blob -> damaged.contains(blob) && blob % parts == part - 1);
  }

  void removeDamagedData() {
    missing.addAll(damaged);
    damaged.clear();
  }

  void forgetBrokenBackups() {
    backups.values().removeIf(backup -> !Collections.disjoint(backup.blobs(), missing));
    damageReported = false;
  }
}
