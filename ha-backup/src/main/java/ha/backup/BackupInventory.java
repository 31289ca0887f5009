package ha.backup;

import ha.jobs.JobContext;
import ha.model.backup.BackupStatus;
import ha.model.backup.KeptBackup;
import ha.model.backup.StoredBackup;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.PruneDetail;
import ha.model.job.PruneDetail.BackupsDeleted;
import ha.model.job.PruneDetail.BackupsLeft;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tracks the backups that the repository must have, and finds those that have disappeared. */
record BackupInventory(JobContext context, Job job) {
  /** An older leader would delete backups without updating the list. */
  private static final int FORMAT = 11;

  /**
   * Runs on the node that has listed the repository. A backup that has expired anyway is not
   * missing, because an interrupted job may have deleted it.
   */
  static BackupsLeft compare(
      PruneDetail prune,
      BackupStatus status,
      List<StoredBackup> remaining,
      List<StoredBackup> listed) {
    Set<Instant> found =
        listed.stream()
            .filter(
                backup -> status.covers(backup) || status.subject().hasSameDisks(backup.subject()))
            .map(StoredBackup::at)
            .collect(Collectors.toSet());
    List<KeptBackup> absent =
        status.kept().stream().filter(backup -> !found.contains(backup.at())).toList();
    List<StoredBackup> all = new ArrayList<>(remaining);
    absent.forEach(backup -> all.add(withoutData(status, backup)));
    Set<String> expired =
        prune.settings().keep().expired(all, ZoneId.of(prune.settings().zone())).stream()
            .map(StoredBackup::id)
            .collect(Collectors.toSet());
    return new BackupsLeft(
        status.subject(),
        status.withKept(remaining.stream().map(KeptBackup::of).toList()).kept(),
        absent.stream()
            .filter(backup -> !expired.contains(backup.id()) || wasTested(status, backup))
            .toList());
  }

  private static boolean wasTested(BackupStatus status, KeptBackup backup) {
    return status.passedTest().filter(test -> test.backup().startsWith(backup.id())).isPresent();
  }

  private static StoredBackup withoutData(BackupStatus status, KeptBackup backup) {
    return new StoredBackup(
        backup.id(),
        "",
        status.subject(),
        backup.at(),
        false,
        0,
        0,
        List.of(),
        Optional.empty(),
        Optional.empty());
  }

  BackupStatus afterBackup(BackupStatus status, StoredBackup stored) {
    return keeping(
        status, Stream.concat(status.kept().stream(), Stream.of(KeptBackup.of(stored))).toList());
  }

  BackupStatus afterPrune(BackupStatus status, PruneDetail prune) {
    // A removal that has failed may have deleted its backups too.
    List<String> removed = prune.removed().stream().map(StoredBackup::shorten).toList();
    List<KeptBackup> expected =
        status.kept().stream().filter(backup -> !removed.contains(backup.id())).toList();
    Optional<BackupsLeft> left =
        job.result().findings(BackupsDeleted.class).stream()
            .flatMap(result -> result.left().stream())
            .filter(one -> one.subject().isSame(status.subject()))
            .reduce((_, last) -> last);
    if (left.isEmpty()) {
      return keeping(status, expected);
    }
    // A repair reports the backups that it deletes.
    boolean repairs =
        job.plan().steps().stream()
            .anyMatch(step -> step.action() == JobAction.DELETE_BROKEN_BACKUPS);
    int missing = (int) left.get().missing().stream().filter(expected::contains).count();
    BackupStatus next = keeping(status, left.get().kept());
    return missing == 0 || repairs ? next : next.withMissing(context.at(), missing);
  }

  private BackupStatus keeping(BackupStatus status, List<KeptBackup> backups) {
    return context.supports(FORMAT) ? status.withKept(backups) : status;
  }
}
