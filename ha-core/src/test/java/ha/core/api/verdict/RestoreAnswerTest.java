package ha.core.api.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.VerdictAnswer;
import ha.api.VerdictQuestion;
import ha.api.VerdictResult;
import ha.core.api.HandlerScene;
import ha.model.ResourceId;
import ha.model.backup.BackupStatus;
import ha.model.backup.BackupSubject;
import ha.model.backup.StoredBackup;
import ha.model.ledger.LedgerEntry;
import ha.model.vm.VmPlatform;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.model.volume.VolumeFiles;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class RestoreAnswerTest extends HandlerScene {
  private static final ResourceId SHOP = new ResourceId("shop");
  private static final String CONFIG =
      YAML + "vms: {shop: {disks: {root: {size: 1G}}}}\n" + "backup: {repository: /mnt/nas}\n";
  private static final Instant TESTED = AT.minus(Duration.ofDays(3));

  private final BackupStatus empty;
  private final BackupStatus stored;

  RestoreAnswerTest() {
    commit(new LedgerEntry.DefinitionsApplied(AT, CONFIG, "root@alice", ""));
    activeConfig = read(CONFIG);
    var vm =
        new VmRecord(
            SHOP,
            "uuid",
            new VmPlatform("pc-q35-7.2", "EPYC", List.of()),
            new ResourceId("shop-disk"),
            "id",
            List.of(),
            activeConfig.orElseThrow().vms().firstEntry().getValue(),
            Optional.empty(),
            true);
    commit(new LedgerEntry.VmChanged(AT, SHOP, Optional.of(vm)));
    empty =
        BackupStatus.initial(
            BackupSubject.of(vm),
            activeConfig.orElseThrow().backup().orElseThrow().repository(),
            AT);
    stored =
        empty.completed(
            new StoredBackup(
                "abc",
                "test",
                empty.subject(),
                AT,
                true,
                1,
                1,
                List.of(),
                Optional.empty(),
                Optional.empty()));
  }

  private VerdictAnswer after(BackupStatus status) {
    commit(LedgerEntry.BackupChanged.to(AT, status));
    return ClusterVerdict.status(leading(), MoveForecast.NONE)
        .protection()
        .orElseThrow()
        .of(SHOP)
        .orElseThrow()
        .answer(VerdictQuestion.RESTORE);
  }

  private BackupStatus tested(boolean passed) {
    return stored.tested(
        new BackupStatus.RestoreTestResult(TESTED, 1, BOB, "abc", passed, false, "wrong checksum"));
  }

  @Test
  void onlyATestedBackupIsAYes() {
    assertThat(after(empty).result()).isEqualTo(VerdictResult.NO);
    assertThat(after(stored).result()).isEqualTo(VerdictResult.NOT_VERIFIED);
    assertThat(after(tested(false)).cause()).contains("wrong checksum");
    assertThat(after(tested(true)).checked()).contains(TESTED);
  }

  @Test
  void itNamesAVolumeWithoutBackups() {
    String config =
        CONFIG
            .replace("{root: {size: 1G}}}", "{root: {size: 1G}}, depends-on: extra}")
            .replace(
                "resources:\n",
                "resources:\n  extra: {agent: drbd, with: {resource: extra}, promotable: true}\n");
    commit(new LedgerEntry.DefinitionsApplied(AT, config, "root@alice", ""));
    activeConfig = read(config);
    assertThat(after(tested(true)).cause()).contains("cannot back up extra");

    ResourceId extra = new ResourceId("extra");
    var replica = new ManagedVolume.Backing(BOB, "10.0.0.2", "ha", "extra", Optional.empty());
    var volume =
        new ManagedVolume(
            extra,
            "id2",
            1,
            1,
            100,
            7800,
            List.of(replica),
            Optional.empty(),
            true,
            VerifyState.NONE,
            Optional.empty());
    commit(new LedgerEntry.VolumeChanged(AT, extra, Optional.of(volume)));

    assertThat(after(tested(true)).cause()).contains("no backup exists yet");

    activeConfig = activeConfig.map(record.revision().orElseThrow()::withItsDefaults);
    assertThat(after(tested(true)).cause())
        .as("before the upgrade is confirmed")
        .contains("do not include its volume extra");
  }

  @Test
  void aVmWithFilesNeedsNoBackupOfTheirVolume() {
    String config =
        CONFIG
            .replace("{root: {size: 1G}}}", "{root: {size: 1G}}, file-system: images}")
            .replace(
                "resources:\n",
                """
                resources:
                  r0: {agent: drbd, with: {resource: r0}, promotable: {promoted-max: 2, notify: true}}
                  images: {agent: filesystem, with: {device: /dev/drbd0, directory: /srv/xen, type: ocfs2}, clone: true, depends-on: r0}
                """);
    commit(new LedgerEntry.DefinitionsApplied(AT, config, "root@alice", ""));
    activeConfig = read(config);
    var place =
        new VolumeFiles(
            new ResourceId("images"), "/srv/xen", "ocfs2", new TreeMap<>(), new TreeMap<>());
    var volume =
        ManagedVolume.ofFile(new ResourceId("shop-disk"), "id", 1, place).withComplete(true);
    commit(new LedgerEntry.VolumeChanged(AT, volume.name(), Optional.of(volume)));

    assertThat(after(tested(true)).result()).isEqualTo(VerdictResult.YES);
  }

  @Test
  void onlyItsOwnFailedBackupIsANo() {
    after(tested(true));
    var server =
        BackupStatus.initial(
            BackupSubject.of(activeConfig.orElseThrow().cluster().name(), BOB),
            empty.repository(),
            AT);
    assertThat(after(server.failed(AT, 2, "full", false, Optional.empty())).result())
        .isEqualTo(VerdictResult.YES);
    assertThat(after(tested(true).failed(AT, 3, "full", false, Optional.empty())).result())
        .isEqualTo(VerdictResult.NO);
  }
}
