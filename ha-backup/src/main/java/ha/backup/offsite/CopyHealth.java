package ha.backup.offsite;

import ha.backup.restic.CheckCycle;
import ha.model.backup.RepositoryStatus.FailedJob;
import ha.model.backup.RepositoryStatus.PartRead;
import ha.model.backup.RepositoryStatus.RepositoryDamage;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The results of the checks of an off-site copy.
 *
 * @param damage nothing expires while it is present
 * @param read the part that was last read without an error
 * @param parts the number of parts into which the copy was then divided
 */
record CopyHealth(Optional<RepositoryDamage> damage, Optional<PartRead> read, int parts) {
  static final CopyHealth UNKNOWN = new CopyHealth(Optional.empty(), Optional.empty(), 0);

  /** A pull is not a job, so it has no ID. All parts are overdue after a repair. */
  static CopyHealth damaged(Instant now, String cause, boolean removed) {
    var damage = new RepositoryDamage(new FailedJob(now, 0, cause), removed, List.of());
    return new CopyHealth(Optional.of(damage), Optional.empty(), 0);
  }

  /** True if the damaged data was removed, and the repair has not finished. */
  boolean awaitsData() {
    return damage.filter(RepositoryDamage::isReadyForPrune).isPresent();
  }

  List<PartRead> overdue(CheckCycle cycle, Instant now) {
    return cycle.overdue(read.filter(_ -> parts == cycle.parts()), now);
  }

  CopyHealth withRead(CheckCycle cycle, PartRead part) {
    return new CopyHealth(damage, Optional.of(part), cycle.parts());
  }

  CopyHealth repaired() {
    return new CopyHealth(Optional.empty(), read, parts);
  }
}
