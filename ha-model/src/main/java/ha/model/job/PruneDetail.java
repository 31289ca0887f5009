package ha.model.job;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.Phrases;
import ha.model.WallClock;
import ha.model.backup.BackupSettings;
import ha.model.backup.BackupStatus;
import ha.model.backup.BackupStatus.RestoreTestResult;
import ha.model.backup.BackupSubject;
import ha.model.backup.BackupSubject.SubjectKind;
import ha.model.backup.KeptBackup;
import ha.model.backup.Retention;
import ha.model.backup.StoredBackup;
import ha.model.message.Described;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A job that deletes backups and frees their space.
 *
 * @param statuses the subjects to which the retention rules apply; all other backups are kept
 * @param remove if present, only the backup with this full ID is deleted
 * @param automatic if true, space is freed only after something was deleted
 * @param part the last of the parts of the repository that the job reads, counted from 1
 * @param alsoRemove further backups to delete together with {@code remove}
 * @param unread the number of overdue parts that are left to the next job, which deletes instead
 */
public record PruneDetail(
    BackupSettings settings,
    List<BackupStatus> statuses,
    Optional<String> remove,
    boolean automatic,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Integer> part,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> alsoRemove,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Integer> unread)
    implements JobDetail {
  public PruneDetail {
    statuses = List.copyOf(statuses);
    alsoRemove = List.copyOf(alsoRemove);
  }

  /** The IDs of the backups that a person has chosen. */
  public List<String> removed() {
    return Stream.concat(remove.stream(), alsoRemove.stream()).toList();
  }

  /**
   * The result of deleting backups.
   *
   * @param snapshots the number of restic snapshots, including those of interrupted backups
   * @param newest the newest remaining backup of each subject that has one
   * @param misdated the IDs of the remaining backups whose time is in the future
   * @param left one entry for each subject of the job
   */
  public record BackupsDeleted(
      int backups,
      int snapshots,
      List<StoredBackup> newest,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> misdated,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<BackupsLeft> left)
      implements StepFinding {
    public BackupsDeleted {
      newest = List.copyOf(newest);
      misdated = List.copyOf(misdated);
      left = List.copyOf(left);
    }
  }

  /**
   * The backups of one subject after a deletion.
   *
   * @param missing those that should have remained, but were not in the repository
   */
  public record BackupsLeft(
      BackupSubject subject, List<KeptBackup> kept, List<KeptBackup> missing) {
    public BackupsLeft {
      kept = List.copyOf(kept);
      missing = List.copyOf(missing);
    }
  }

  /**
   * The result of the last step of a repair. Each entry is a short ID and the name of its subject.
   */
  public record BrokenBackupsDeleted(List<String> backups) implements StepFinding, Described {
    public BrokenBackupsDeleted {
      backups = List.copyOf(backups);
    }

    @Override
    public String text() {
      return "the repair has deleted %s that lacked data: %s"
          .formatted(Phrases.counted(backups.size(), "backup"), Phrases.few(backups, 20, ", "));
    }
  }

  @Override
  public String title() {
    return remove
        .map(id ->
            "vm backup remove " + StoredBackup.shorten(id) + (alsoRemove.isEmpty() ? "" : " --all"))
        .orElse("vm backup prune");
  }

  /**
   * The backups to delete. One with a time after {@code now} is kept but does not count: either
   * clock may be wrong.
   *
   * @param currentId translates a recorded ID, which a repair may have changed
   */
  public List<StoredBackup> deleted(
      List<StoredBackup> backups, UnaryOperator<String> currentId, Instant now) {
    if (remove.isPresent()) {
      return backups.stream().filter(one -> removed().contains(one.id())).toList();
    }
    List<StoredBackup> dated =
        backups.stream().filter(one -> !WallClock.isInFuture(one.at(), now)).toList();
    return statuses.stream().flatMap(status -> expired(status, dated, currentId)).toList();
  }

  /** The latest backup is kept by its ID too, because a clock may have been wrong. */
  private Stream<StoredBackup> expired(
      BackupStatus status, List<StoredBackup> backups, UnaryOperator<String> currentId) {
    List<String> kept =
        Stream.concat(
                status.last().map(StoredBackup::id).stream(),
                status.passedTest().map(RestoreTestResult::backup).stream())
            .map(currentId)
            .toList();
    // Only names identify the cluster files, so older ones may belong to a former installation.
    List<StoredBackup> own =
        backups.stream()
            .filter(status::covers)
            .filter(backup ->
                status.subject().kind() != SubjectKind.CLUSTER
                    || !backup.at().isBefore(status.since()))
            .toList();
    List<StoredBackup> expired =
        settings.keep().expired(own, ZoneId.of(settings.zone())).stream()
            .filter(backup -> !kept.contains(backup.id()))
            .toList();
    return Retention.sparingFull(expired, own).stream();
  }
}
