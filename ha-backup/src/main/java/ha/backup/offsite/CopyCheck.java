package ha.backup.offsite;

import ha.api.Refusal;
import ha.backup.restic.CheckCycle;
import ha.backup.restic.RepositoryCheck;
import ha.backup.restic.Restic;
import ha.backup.restic.ResticException;
import ha.backup.restic.ResticException.ResticFailure;
import ha.model.backup.RepositoryStatus.PartRead;
import ha.model.backup.RepositoryStatus.RepositoryDamage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * Runs the {@link RepositoryCheck} of an off-site copy, and stores each result in its history. As
 * in a cluster, damage stays on record until it has been removed and a later check has passed.
 */
record CopyCheck(Restic copy, Path directory, CheckCycle cycle, Instant now) {
  static boolean isDamage(IOException e) {
    return e instanceof ResticException restic && restic.failure() == ResticFailure.DAMAGED;
  }

  static Refusal damaged(String cause) {
    return OffsiteError.OFFSITE_TARGET_UNUSABLE.refusal(
        cause + "; no backup expires until the copy is repaired",
        "check the disk of the copy, and then repeat the command with --repair");
  }

  void recordIfDamage(ResticException e) throws IOException {
    if (isDamage(e)) {
      store(CopyHealth.damaged(now, e.withoutRemedy(), false));
    }
  }

  void requireNoDamage() throws Refusal {
    Optional<RepositoryDamage> damage = health().damage();
    if (damage.isPresent()) {
      throw damaged(damage.get().foundBy().cause());
    }
  }

  /** True if the damaged data was removed, and must be copied again. */
  boolean awaitsData() {
    return health().awaitsData();
  }

  void removeDamagedData() throws IOException, InterruptedException {
    String cause = "the repair of " + directory + " has not finished";
    store(CopyHealth.damaged(now, cause, false));
    new RepositoryCheck(copy).removeDamagedData();
    store(CopyHealth.damaged(now, cause, true));
  }

  /** Backups may expire only after this has returned. It also ends a repair. */
  void readOverdueParts() throws IOException, Refusal, InterruptedException {
    if (!awaitsData()) {
      requireNoDamage();
    }
    for (PartRead part : health().overdue(cycle, now)) {
      new RepositoryCheck(copy).readPart(part.part(), cycle.parts(), Optional.empty());
      store(health().withRead(cycle, part));
    }
    if (awaitsData()) {
      store(health().repaired());
    }
  }

  private CopyHealth health() {
    return PullHistory.read(directory).health().orElse(CopyHealth.UNKNOWN);
  }

  private void store(CopyHealth health) throws IOException {
    PullHistory.read(directory).with(health).write(directory);
  }
}
