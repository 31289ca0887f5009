package ha.backup.offsite;

import static ha.backup.offsite.PullReport.PullAction.COPIED;
import static ha.backup.offsite.PullReport.PullAction.EXPIRED;
import static ha.backup.offsite.PullReport.PullAction.KEPT;
import static ha.backup.offsite.PullReport.PullAction.LOST;
import static ha.backup.restic.TestRepository.TIMEOUT;
import static ha.backup.restic.TestRepository.WEB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.backup.offsite.OffsitePull.PullMode;
import ha.backup.offsite.PullReport.PullAction;
import ha.backup.restic.RepositoryContents;
import ha.backup.restic.Restic;
import ha.backup.restic.TestRepository;
import ha.model.backup.BackupFile;
import ha.model.backup.StoredBackup;
import ha.testing.NeedsPackages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pulls with real restic. By default, the copy keeps the arrivals of one day. */
@SuppressWarnings("NullAway.Init")
@NeedsPackages
final class OffsitePullTest {
  private static final Instant START = Instant.parse("2027-02-01T06:00:00Z");
  private static final int LARGE = 200_000;

  @TempDir private Path directory;
  private TestRepository node;
  private TestRepository puller;
  private Restic source;
  private Restic target;
  private OffsiteRetention retention = new OffsiteRetention(1, 0, 0);

  @BeforeEach
  void createRepositories() throws IOException {
    node = new TestRepository(directory);
    source = node.directory();
    // Both have the same repository ID, so they must not share a cache.
    puller = new TestRepository(directory.resolve("puller"));
    target = puller.open(TestRepository.create(directory.resolve("copy")).toString());
  }

  private PullReport pull(int day, boolean dryRun) throws Refusal, InterruptedException {
    return pull(day, dryRun ? PullMode.DRY_RUN : PullMode.NORMAL);
  }

  private PullReport pull(int day, PullMode mode) throws Refusal, InterruptedException {
    return new OffsitePull(
            source, target, directory.resolve("marker"), retention, Duration.ofDays(3))
        .run(START.plus(Duration.ofDays(day)), mode);
  }

  private List<PullAction> actions(int day, boolean dryRun) throws Exception {
    return actions(pull(day, dryRun));
  }

  private static List<PullAction> actions(PullReport report) {
    return report.backups().stream().map(PullReport.PulledBackup::action).toList();
  }

  private void assertFails(int day, OffsiteError code, String text) {
    assertThatThrownBy(() -> pull(day, false))
        .isInstanceOfSatisfying(
            Refusal.class, e -> assertThat(e.error().is(code)).as(e.toString()).isTrue())
        .hasMessageContaining(text);
  }

  private BackupFile store(int bytes) throws Exception {
    return source.store(WEB, node.source(TestRepository.random(bytes)), Optional.empty(), _ -> {});
  }

  private StoredBackup commit(BackupFile file) throws Exception {
    return source.commit(TestRepository.manifest(WEB, file, START));
  }

  @Test
  void copiesCompleteBackupsAndExpiresThemOnce() throws Exception {
    commit(store(1000));
    store(999);
    assertThat(actions(0, false)).containsExactly(PullAction.COPIED);
    BackupFile base = store(2000);
    StoredBackup full = commit(base);
    commit(base.withOverlay(store(3000)));
    source.markSuspect(WEB, full.snapshots());

    List<PullAction> expected = List.of(PullAction.EXPIRED, PullAction.COPIED, PullAction.COPIED);
    assertThat(actions(1, true)).isEqualTo(expected);
    assertThat(target.contents(TIMEOUT).ids()).hasSize(2);
    assertThat(actions(1, false)).isEqualTo(expected);
    assertThat(actions(2, false)).containsExactly(PullAction.KEPT, PullAction.KEPT);

    assertThat(target.contents(TIMEOUT).ids()).hasSize(5);
    StoredBackup suspect =
        target.contents(TIMEOUT).backups().stream()
            .filter(backup -> backup.suspect().isPresent())
            .findFirst()
            .orElseThrow();
    assertThat(TestRepository.restore(target, suspect, 0)).isEqualTo(TestRepository.random(2000));
    assertFails(5, OffsiteError.OFFSITE_SOURCE_STALE, "no backup has arrived");

    Files.writeString(directory.resolve("copy").resolve(PullHistory.FILE), "{damaged");
    assertThat(actions(100, true)).hasSize(3).doesNotContain(PullAction.EXPIRED);
  }

