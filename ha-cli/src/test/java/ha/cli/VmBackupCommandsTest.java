package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError;
import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.api.PlanSummary;
import ha.api.backup.BackupError;
import ha.api.job.BackupMessages.BackupDescription;
import ha.api.job.BackupMessages.BackupList;
import ha.api.job.BackupMessages.RepositoryReady;
import ha.api.job.BackupMessages.RepositorySetup;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.api.job.VolumeRequest.PruneBackups;
import ha.model.backup.BackupFile;
import ha.model.backup.BackupManifest;
import ha.model.backup.BackupSubject;
import ha.model.backup.BackupSubject.SubjectKind;
import ha.model.backup.StoredBackup;
import ha.model.definition.DefinitionKeys;
import ha.model.key.Key;
import ha.model.ledger.Revision;
import ha.model.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code hactl vm backup}. */
class VmBackupCommandsTest extends CommandTest {
  private static final String YAML =
      "cluster: {name: test}\nnodes: {alice: {links: [10.0.0.1]}, bob: {links: [10.0.0.2]}}\n";
  private static final BackupSubject WEB = new BackupSubject(SubjectKind.VM, "web", "id");
  private static final BackupManifest MANIFEST =
      new BackupManifest(
              1,
              "old",
              WEB,
              Samples.NOW,
              Samples.BOB,
              true,
              Optional.empty(),
              Optional.empty(),
              List.of(),
              List.of(),
              Optional.empty())
          .withFiles(
              List.of(
                  new BackupFile(
                      "root.raw",
                      Optional.of(0),
                      "ab".repeat(32),
                      1L << 35,
                      "cd".repeat(32),
                      1 << 28)));
  private static final StoredBackup BACKUP = StoredBackup.of("12".repeat(32), MANIFEST);

  @BeforeEach
  void daemonHasNoRepositoryYet() {
    configurationIs(YAML);
    daemon()
        .on(
            Endpoints.APPLY,
            _ ->
                new ApplyAnswer(
                    1,
                    List.of(),
                    "",
                    PlanSummary.EMPTY,
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    List.of()))
        .on(Endpoints.MANAGED_VOLUMES, _ -> new ManagedVolumeList(List.of(), List.of()))
        .on(Endpoints.START_JOB, _ -> new JobAnswer(Optional.empty(), "", List.of()))
        .on(Endpoints.BACKUPS, _ -> new BackupList("/mnt/nas", List.of(BACKUP), false))
        .on(Endpoints.BACKUP_MANIFEST, _ -> new BackupDescription(BACKUP, MANIFEST))
        .fail(
            Endpoints.SET_UP_BACKUP,
            ApiError.of(ApiError.Kind.REFUSED, BackupError.BACKUP_PASSWORD_NOT_SAVED, "store it"));
  }

  @Test
  void aNewRepositoryNeedsTheCopyOfItsPassword() throws IOException {
    String file = Files.writeString(directory().resolve("password"), "canary-1\n").toString();
    String[] setup = {"vm", "backup", "setup", "/mnt/nas", "--password-file", file};

    assertThat(run().hactl(setup).code()).isEqualTo(ExitCode.REFUSED);
    assertThat(run().terminal().typing("canary-2\n").hactl(setup).err()).contains("do not match");
    assertThat(daemon().received(RepositorySetup.class)).noneMatch(RepositorySetup::passwordSaved);
    assertThat(daemon().received(ApplyRequest.class)).allMatch(ApplyRequest::dryRun);

    run().terminal().typing("canary-1\n").hactl(setup);
    assertThat(daemon().received(RepositorySetup.class).getLast().passwordSaved()).isTrue();
  }

  @Test
  void theSetupWritesNoSecretToTheConfiguration() throws IOException {
    daemon()
        .on(
            Endpoints.SET_UP_BACKUP,
            setup ->
                new RepositoryReady(
                    setup.repository(), true, List.of(Samples.ALICE), List.of(Samples.BOB)));

    Run setup =
        run().typing("canary-1\n").hactl(words("setup /mnt/nas --password-file - --keep daily=14"));

    assertThat(daemon().received(RepositorySetup.class).getLast().credentials())
        .containsOnly(Map.entry("password", "canary-1"));
    Golden.check(
        "vm-backup",
        daemon().received(ApplyRequest.class).getLast().yaml()
            + setup.out()
            + run().hactl(words("list")).out()
            + run().hactl(words("list other")).out()
            + run().hactl(words("show 12121212")).out()
            + run().hactl(words("run")).err()
            + run().hactl(words("setup s3:https://key:canary@127.0.0.1/bucket")).err());
  }

