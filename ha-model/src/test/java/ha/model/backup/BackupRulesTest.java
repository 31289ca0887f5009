package ha.model.backup;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.backup.BackupSubject.SubjectKind;
import ha.model.backup.RepositoryAddress.SshLogin;
import ha.model.yaml.ReadResult;
import ha.model.yaml.YamlReader;
import ha.model.yaml.read.CronValidator;
import ha.model.yaml.syntax.Finding;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The section {@code backup}, the retention and the retries. */
class BackupRulesTest {
  private static final BackupSubject WEB = new BackupSubject(SubjectKind.VM, "web", "id");
  private static final Instant SUNDAY = Instant.parse("2026-03-01T00:00:00Z");
  private static final CronTimes MIDNIGHT =
      (_, _, after) -> Optional.of(after.truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(1)));

  private static ReadResult read(String settings) {
    return new YamlReader(CronValidator.SHAPE_ONLY)
        .read(
            "ha.yaml",
            "cluster: {name: test}\nnodes: {alice: {links: [10.0.0.1]}}\nbackup: {%s}\n"
                .formatted(settings));
  }

  private static BackupSettings settings(String more) {
    return read("repository: /mnt/nas" + more).definitions().orElseThrow().backup().orElseThrow();
  }

  private static StoredBackup backup(Instant at) {
    return new StoredBackup(
        at.toString(), "test", WEB, at, true, 1, 1, List.of(), Optional.empty(), Optional.empty());
  }

  @Test
  void aRepositoryOnAShareIsADirectoryForRestic() {
    RepositoryAddress address = RepositoryAddress.parse("nfs:nas:/volume1/my share").orElseThrow();

    assertThat(address.forRestic()).isEqualTo("/run/had-backup/nas:volume1:my%share/ha-backups");
    assertThat(RepositoryAddress.parse("nfs:nas:volume1")).isEmpty();
    assertThat(RepositoryAddress.parse("nfs:-o:/x")).isEmpty();
  }

  @Test
  void theSectionHasDefaults() {
    assertThat(settings("").schedule()).contains("0 0 2 * * ?");
    assertThat(settings("").keep()).isEqualTo(new Retention(3, 7, 4, 6));
    assertThat(settings("").bytesPerSecond()).contains(100L << 20);
    assertThat(settings(", max-rate: unlimited").bytesPerSecond()).isEmpty();
    assertThat(settings(", schedule: never").schedule()).isEmpty();
    assertThat(settings(", exclude: web").includes(WEB)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "schedule: never",
        "repository: backups",
        "repository: 's3:https://key:canary@127.0.0.1/bucket'",
        "repository: 'sftp://user:canary@127.0.0.1/path'",
        "repository: 'sftp:-v:/path'",
        "repository: /mnt/nas, schedule: '0 2 * *'",
        "repository: /mnt/nas, keep-last: 0",
        "repository: /mnt/nas, max-rate: 100",
        "repository: /mnt/nas, zone: Mars",
        "repository: /mnt/nas, exclude: ['a b']"
      })
  void anInvalidValueIsOneError(String settings) {
    assertThat(read(settings).findings())
        .filteredOn(finding -> finding.severity() == Finding.Severity.ERROR)
        .singleElement()
        .asString()
        .doesNotContain("canary");
  }

  @Test
  void bothFormsOfAnSftpAddressGiveTheLogin() {
    assertThat(RepositoryAddress.parse("sftp:ha@nas:/srv/b").flatMap(RepositoryAddress::sshLogin))
        .contains(new SshLogin(Optional.of("ha"), "nas", Optional.empty()));
    assertThat(RepositoryAddress.parse("sftp://[::1]:2222//b").flatMap(RepositoryAddress::sshLogin))
        .contains(new SshLogin(Optional.empty(), "::1", Optional.of("2222")));
  }

  @Test
  void retentionKeepsTheLastBackupOfEachPeriod() {
    List<StoredBackup> all =
        IntStream.range(0, 200)
            .mapToObj(i -> backup(SUNDAY.minus(Duration.ofHours(12L * i))))
            .toList();
    List<StoredBackup> kept = new ArrayList<>(all);

    kept.removeAll(new Retention(1, 3, 2, 3).expired(all, ZoneOffset.UTC));

    assertThat(kept)
        .extracting(StoredBackup::id)
        .containsExactly(
            "2026-03-01T00:00:00Z",
            "2026-02-28T12:00:00Z",
            "2026-02-27T12:00:00Z",
            "2026-02-22T12:00:00Z",
            "2026-01-31T12:00:00Z");
    assertThat(new Retention(0, 0, 0, 0).expired(all, ZoneOffset.UTC))
        .isEqualTo(all.subList(1, 200));
  }

  @Test
  void aFailedBackupIsRetriedAndACanceledOneIsNot() {
    BackupSettings settings = settings("");
    Instant due = SUNDAY.plus(Duration.ofDays(1));
    BackupStatus status = BackupStatus.initial(WEB, settings.repository(), SUNDAY);
    assertThat(
            status
                .failed(SUNDAY.plusSeconds(60), 1, "", false, Optional.empty())
                .nextAttempt(settings, MIDNIGHT))
        .contains(due);
    assertThat(status.failed(due, 1, "", true, Optional.empty()).nextAttempt(settings, MIDNIGHT))
        .contains(due.plus(Duration.ofDays(1)));

    List<Long> minutes = new ArrayList<>();
    for (Instant at = due; minutes.size() < 9; ) {
      status = status.failed(at, 1, "", false, Optional.empty());
      at = status.nextAttempt(settings, MIDNIGHT).orElseThrow();
      minutes.add(Duration.between(due, at).toMinutes());
    }

    assertThat(minutes).containsExactly(10L, 30L, 70L, 150L, 310L, 630L, 1270L, 1440L, 2720L);
    assertThat(status.due(settings, MIDNIGHT)).contains(due);
    assertThat(status.completed(backup(due)).failure()).isEmpty();
  }
}
