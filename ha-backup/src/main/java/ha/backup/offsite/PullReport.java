package ha.backup.offsite;

import ha.model.backup.StoredBackup;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The backups in an off-site copy, in the order of their arrival, and what a pull did to each. */
public record PullReport(boolean dryRun, List<PulledBackup> backups) {
  /** The effect of a pull on a backup. */
  public enum PullAction {
    COPIED,
    KEPT,
    EXPIRED,
    /** A repair has deleted it, because the source no longer had its damaged data. */
    LOST
  }

  /** The ID is that in the copy, except for a new backup in a dry run. */
  public record PulledBackup(StoredBackup backup, Instant arrived, PullAction action) {}

  /** A backup without an arrival is omitted. */
  static PullReport of(boolean dryRun, PullHistory history, Map<StoredBackup, PullAction> actions) {
    Map<String, Map.Entry<StoredBackup, PullAction>> byId = new HashMap<>();
    actions.entrySet().forEach(entry -> byId.put(entry.getKey().id(), entry));
    List<PulledBackup> lines = new ArrayList<>();
    for (PullHistory.PullArrival pull : history.pulls()) {
      pull.backups().stream()
          .flatMap(id -> Optional.ofNullable(byId.get(id)).stream())
          .forEach(one -> lines.add(new PulledBackup(one.getKey(), pull.time(), one.getValue())));
    }
    return new PullReport(dryRun, lines);
  }

  public long count(PullAction action) {
    return backups.stream().filter(backup -> backup.action() == action).count();
  }
}
