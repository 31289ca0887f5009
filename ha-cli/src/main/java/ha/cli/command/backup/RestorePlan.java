package ha.cli.command.backup;

import ha.api.ApiError.Kind;
import ha.api.backup.Backup;
import ha.cli.CommandError;
import ha.cli.CommandFailure;
import ha.model.json.Json;
import ha.model.ledger.RestoredStorage;
import ha.model.message.Fix;
import ha.model.system.FileOwner;
import ha.model.yaml.NodeConfig;
import ha.model.yaml.NodeConfigReader;
import ha.model.yaml.NodeConfigReader.InvalidNodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The paths that restoring a backup changes. The archive names them, so each is checked against
 * what this server expects.
 */
final class RestorePlan {
  private static final Path USUAL_CONFIG = Path.of(NodeConfig.USUAL_FILE);
  private static final Path USUAL_STATE = Path.of("/var/lib/had");
  private static final String CONFIG = "had.yaml";
  private static final Pattern NORMAL_PATH = Pattern.compile("(/(?!\\.\\.?(/|$))[^/\\p{Cc}]+)++");

  /** The files that {@code hactl init} creates beside {@code had.yaml}. */
  private static final List<String> STANDARD_NAMES =
      List.of(CONFIG, "cluster.yaml", "key", "secrets");

  private final SortedMap<Path, byte[]> files = new TreeMap<>();
  private final Path ledger;
  private final Path config;
  private final RestoredStorage storage;

  /** This server's own file at {@link #config}, if there is one that can be trusted. */
  private final Optional<NodeConfig> installed;

  /**
   * @throws CommandFailure if the backup has a path that {@code hactl node backup} never writes
   */
  RestorePlan(Backup backup) {
    backup
        .files()
        .forEach((name, content) -> {
          if (name.startsWith(Backup.OWN + "/")) {
            files.put(normal(name.substring(Backup.OWN.length())), content);
          }
        });
    config =
        files.containsKey(USUAL_CONFIG)
            ? USUAL_CONFIG
            : files.keySet().stream()
                .filter(file -> file.endsWith(CONFIG))
                .min(Comparator.comparingInt(Path::getNameCount))
                .orElse(USUAL_CONFIG);
    files.put(
        normal(backup.about().clusterFile()),
        backup.files().getOrDefault(Backup.DEFINITIONS, new byte[0]));
    ledger = normal(backup.about().ledger());
    installed = installed(config);
    storage = BackupStorage.of(backup);
    Path storageFile = ledger.resolveSibling(RestoredStorage.FILE);
    if (!storage.equals(RestoredStorage.NONE) || Files.exists(storageFile)) {
      files.put(storageFile, Json.bytes(storage));
    }
    files.keySet().forEach(this::requireWritableAsFile);
  }

  private static Path normal(String path) {
    if (!NORMAL_PATH.matcher(path).matches()) {
      throw new CommandFailure(
          Kind.INVALID,
          CommandError.BACKUP_INVALID,
          "the backup has the invalid path " + Json.text(path) + "; nothing was changed",
          Fix.advice("use a backup that has not been edited"));
    }
    return Path.of(path);
  }

  private void requireWritableAsFile(Path file) {
    boolean blocked = Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS);
    for (Path above = file.getParent(); above != null; above = above.getParent()) {
      blocked |= files.containsKey(above) || Files.isRegularFile(above);
    }
    if (blocked) {
      throw new CommandFailure(
          Kind.INVALID,
          CommandError.RESTORE_FAILED,
          file + " cannot be restored: a file and a directory have the same name",
          Fix.advice(
              "nothing was changed; move the existing file or directory elsewhere, or use another"
                  + " backup"));
    }
  }

  private static Optional<NodeConfig> installed(Path config) {
    try {
      return FileOwner.isRootOrUs(config)
          ? Optional.of(NodeConfigReader.read(config, _ -> {}))
          : Optional.empty();
    } catch (IOException | InvalidNodeConfig e) {
      return Optional.empty(); // A new server has none, and a damaged one is to be replaced.
    }
  }

  /** The content of each file to write. */
  SortedMap<Path, byte[]> files() {
    return files;
  }

  boolean marksReplicas() {
    return !storage.marks().isEmpty();
  }

  /** With these keys the node would reject the other nodes, which were reinstalled. */
  Path knownKeys() {
    return ledger.resolveSibling("known-keys");
  }

  /** The directories that may hold cluster state, according to the backup and to this server. */
  List<Path> ledgers() {
    return Stream.concat(Stream.of(ledger), stateDirectory().map(d -> d.resolve("ledger")).stream())
        .toList();
  }

  private Optional<Path> stateDirectory() {
    return installed
        .map(NodeConfig::stateDirectory)
        .or(() -> Optional.of(USUAL_STATE).filter(_ -> config.equals(USUAL_CONFIG)));
  }

  /** True if this restores the file that {@code had.service} reads. */
  boolean isForTheService() {
    return files.containsKey(USUAL_CONFIG);
  }

  /** The files that would be written or deleted outside the expected and the allowed paths. */
  List<Path> unexpected(List<Path> allowed) {
    List<Path> accepted =
        Stream.concat(expected(), allowed.stream().map(p -> p.toAbsolutePath().normalize()))
            .toList();
    return Stream.concat(files.keySet().stream(), Stream.of(knownKeys()).filter(Files::exists))
        .filter(file -> accepted.stream().noneMatch(file::startsWith))
        .toList();
  }

  private Stream<Path> expected() {
    Path directory = config.resolveSibling(".").normalize();
    if (config.equals(USUAL_CONFIG) || installed.isPresent()) {
      return Stream.of(
              Stream.of(directory),
              installed.stream().flatMap(node -> Stream.of(node.keyFile(), node.clusterFile())),
              stateDirectory().map(state -> state.resolve("known-keys")).stream(),
              stateDirectory().map(state -> state.resolve(RestoredStorage.FILE)).stream())
          .flatMap(paths -> paths);
    }
    // In a new directory, the standard files replace nothing, and no other program reads them.
    return Files.notExists(directory, LinkOption.NOFOLLOW_LINKS)
        ? STANDARD_NAMES.stream().map(directory::resolve)
        : Stream.empty();
  }
}
