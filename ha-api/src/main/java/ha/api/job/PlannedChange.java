package ha.api.job;

import ha.model.backup.StoredBackup;
import ha.model.job.PruneDetail;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * One change that a job makes to a VM, a disk, a snapshot or a backup.
 *
 * @param name the VM, or the volume if it has no VM; empty for a change of the repository
 * @param id the ID of its volume; empty if it has none yet
 * @param item the name of the disk or the snapshot, the ID of the backup, the VM's new name, or the
 *     servers of a move
 * @param text for people
 */
public record PlannedChange(
    PlannedChangeKind kind, String name, String id, String item, String text) {
  /** The templates take the name and the item. */
  public enum PlannedChangeKind {
    CREATE_VM("add the VM %s"),
    RENAME_VM("rename %s to %s"),
    STOP_VM("shut down %s"),
    MIGRATE_VM("migrate %s live to %s"),
    REMOVE_VM("remove the VM %s"),
    CREATE_DISK("create the disk '%2$s' of %1$s"),
    ATTACH_DISK("attach the disk '%2$s' to %1$s, with its data"),
    DETACH_DISK("detach the disk '%2$s' from %1$s"),
    GROW_DISK("grow the disk '%2$s' of %1$s"),
    OVERWRITE_DISK("overwrite the disk '%2$s' of %1$s"),
    DELETE_DISK("delete the disk '%2$s' of %1$s, and its data"),
    DROP_REPLICA("stop using the replica of %s on the offline server"),
    MOVE_REPLICA("move the replica of %s %s"),
    CREATE_SNAPSHOT("take the snapshot '%2$s' of %1$s"),
    DELETE_SNAPSHOT("delete the snapshot '%2$s' of %1$s"),
    CREATE_BACKUP("store a backup of %s"),
    DELETE_BACKUP("delete the backup %2$.8s"),
    EXPIRE_BACKUPS("delete the backups that the retention settings no longer keep");

    private final String template;

    PlannedChangeKind(String template) {
      this.template = template;
    }

    PlannedChange of(String name, String id, String item) {
      return new PlannedChange(this, name, id, item, template.formatted(name, item));
    }
  }

  /** The backups that a prune job would delete from this list. */
  public static List<PlannedChange> expiring(
      PruneDetail prune, List<StoredBackup> backups, Instant now) {
    return prune.deleted(backups, id -> id, now).stream()
        .map(backup ->
            new PlannedChange(
                PlannedChangeKind.DELETE_BACKUP,
                backup.subject().name(),
                backup.subject().source(),
                backup.id(),
                "delete the backup %s of %s from %s"
                    .formatted(
                        backup.shortId(),
                        backup.subject().text(),
                        backup.at().truncatedTo(ChronoUnit.SECONDS))))
        .toList();
  }
}
