package ha.backup.offsite;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.backup.BackupSubject;
import ha.model.backup.BackupSubject.SubjectKind;
import ha.model.backup.StoredBackup;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class OffsiteRetentionTest {
  /** A Monday. */
  private static final Instant START = Instant.parse("2027-02-01T06:00:00Z");

  /** A copy without a repository. */
  private static final class SimulatedCopy {
    private final OffsiteRetention retention;
    private final List<StoredBackup> backups = new ArrayList<>();
    private PullHistory history = PullHistory.EMPTY;

    SimulatedCopy(int daily, int weekly, int monthly) {
      retention = new OffsiteRetention(daily, weekly, monthly);
    }

    void pull(int day, StoredBackup... arrived) {
      backups.addAll(List.of(arrived));
      history = history.plus(START.plus(Duration.ofDays(day)), ids());
      backups.removeAll(retention.expired(history, backups));
      history = history.cleaned(ids()::contains, List.of());
    }

    void pullDaily(int from, int to) {
      IntStream.range(from, to).forEach(day -> pull(day, full("d" + day)));
    }

    List<String> ids() {
      return backups.stream().map(StoredBackup::id).toList();
    }
  }

  private static StoredBackup backup(String id, String vm, Instant at, List<String> files) {
    return new StoredBackup(
        id,
        "test",
        new BackupSubject(SubjectKind.VM, "name-" + id, vm),
        at,
        true,
        1,
        1,
        files,
        Optional.of(true).filter(_ -> files.size() > 1),
        Optional.empty());
  }

  private static StoredBackup full(String id) {
    return backup(id, "web", START, List.of("image-" + id));
  }

  private static StoredBackup differential(String id, String base) {
    return backup(id, "web", START, List.of("image-" + base, "overlay-" + id));
  }

  @Test
  void keepsTheLastDaysAndTheFirstPullOfEachWeekAndMonth() {
    SimulatedCopy copy = new SimulatedCopy(3, 2, 2);
    copy.pullDaily(0, 70);
    assertThat(copy.ids()).containsExactly("d28", "d56", "d59", "d63", "d67", "d68", "d69");
  }

  @Test
  void forgedBackupsExpireNothingEarlier() {
    SimulatedCopy honest = new SimulatedCopy(3, 2, 2);
    SimulatedCopy attacked = new SimulatedCopy(3, 2, 2);
    honest.pullDaily(0, 40);
    attacked.pullDaily(0, 40);
    List<String> good = honest.ids();
    Random random = new Random(1);
    for (int day = 40; day < 100; day++) {
      honest.pullDaily(day, day + 1);
      for (int i = 0; i < 20; i++) {
        Instant forged = Instant.ofEpochSecond(random.nextLong(5_000_000_000L));
        attacked.pull(day, backup(day + "-" + i, i < 15 ? "web" : "vm" + i, forged, List.of("x")));
      }
      assertThat(attacked.ids().stream().filter(good::contains).toList())
          .isEqualTo(honest.ids().stream().filter(good::contains).toList());
    }
  }

  @Test
  void otherVmsExpireNothing() {
    SimulatedCopy copy = new SimulatedCopy(2, 0, 0);
    copy.pullDaily(0, 2);
    for (int day = 2; day < 10; day++) {
      copy.pull(day, backup("db" + day, "db", START, List.of("image" + day)));
    }
    assertThat(copy.ids()).containsExactly("d0", "d1", "db8", "db9");
  }

  @Test
  void jumpOfTheClockCountsAsOneDay() {
    SimulatedCopy copy = new SimulatedCopy(4, 0, 0);
    copy.pullDaily(0, 4);
    copy.pull(20_000, full("future"));
    copy.pull(-20_000, full("past"));
    assertThat(copy.ids()).containsExactly("d2", "d3", "future", "past");
    copy.pullDaily(4, 7);
    assertThat(copy.ids()).containsExactly("past", "d4", "d5", "d6");
  }

  @Test
  void keepsEachBaseAndTheNewestFullBackup() {
    SimulatedCopy copy = new SimulatedCopy(1, 0, 0);
    copy.pull(0, full("base"), full("old"));
    copy.pull(1, full("newest"), differential("first", "base"));
    copy.pull(2, differential("second", "base"));
    assertThat(copy.ids()).containsExactly("base", "newest", "second");
  }
}
