package ha.backup;

import static ha.backup.restic.TestRepository.PASSWORD;
import static ha.backup.restic.TestRepository.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.command.CommandOutcome;
import ha.agents.command.Commands;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.backup.BackupError;
import ha.api.job.BackupMessages.RepositorySetup;
import ha.backup.restic.ResticRepositories;
import ha.backup.restic.TestRepository;
import ha.model.backup.RepositoryAddress;
import ha.model.message.Coded;
import ha.testing.NeedsPackages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node's part of {@code hactl vm backup setup}, with real restic. */
@NeedsPackages
final class RepositoryConnectorTest {
  private final TestRepository node;
  private final RepositoryConnector connector;
  private final Path directory;

  RepositoryConnectorTest(@TempDir Path root) {
    node = new TestRepository(root);
    connector = new RepositoryConnector(node.repositories, TIMEOUT);
    directory = root.resolve("repository");
  }

  private RepositorySetup setup(String password, boolean saved) {
    return new RepositorySetup(
        directory.toString(), new TreeMap<>(Map.of("password", password)), saved, true, false);
  }

  private static void assertRefused(Coded code, String text, ThrowingCallable call) {
    assertThatThrownBy(call)
        .hasMessageContaining(text)
        .hasMessageNotContaining("canary")
        .isInstanceOfSatisfying(Refusal.class, e -> assertThat(e.error().is(code)).isTrue());
  }

  @Test
  void aRepositoryIsCreatedOnlyIfItsPasswordExistsOutsideTheCluster() throws Exception {
    assertRefused(
        BackupError.BACKUP_PASSWORD_NOT_SAVED,
        "outside the cluster",
        () -> connector.connect(setup(PASSWORD, false), Optional.empty()));
    assertThat(directory).doesNotExist();
    assertThat(node.root.resolve("etc")).doesNotExist();

    assertThat(connector.connect(setup(PASSWORD, true), Optional.empty()).created()).isTrue();

    Path stored =
        node.repositories
            .credentials(new RepositoryAddress(directory.toString()))
            .resolve("password");
    assertThat(stored).hasContent(PASSWORD);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(stored)))
        .isEqualTo("rw-------");
    assertThat(node.arguments).noneMatch(word -> word.contains(PASSWORD));
    assertThat(node.root.resolve("work/trial")).doesNotExist();
  }

  @Test
  void aWrongPasswordDoesNotReplaceTheStoredOne() throws Exception {
    TestRepository.create(directory);
    assertThat(connector.connect(setup(PASSWORD, false), Optional.empty()).created()).isFalse();

    assertRefused(
        BackupError.BACKUP_PASSWORD_WRONG,
        "is wrong",
        () -> connector.connect(setup("canary-typo", true), Optional.empty()));

    var again = new RepositorySetup(directory.toString(), new TreeMap<>(), false, false, false);
    assertThat(connector.connect(again, Optional.empty()).setup().credentials())
        .containsEntry("password", PASSWORD);
  }

  @Test
  void theSecondNodeMustFindTheSameRepository() throws Exception {
    Optional<String> first = Optional.of("the ID on the first node");
    assertRefused(
        BackupError.BACKUP_REPOSITORY_MISSING,
        "mounted on every server",
        () -> connector.connect(setup(PASSWORD, true), first));
    assertThat(directory).doesNotExist();

    TestRepository.create(directory);
    assertRefused(
        BackupError.BACKUP_REPOSITORY_UNUSABLE,
        "a different repository",
        () -> connector.connect(setup(PASSWORD, true), first));
  }

  @Test
  void anUnsuitableDirectoryOrPasswordIsRefused() throws Exception {
    var unmounted =
        new RepositorySetup(
            "/ha-test-unmounted/backup", setup(PASSWORD, true).credentials(), false, false, false);
    assertRefused(
        BackupError.BACKUP_REPOSITORY_UNUSABLE,
        "root file system",
        () -> connector.connect(unmounted, Optional.empty()));
    assertRefused(
        RequestError.INVALID_ARGUMENT,
        "8 characters",
        () -> connector.connect(setup("short", true), Optional.empty()));

    Files.createDirectories(directory.resolve("photos"));
    assertRefused(
        BackupError.BACKUP_REPOSITORY_UNUSABLE,
        "neither empty nor a repository",
        () -> connector.connect(setup(PASSWORD, true), Optional.empty()));
  }

  @Test
  void anInterruptedSetupCanBeRepeated() throws Exception {
    Path file = Files.createDirectories(directory.resolve("data/00")).resolve("report.txt");
    Files.createFile(file);
    assertRefused(
        BackupError.BACKUP_REPOSITORY_UNUSABLE,
        "neither empty nor a repository",
        () -> connector.connect(setup(PASSWORD, true), Optional.empty()));

    Files.delete(file);
    assertThat(connector.connect(setup(PASSWORD, true), Optional.empty()).created()).isTrue();
  }

  @Test
  void s3WithoutKeysIsRefused() {
    Commands none = (command, _) -> new CommandOutcome.NotStarted("unexpected: " + command);
    var offline =
        new RepositoryConnector(new ResticRepositories(none, node.root, node.root), TIMEOUT);
    var s3 =
        new RepositorySetup(
            "s3:http://127.0.0.1:1/bucket",
            setup(PASSWORD, true).credentials(),
            true,
            false,
            false);

    assertRefused(
        BackupError.BACKUP_CREDENTIALS_MISSING,
        "secret key",
        () -> offline.connect(s3, Optional.empty()));
  }
}