  @Test
  void forgedSnapshotsReplaceNoData() throws Exception {
    BackupFile good = store(1000);
    commit(good);
    pull(0, false);
    BackupFile forged = store(2000);
    commit(forged);
    node.run(source.command("tag", "--add", good.tag().orElseThrow(), forged.snapshot()));
    commit(good.withOverlay(store(3000)));
    // The result is a new snapshot with the original ID of the good data.
    node.run(source.command("tag", "--set", "ha-data", good.snapshot()));

    assertFails(1, OffsiteError.OFFSITE_COPY_FAILED, "could not be copied");

    RepositoryContents copy = target.contents(TIMEOUT);
    assertThat(copy.backups()).hasSize(2);
    assertThat(copy.ids().stream().map(copy::originalId)).hasSize(4).doesNotHaveDuplicates();
  }

  @Test
  void damageDeletesNothing() throws Exception {
    commit(store(1000));
    pull(0, false);
    commit(store(2000));
    Path data = directory.resolve("repository/data");
    Files.move(data, directory.resolve("data"));
    Files.createDirectory(data);
    assertFails(1, OffsiteError.OFFSITE_SOURCE_UNUSABLE, "is damaged");

    Files.delete(data);
    Files.move(directory.resolve("data"), data);
    empty("copy/data");
    assertFails(1, OffsiteError.OFFSITE_TARGET_UNUSABLE, "is damaged");

    empty("repository/snapshots");
    assertFails(1, OffsiteError.OFFSITE_SOURCE_UNUSABLE, "has no backup");
    assertThat(target.contents(TIMEOUT).backups()).hasSize(1);
  }

  @Test
  void damageFailsEachPullUntilTheRepairHasCopiedTheDataAgain() throws Exception {
    retention = new OffsiteRetention(3, 0, 0);
    commit(store(1000));
    pull(0, false);
    commit(store(LARGE));
    pull(1, false);
    Path pack = largestPack();
    byte[] intact = flipBit(pack);

    commit(store(1001));
    assertFails(3, OffsiteError.OFFSITE_TARGET_UNUSABLE, "is damaged");
    // A disk can return the right data at the next attempt.
    Files.write(pack, intact);
    commit(store(1002));
    assertFails(4, OffsiteError.OFFSITE_TARGET_UNUSABLE, "is damaged");
    assertThatThrownBy(() -> pull(4, true)).hasMessageContaining("is damaged");
    assertThat(sizesInCopy()).containsExactlyInAnyOrder(1000, LARGE, 1001, 1002);

    flipBit(pack);
    assertThat(actions(pull(4, PullMode.REPAIR))).containsExactly(EXPIRED, KEPT, KEPT, KEPT);
    assertThat(sizesInCopy()).containsExactlyInAnyOrder(LARGE, 1001, 1002);
    assertThat(actions(5, false)).containsExactly(KEPT, KEPT, KEPT);
  }

  @Test
  void aRepairDeletesOnlyTheBackupsWhoseDataTheSourceLacks() throws Exception {
    retention = new OffsiteRetention(3, 0, 0);
    StoredBackup old = commit(store(LARGE));
    pull(0, false);
    source.forget(List.of(old.id(), old.snapshots().getFirst()));
    commit(store(1000));
    pull(1, false);
    flipBit(largestPack());

    assertThat(actions(pull(1, PullMode.REPAIR))).containsExactly(LOST, KEPT);
    assertThat(sizesInCopy()).containsExactly(1000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"data", "index", "snapshots"})
  void aRepairRestoresEachKindOfFile(String kind) throws Exception {
    commit(store(LARGE));
    pull(0, false);
    for (Path file : files("copy/" + kind)) {
      flipBit(file);
    }
    assertThatThrownBy(() -> pull(1, false)).isInstanceOf(Refusal.class);

    PullReport report = pull(1, PullMode.REPAIR);

    assertThat(sizesInCopy()).containsExactly(LARGE);
    if (!kind.equals("snapshots")) {
      assertThat(report.backups().getFirst().arrived()).isEqualTo(START);
    }
    assertThat(actions(2, false)).containsExactly(KEPT);
  }

