package ha.cli.command.volume;

import ha.api.backup.BackupChoice;
import ha.api.job.BackupMessages.BackupDescription;
import ha.api.job.BackupMessages.BackupList;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Table;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.Phrases;
import ha.model.Sizes;
import ha.model.backup.BackupFile;
import ha.model.backup.BackupSubject.SubjectKind;
import ha.model.backup.StoredBackup;
import ha.model.job.BackupDetail;
import ha.model.job.Job;
import ha.model.job.PruneDetail.BackupsDeleted;
import ha.model.job.PruneDetail.BrokenBackupsDeleted;
import ha.model.key.Spelling;
import java.time.ZoneId;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows backups and the results of their jobs. */
public final class BackupView {
  private BackupView() {}

  public static void list(
      Page page, BackupList list, Optional<String> name, BackupChoice choice, ZoneId zone) {
    if (list.incomplete()) {
      page.add(Line.WARNING, "restic cannot read some snapshots; run 'restic check'");
    }
    if (list.backups().isEmpty()) {
      String of = name.map(subject -> " of '" + subject + "'").orElse("");
      page.remark("No complete backup" + of + " was found in " + list.repository() + ".");
      return;
    }
    Table table =
        new Table(Table.KEEP, Table.KEEP, 3, Table.KEEP, 4, 2, 1, Table.KEEP)
            .row(JobView.titles("id", "name", "kind", "time", "size", "new data", "state", ""));
    for (StoredBackup backup : list.backups()) {
      table.row(
          Line.of(backup.shortId()),
          Line.of(Tone.STRONG, backup.subject().name()),
          Line.of(Spelling.of(backup.subject().kind())),
          Line.of(Times.minute(backup.at(), zone)),
          Line.of(Sizes.rounded(backup.bytes())),
          Line.of(Sizes.rounded(backup.addedBytes())),
          Line.of(consistency(backup)),
          Line.of(
              Stream.concat(method(backup).stream(), choice.origin(backup).stream())
                  .collect(Collectors.joining(", "))));
    }
    table.onto(page, 0);
  }

  public static Optional<String> method(StoredBackup backup) {
    return backup
        .differential()
        .map(_ -> backup.suspect().isPresent() ? "differential, suspect" : "differential");
  }

  private static String consistency(StoredBackup backup) {
    return backup.subject().kind() == SubjectKind.CLUSTER
        ? "complete"
        : backup.frozen() ? "frozen" : "crash-consistent";
  }

  public static void show(Page page, BackupDescription found, ZoneId zone) {
    StoredBackup backup = found.backup();
    page.add(
        "Backup %s of %s, made at %s by %s in the cluster %s (%s)"
            .formatted(
                backup.shortId(),
                backup.subject().text(),
                Times.minute(backup.at(), zone),
                found.manifest().node(),
                backup.cluster(),
                consistency(backup)));
    if (backup.differential().isPresent()) {
      page.add("It is differential. Its qcow2 files have the changes since a full backup.");
    }
    if (backup.suspect().isPresent()) {
      page.add(
          Line.WARNING,
          "it is suspect, and may lack changes that were written past QEMU; prefer a later backup,"
              + " or a full one");
    }
    found
        .manifest()
        .fullReason()
        .ifPresent(reason -> page.add("It is a full backup, because " + reason + "."));
    Table table = Table.of(3).row(JobView.titles("file", "size", "restic snapshot"));
    for (BackupFile file : found.manifest().parts()) {
      table.row(
          Line.of(file.name()),
          Line.of(Sizes.rounded(file.bytes())),
          Line.of(StoredBackup.shorten(file.snapshot())));
    }
    table.onto(page.gap(), 0);
    page.heading("Restore with restic alone");
    found.manifest().instructions().forEach(line -> page.exactly(Line.of("  " + line)));
  }

  static String done(Job job) {
    int deleted =
        job.result().findings(BackupsDeleted.class).stream()
            .mapToInt(BackupsDeleted::backups)
            .sum();
    return BackupDetail.stored(job)
        .map(backup ->
            "%sbackup %s of %s is complete: %s, of which %s is new%s%s"
                .formatted(
                    backup.differential().map(_ -> "differential ").orElse(""),
                    backup.shortId(),
                    backup.subject().text(),
                    Sizes.rounded(backup.bytes()),
                    // restic counts its own metadata as added.
                    Sizes.rounded(Math.min(backup.addedBytes(), backup.bytes())),
                    job.plan().snapshot().isPresent() ? " (" + consistency(backup) + ")" : "",
                    BackupDetail.fullReasonOf(job)
                        .map("; it is a full one, because "::concat)
                        .orElse("")))
        .orElse(
            job.result().findings(BrokenBackupsDeleted.class).stream()
                    .map(lost -> lost.text() + "; apart from that, ")
                    .collect(Collectors.joining())
                + Phrases.counted(deleted, "backup")
                + (deleted == 1 ? " was" : " were")
                + " deleted");
  }
}
