package ha.backup;

import ha.backup.restic.RepositoryContents;
import ha.model.WallClock;
import ha.model.backup.BackupStatus;
import ha.model.backup.StoredBackup;
import ha.model.job.PruneDetail;
import ha.model.job.PruneDetail.BackupsDeleted;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The restic snapshots that a prune job deletes. Only complete backups count for the retention. */
public record BackupExpiry(List<String> snapshots, BackupsDeleted result) {

  public static BackupExpiry of(PruneDetail prune, RepositoryContents contents, Instant now)
      throws IOException {
    if (!contents.isComplete()) {
      throw new IOException(
          "restic cannot read some snapshots, so nothing was deleted; run 'restic check' on the"
              + " repository");
    }
    List<StoredBackup> listed = contents.backups();
    List<StoredBackup> remaining = new ArrayList<>(listed);
    Predicate<StoredBackup> misdated = backup -> WallClock.isInFuture(backup.at(), now);
    List<StoredBackup> deleted = prune.deleted(remaining, contents::currentId, now);
    remaining.removeAll(deleted);
    Set<String> snapshots = new LinkedHashSet<>();
    deleted.forEach(backup -> snapshots.add(backup.id()));
    deleted.forEach(backup -> snapshots.addAll(backup.snapshots()));
    prune.statuses().forEach(status -> snapshots.addAll(contents.leftovers(status.subject())));
    remaining.forEach(backup -> backup.snapshots().forEach(snapshots::remove));
    contents
        .marks()
        .forEach((mark, images) -> {
          if (remaining.stream()
              .allMatch(backup -> Collections.disjoint(backup.snapshots(), images))) {
            snapshots.add(mark);
          }
        });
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
        new BackupsDeleted(
            deleted.size(),
            snapshots.size(),
            newest,
            future,
            prune.statuses().stream()
                .map(status ->
                    BackupInventory.compare(prune, status, of(status, remaining).toList(), listed))
                .toList()));
  }

  private static Stream<StoredBackup> of(BackupStatus status, List<StoredBackup> backups) {
    return backups.stream().filter(status::covers);
  }
}