  @Test
  void theNextPullFinishesAnInterruptedRepair() throws Exception {
    commit(store(LARGE));
    pull(0, false);
    flipBit(largestPack());
    Path original = largest(files("repository/data"));
    byte[] intact = flipBit(original);
    assertThatThrownBy(() -> pull(1, PullMode.REPAIR))
        .hasMessageContaining("no backup has expired");

    Files.write(original, intact);
    assertThat(pull(1, false).backups())
        .singleElement()
        .matches(backup -> backup.arrived().equals(START));
    assertThat(sizesInCopy()).containsExactly(LARGE);
  }

  @Test
  void readsThePartsOfTheDaysWithoutAPull() throws Exception {
    retention = new OffsiteRetention(6, 0, 0);
    commit(store(1000));
    assertThat(partsRead(0)).containsExactly("1/5", "2/5", "3/5", "4/5", "5/5");
    assertThat(partsRead(0)).isEmpty();
    assertThat(partsRead(1)).containsExactly("1/5");
    assertThat(partsRead(3)).containsExactly("2/5", "3/5");
    commit(store(1001));
    assertThat(partsRead(50)).containsExactly("4/5", "5/5", "1/5", "2/5", "3/5");
    retention = new OffsiteRetention(3, 0, 0);
    assertThat(partsRead(50)).containsExactly("1/2", "2/2");
  }

  /** Version 1.2.0 wrote this file. It has no record of the parts that were read. */
  @Test
  void readsAllOfAnOlderCopyBeforeAnythingExpires() throws Exception {
    commit(store(LARGE));
    String id = pull(0, false).backups().getFirst().backup().id();
    Files.writeString(
        directory.resolve("copy").resolve(PullHistory.FILE),
        """
        {
          "pulls" : [ {
            "time" : "2027-01-31T06:00:00Z",
            "backups" : [ "%s" ]
          } ],
          "expired" : [ ]
        }
        """
            .formatted(id));
    commit(store(1000));
    assertThat(actions(0, true)).containsExactly(EXPIRED, COPIED);
    flipBit(largestPack());

    assertFails(0, OffsiteError.OFFSITE_TARGET_UNUSABLE, "is damaged");
    assertThat(target.contents(TIMEOUT).backups()).hasSize(2);
  }

  private List<String> partsRead(int day) throws Exception {
    puller.arguments.clear();
    pull(day, false);
    return puller.arguments.stream()
        .filter(word -> word.startsWith("--read-data-subset="))
        .map(word -> word.substring(word.indexOf('=') + 1))
        .toList();
  }

  /** Restores each backup, which verifies its checksum. */
  private List<Integer> sizesInCopy() throws Exception {
    List<Integer> sizes = new ArrayList<>();
    for (StoredBackup backup : target.contents(TIMEOUT).backups()) {
      sizes.add(TestRepository.restore(target, backup, 0).length);
    }
    return sizes;
  }

  private Path largestPack() throws IOException {
    return largest(files("copy/data"));
  }

  private static Path largest(List<Path> files) {
    return Collections.max(files, Comparator.comparingLong(file -> file.toFile().length()));
  }

  /** Returns the former content. */
  private static byte[] flipBit(Path file) throws IOException {
    byte[] intact = Files.readAllBytes(file);
    byte[] content = intact.clone();
    content[content.length / 2] ^= 1;
    Files.delete(file);
    Files.write(file, content);
    return intact;
  }

  @Test
  void createsTheTargetOnlyOnce() throws Exception {
    commit(store(1000));
    Files.move(directory.resolve("copy"), directory.resolve("unused"));
    assertThat(actions(0, true)).containsExactly(PullAction.COPIED);
    assertThat(directory.resolve("copy")).doesNotExist();
    assertThat(actions(0, false)).containsExactly(PullAction.COPIED);

    Files.move(directory.resolve("copy"), directory.resolve("unmounted"));
    assertFails(1, OffsiteError.OFFSITE_TARGET_UNUSABLE, "no longer has the repository");
    assertThat(directory.resolve("copy")).doesNotExist();
  }

  @Test
  void refusesTheRepositoryOfAClusterAsTheTarget() throws Exception {
    commit(store(1000));
    target = source;
    assertFails(0, OffsiteError.OFFSITE_TARGET_UNUSABLE, "is not a copy");
  }

  private void empty(String name) throws IOException {
    for (Path file : files(name)) {
      Files.delete(file);
    }
  }

  private List<Path> files(String name) throws IOException {
    try (Stream<Path> all = Files.walk(directory.resolve(name))) {
      return all.filter(Files::isRegularFile).toList();
    }
  }
}
