package ha.backup;

import ha.backup.restic.RepositoryContents;
import ha.model.WallClock;
import ha.model.backup.BackupStatus;
import ha.model.backup.BackupStatus.RestoreTestResult;
import ha.model.backup.BackupSubject.SubjectKind;
import ha.model.backup.StoredBackup;
import ha.model.job.PruneDetail;
import ha.model.job.PruneDetail.BackupsDeleted;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The restic snapshots that a prune job deletes. Only complete backups count for the retention. */
public record BackupExpiry(List<String> snapshots, BackupsDeleted result) {
  /**
   * A backup with a time after {@code now} is kept but does not count: either clock may be wrong.
   */
  public static BackupExpiry of(PruneDetail prune, RepositoryContents contents, Instant now)
      throws IOException {
    if (!contents.isComplete()) {
      throw new IOException(
          "restic cannot read some snapshots, so nothing was deleted; run 'restic check' on the"
              + " repository");
    }
    List<StoredBackup> remaining = new ArrayList<>(contents.backups());
    Predicate<StoredBackup> misdated = backup -> WallClock.isInFuture(backup.at(), now);
    List<StoredBackup> dated = remaining.stream().filter(misdated.negate()).toList();
    List<StoredBackup> deleted =
        prune.remove().isPresent()
            ? remaining.stream().filter(one -> one.id().equals(prune.remove().get())).toList()
            : prune.statuses().stream()
                .flatMap(status -> expired(prune, status, dated, contents))
                .toList();
    remaining.removeAll(deleted);
    Set<String> snapshots = new LinkedHashSet<>();
    deleted.forEach(backup -> snapshots.add(backup.id()));
    deleted.forEach(backup -> snapshots.addAll(backup.snapshots()));
    prune.statuses().forEach(status -> snapshots.addAll(contents.leftovers(status.subject())));
    remaining.forEach(backup -> backup.snapshots().forEach(snapshots::remove));
    List<StoredBackup> newest =
        prune.statuses().stream()
            .flatMap(status -> of(status, remaining.reversed()).filter(misdated.negate()).limit(1))
            .toList();
    List<String> future =
        prune.statuses().stream()
            .flatMap(status -> of(status, remaining))
            .filter(misdated)
            .map(StoredBackup::id)
            .toList();
    return new BackupExpiry(
        List.copyOf(snapshots),
        new BackupsDeleted(deleted.size(), snapshots.size(), newest, future));
  }

  /** The latest backup is kept by its ID too, because a clock may have been wrong. */
  private static Stream<StoredBackup> expired(
      PruneDetail prune,
      BackupStatus status,
      List<StoredBackup> backups,
      RepositoryContents contents) {
    List<String> kept =
        Stream.concat(
                status.last().map(StoredBackup::id).stream(),
                status.passedTest().map(RestoreTestResult::backup).stream())
            .map(contents::currentId)
            .toList();
    // Only names identify the cluster files, so older ones may belong to a former installation.
    List<StoredBackup> own =
        of(status, backups)
            .filter(backup ->
                status.subject().kind() != SubjectKind.CLUSTER
                    || !backup.at().isBefore(status.since()))
            .toList();
    return prune.settings().keep().expired(own, ZoneId.of(prune.settings().zone())).stream()
        .filter(backup -> !kept.contains(backup.id()));
  }

  private static Stream<StoredBackup> of(BackupStatus status, List<StoredBackup> backups) {
    return backups.stream().filter(status::covers);
  }
}
