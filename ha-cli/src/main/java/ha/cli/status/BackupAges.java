package ha.cli.status;

import ha.api.BackupHealth;
import ha.api.BackupHealth.LastRestoreTest;
import ha.cli.text.Line;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import java.time.Instant;

/**
 * Formats the age of the last backup and of the last restore test. {@code now} is the leader's
 * time.
 */
public record BackupAges(Instant now) {
  public Line backup(BackupHealth health) {
    String age = health.lastBackup().map(at -> Times.ago(at, now)).orElse("never");
    return switch (health.state()) {
      case ON_SCHEDULE -> Line.of(age);
      case UNSCHEDULED -> Line.of(age).plus(Tone.FAINT, " (no schedule)");
      case MISSED -> Line.of(Tone.WARNING, age + " (overdue)");
      case FAILED -> Line.of(Tone.BAD, age + " (last try failed)");
    };
  }

  public Line test(BackupHealth health) {
    return health.lastTest().map(this::test).orElse(Line.of("never"));
  }

  private Line test(LastRestoreTest test) {
    String age = Times.ago(test.at(), now);
    return switch (test.outcome()) {
      case BOOTED -> Line.of(age + " (booted)");
      case VERIFIED -> Line.of(age + " (checksums only)");
      case FAILED -> Line.of(Tone.BAD, age + " (failed)");
    };
  }
}
