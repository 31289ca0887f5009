package ha.model.backup;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The results of the checks of a backup repository. It is part of the cluster state.
 *
 * @param damage nothing expires while it is present
 * @param read the part of the data that was last read without an error
 * @param failure present if the latest prune job failed for another cause than damage
 * @param misdated the IDs of the backups whose time was in the future at the latest prune job
 */
public record RepositoryStatus(
    RepositoryAddress address,
    Optional<RepositoryDamage> damage,
    Optional<PartRead> read,
    Optional<FailedJob> failure,
    List<String> misdated) {
  public RepositoryStatus {
    misdated = List.copyOf(misdated);
  }

  /** A job that did not finish, and when it ended. */
  public record FailedJob(Instant at, long job, String cause) {}

  /** The parts are counted from 1. */
  public record PartRead(Instant at, int part) {}

  /**
   * Damaged data, and the state of its repair.
   *
   * @param removed true after {@code hactl vm backup repair} has removed the data
   * @param pending the subjects whose next backup may store the removed data again
   */
  public record RepositoryDamage(FailedJob foundBy, boolean removed, List<BackupSubject> pending) {
    public RepositoryDamage {
      pending = List.copyOf(pending);
    }

    /** The same damage, with only the pending subjects that match. */
    public RepositoryDamage awaiting(Predicate<BackupSubject> which) {
      return new RepositoryDamage(foundBy, removed, pending.stream().filter(which).toList());
    }

    /** True if only the backups that cannot be restored are left to be deleted. */
    @JsonIgnore
    public boolean isReadyForPrune() {
      return removed && pending.isEmpty();
    }
  }

  public static RepositoryStatus initial(RepositoryAddress address) {
    return new RepositoryStatus(
        address, Optional.empty(), Optional.empty(), Optional.empty(), List.of());
  }

  public RepositoryStatus withDamage(Optional<RepositoryDamage> next) {
    return new RepositoryStatus(address, next, read, failure, misdated);
  }
}
