package ha.backup;

import ha.api.ApiError.Kind;
import ha.api.Refusal;
import ha.api.backup.BackupError;
import ha.api.job.BackupMessages.RepositorySetup;
import ha.backup.restic.Restic;
import ha.backup.restic.ResticException;
import ha.backup.restic.ResticException.ResticFailure;
import ha.backup.restic.ResticRepositories;
import ha.model.backup.RepositoryAddress;
import ha.model.backup.RepositoryAddress.CredentialFile;
import ha.model.backup.RepositoryAddress.RepositoryType;
import ha.model.message.Fix;
import ha.model.system.FileTree;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Tests credentials on this node. They replace the stored ones only if they work. */
public record RepositoryConnector(ResticRepositories repositories, Duration timeout) {
  private static final int MIN_PASSWORD_LENGTH = 8;

  /**
   * A repository that this node can use.
   *
   * @param id restic's unique ID of the repository
   * @param setup has all credentials, for the other nodes
   */
  public record ConnectedRepository(String id, boolean created, RepositorySetup setup) {}

  /**
   * Opens or creates the repository.
   *
   * @param expectedId present if another node has opened the repository; nothing is created then
   */
  public ConnectedRepository connect(RepositorySetup setup, Optional<String> expectedId)
      throws Refusal, InterruptedException {
    RepositoryAddress address =
        RepositoryAddress.parse(setup.repository())
            .orElseThrow(
                () -> invalid("the repository is not valid", "use " + RepositoryAddress.EXPECTED));
    try {
      Path trial = repositories.work().resolve("trial");
      FileTree.delete(trial);
      try {
        stage(address, setup, trial);
        return connect(address, setup, expectedId, trial);
      } finally {
        FileTree.delete(trial);
      }
    } catch (IOException e) {
      throw RepositoryErrors.refusal(e);
    }
  }

  private ConnectedRepository connect(
      RepositoryAddress address, RepositorySetup setup, Optional<String> expectedId, Path trial)
      throws IOException, Refusal, InterruptedException {
    Restic restic = repositories.open(address, trial);
    boolean created = false;
    String id;
    try {
      id = restic.id(timeout);
    } catch (ResticException e) {
      if (e.failure() != ResticFailure.NO_REPOSITORY || expectedId.isPresent()) {
        throw e;
      }
      requireCreatable(address, setup, read(trial));
      restic.init(timeout);
      created = true;
      id = restic.id(timeout);
    }
    if (!expectedId.orElse(id).equals(id)) {
      throw unusable(
          address + " is a different repository on this server",
          "mount the same network file system on all servers");
    }
    SortedMap<String, String> files = read(trial);
    for (Map.Entry<String, String> file : files.entrySet()) {
      PrivateFiles.replaceForGood(
          repositories.credentials(address).resolve(file.getKey()),
          file.getValue().getBytes(StandardCharsets.UTF_8));
    }
    return new ConnectedRepository(
        id, created, new RepositorySetup(address.text(), files, false, false, false));
  }

  private void stage(RepositoryAddress address, RepositorySetup setup, Path trial)
      throws IOException, Refusal {
    SortedMap<String, String> files = read(repositories.credentials(address));
    if (setup.newHostKey()) {
      files.remove(CredentialFile.KNOWN_HOSTS.fileName());
    }
    files.putAll(setup.credentials());
    if (!files.containsKey(CredentialFile.PASSWORD.fileName())) {
      throw missing("the password of the repository is needed", "add --password-file FILE");
    }
    if (address.type() == RepositoryType.S3
        && Stream.of(CredentialFile.S3_KEY_ID, CredentialFile.S3_SECRET_KEY)
            .anyMatch(key -> files.getOrDefault(key.fileName(), "").isBlank())) {
      throw missing(
          "an S3 repository needs an access key and a secret key",
          "add --s3-key-id ID and --s3-secret-file FILE");
    }
    for (CredentialFile file : CredentialFile.values()) {
      String content = files.get(file.fileName());
      if (content != null) {
        PrivateFiles.replace(trial.resolve(file.fileName()), content);
      }
    }
  }

  private static SortedMap<String, String> read(Path directory) throws IOException {
    SortedMap<String, String> files = new TreeMap<>();
    for (CredentialFile file : CredentialFile.values()) {
      Path path = directory.resolve(file.fileName());
      if (Files.exists(path)) {
        files.put(file.fileName(), Files.readString(path));
      }
    }
    return files;
  }

  private static void requireCreatable(
      RepositoryAddress address, RepositorySetup setup, Map<String, String> files)
      throws IOException, Refusal {
    if (address.directory().isPresent()) {
      requireSuitable(Path.of(address.directory().get()), setup.localDisk());
    }
    String password = files.getOrDefault(CredentialFile.PASSWORD.fileName(), "");
    if (password.strip().length() < MIN_PASSWORD_LENGTH) {
      throw invalid(
          "the password of a new repository must have at least 8 characters",
          "choose a longer password");
    }
    if (!setup.passwordSaved()) {
      throw new Refusal(
          Kind.REFUSED,
          BackupError.BACKUP_PASSWORD_NOT_SAVED,
          address
              + " has no repository yet. If you create one, its password must also be stored"
              + " outside the cluster, because no backup can be restored without it",
          Fix.advice("store the password in a safe place, and add --password-saved"));
    }
  }

  /** An unmounted network file system leaves an empty directory on the root file system. */
  private static void requireSuitable(Path directory, boolean localDisk)
      throws IOException, Refusal {
    Path existing = directory;
    while (!Files.exists(existing)) {
      existing = Objects.requireNonNull(existing.getParent());
    }
    if (!localDisk && device(existing).equals(device(Path.of("/")))) {
      throw unusable(
          directory + " is on the root file system, so its backups would be lost with this server",
          "mount the backup storage there; or, to use the directory anyway, add --local-disk");
    }
    if (existing.equals(directory) && !isUnused(directory)) {
      throw unusable(directory + " is neither empty nor a repository", "use a new subdirectory");
    }
  }

  /** An interrupted {@code restic init} leaves its directories, without any file. */
  private static boolean isUnused(Path directory) throws IOException {
    List<Path> entries;
    try (Stream<Path> all = Files.list(directory)) {
      entries = all.filter(entry -> !entry.endsWith("lost+found")).toList();
    }
    for (Path entry : entries) {
      if (Stream.of("data", "index", "keys", "locks", "snapshots").noneMatch(entry::endsWith)) {
        return false;
      }
      try (Stream<Path> tree = Files.walk(entry)) {
        if (!tree.allMatch(Files::isDirectory)) {
          return false;
        }
      }
    }
    return true;
  }

  private static Object device(Path path) throws IOException {
    return Files.getAttribute(path, "unix:dev");
  }

  private static Refusal invalid(String message, String advice) {
    return Refusal.invalid(message, advice);
  }

  private static Refusal missing(String message, String advice) {
    return new Refusal(
        Kind.USAGE, BackupError.BACKUP_CREDENTIALS_MISSING, message, Fix.advice(advice));
  }

  private static Refusal unusable(String message, String advice) {
    return new Refusal(
        Kind.REFUSED, BackupError.BACKUP_REPOSITORY_UNUSABLE, message, Fix.advice(advice));
  }
}