  @Test
  void theSetupReportsAChangedRepository() {
    configurationIs(YAML + "backup:\n  repository: /mnt/old\n");
    daemon()
        .on(
            Endpoints.SET_UP_BACKUP,
            setup ->
                new RepositoryReady(setup.repository(), false, List.of(Samples.ALICE), List.of()));

    assertThat(run().hactl(words("setup /mnt/nas")).out())
        .containsIgnoringWhitespaces("no longer listed", "hactl vm backup setup /mnt/old");
    assertThat(run().hactl(words("setup /mnt/nas -o json")).out())
        .contains("\"repository\" : \"/mnt/nas\"", "\"previousRepository\" : \"/mnt/old\"");
    assertThat(run().hactl(words("setup /mnt/old")).out())
        .contains("exists")
        .doesNotContain("has changed");
  }

  @Test
  void noRestoreTestIsScheduledWithoutScheduledBackups() {
    run().hactl(words("setup /mnt/nas --schedule never"));
    String yaml = daemon().received(ApplyRequest.class).getLast().yaml();
    var backup = YamlReader.definitionsIn("", yaml).orElseThrow().backup().orElseThrow();
    assertThat(backup.checkParts()).contains(30);
    assertThat(backup.restoreTest().schedule()).isEmpty();

    run().hactl(words("setup /mnt/nas --schedule never --test-schedule 03:00"));
    assertThat(daemon().received(ApplyRequest.class).getLast().yaml()).contains("test-schedule");
  }

  @Test
  void keepHasThePeriodsAndDefaultsOfTheConfiguration() {
    List<Key> keys =
        DefinitionKeys.of("backup").byName().values().stream()
            .filter(key -> key.name().startsWith("keep-"))
            .toList();
    String defaults =
        keys.stream()
            .map(key -> key.name().replace("keep-", "") + "=" + key.standard())
            .collect(Collectors.joining(","));

    run().hactl(words("setup /mnt/nas --keep " + defaults));

    assertThat(daemon().received(ApplyRequest.class).getLast().yaml())
        .contains(keys.stream().map(key -> key.name() + ": " + key.standard()).toList());
    assertThat(run().hactl(words("setup --help")).out()).containsIgnoringWhitespaces(defaults);
  }

  @Test
  void commonMistakesGetTheRightAdvice() {
    assertThat(run().hactl(words("restore web")).err()).contains("perhaps hactl vm restore");
    assertThat(run().hactl(words("create web")).err()).contains("perhaps hactl vm backup run");
    assertThat(run().hactl("snapshot", "web").err()).contains("perhaps hactl vm snapshot");
    for (String keep : List.of("7", "days=7", "daily", "daily=")) {
      assertThat(run().hactl(words("setup /mnt/nas --keep " + keep)).err()).contains("daily=14");
    }
  }

  @Test
  void removingABackupNeedsTheName() {
    assertThat(run().hactl(words("remove 12121212 --yes")).code()).isNotZero();
    assertThat(run().hactl(words("remove 12121212 --confirm web")).code()).isZero();

    assertThat(daemon().received(JobRequest.class))
        .filteredOn(request -> !request.dryRun())
        .map(JobRequest::request)
        .containsExactly(new PruneBackups(Optional.of(BACKUP.id()), false));
  }

  @Test
  void oneCommandRemovesTheBackupsOfAFormerVm() {
    StoredBackup newer = StoredBackup.of("34".repeat(32), MANIFEST);
    daemon().on(Endpoints.BACKUPS, _ -> new BackupList("/mnt/nas", List.of(BACKUP, newer), false));

    assertThat(run().hactl(words("remove --all web")).err())
        .containsIgnoringWhitespaces("all 2 backups");
    assertThat(run().hactl(words("remove --all web --confirm web")).code()).isZero();

    assertThat(daemon().received(JobRequest.class))
        .filteredOn(request -> !request.dryRun())
        .map(JobRequest::request)
        .containsExactly(new PruneBackups(Optional.of(BACKUP.id()), false, List.of(newer.id())));
  }

  private void configurationIs(String yaml) {
    daemon().on(Endpoints.CONFIG, _ -> new Revision(1, Instant.EPOCH, yaml, "root", ""));
  }

  private static String[] words(String arguments) {
    return ("vm backup " + arguments).split(" ", -1);
  }

  @Test
  void filesNeedsAPathAndTheConfigurationOfAServer() {
    String none = directory().resolve("none").toString();
    assertThat(run().hactl("vm", "backup", "files", "web", "--to", none).err())
        .contains("--to needs a path");
    Run run = run().hactl("vm", "backup", "files", "web", "/etc", "--config", none);
    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
    assertThat(run.err()).contains("backup-files-unreadable", "as root on a server");
  }
}
