package ha.api.metrics;

import ha.api.BackupHealth;
import ha.api.BackupHealth.LastRestoreTest;
import ha.api.BackupHealth.RestoreTestOutcome;
import ha.api.ClusterStatus;
import ha.model.key.Spelling;
import java.time.Instant;
import java.util.Optional;

/** The times and results of the latest backups and restore tests. */
final class BackupMetrics {
  private BackupMetrics() {}

  static void add(ClusterStatus status, MetricFamilies families) {
    MetricFamily backedUp =
        families.gauge(
            "had_backup_timestamp_seconds",
            "Time of the last complete backup, in Unix seconds; 0 if there is none.");
    MetricFamily tested =
        families.gauge(
            "had_restore_test_timestamp_seconds",
            "Time of the last restore test, in Unix seconds; 0 if there is none.");
    MetricFamily passed =
        families.gauge("had_restore_test_success", "1 if the last restore test passed.");
    MetricFamily booted =
        families.gauge(
            "had_restore_test_booted", "1 if the guest booted in the last restore test.");
    for (BackupHealth backup : status.backups()) {
      String[] labels = {
        "kind", Spelling.of(backup.subject().kind()), "name", backup.subject().name()
      };
      backedUp.add(secondsOrZero(backup.lastBackup()), labels);
      tested.add(secondsOrZero(backup.lastTest().map(LastRestoreTest::at)), labels);
      backup
          .lastTest()
          .ifPresent(test -> {
            passed.add(test.outcome() != RestoreTestOutcome.FAILED, labels);
            booted.add(test.outcome() == RestoreTestOutcome.BOOTED, labels);
          });
    }
  }

  /** With 0, a rule about the age also fires for something that was never backed up. */
  private static double secondsOrZero(Optional<Instant> time) {
    return MetricFamilies.seconds(time.orElse(Instant.EPOCH));
  }
}
