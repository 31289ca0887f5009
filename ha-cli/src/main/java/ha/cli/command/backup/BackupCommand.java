package ha.cli.command.backup;

import ha.api.ApiError.Kind;
import ha.api.ClusterStatus;
import ha.api.ConfigRevisions;
import ha.api.ConfigRevisions.ConfigRevision;
import ha.api.Endpoints;
import ha.api.LastBackup;
import ha.api.Queries;
import ha.api.RequestError;
import ha.cli.CommandError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.text.Line;
import ha.model.json.Json;
import ha.model.ledger.Revision;
import ha.model.message.Fix;
import ha.model.yaml.NodeConfig;
import ha.model.yaml.NodeConfigReader;
import ha.model.yaml.NodeConfigReader.InvalidNodeConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl backup}. */
@Command(
    name = "backup",
    description = {
      "Back up this node to a file: /etc/had with the key and passwords, the configuration with all"
          + " its revisions, the volume records, and the history.",
      "The file contains secrets. To restore the backup, use 'hactl restore'."
    },
    footer = {"", "Example: hactl backup alice.zip"})
public final class BackupCommand implements Callable<Integer> {
  private final Context context;
  private final NavigableSet<Path> own = new TreeSet<>();
  private final SortedMap<String, byte[]> files = new TreeMap<>();

  @Parameters(paramLabel = "FILE", description = "The file to create. It must not exist.")
  private Path file = Path.of("backup.zip");

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "The node's configuration (default: " + NodeConfig.USUAL_FILE + ").")
  private Path config = Path.of(NodeConfig.USUAL_FILE);

  public BackupCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    Session session = new Session(context);
    ClusterStatus status = session.status();
    try {
      NodeConfig node = NodeConfigReader.read(config, finding -> {});
      ownFiles(node);
      definitions(session);
      files.put(BackupStorage.STATUS, bytes(Json.pretty(session.status())));
      volumes(session);
      record("fence-history", session.ask(Endpoints.FENCE_HISTORY));
      record("history", session.ask(Endpoints.HISTORY, Queries.OfHistory.WHOLE));
      new Backup(
              new Backup.About(
                  status.cluster(),
                  node.node(),
                  context.now(),
                  status.revision(),
                  plain(node.clusterFile()).toString(),
                  plain(node.stateDirectory().resolve("ledger")).toString()),
              files)
          .write(file);
      recordBackup(node, status.revision());
    } catch (InvalidNodeConfig e) {
      throw new CommandFailure(
          Kind.USAGE, CommandError.BACKUP_FAILED, String.valueOf(e.getMessage()));
    } catch (FileAlreadyExistsException e) {
      throw new CommandFailure(
          Kind.USAGE,
          RequestError.OUTPUT_FILE_EXISTS,
          file + " already exists",
          Fix.advice("choose another file"));
    } catch (IOException e) {
      throw new CommandFailure(
          Kind.INTERNAL,
          CommandError.BACKUP_FAILED,
          "the backup failed: " + e.getMessage(),
          Fix.advice("run the command as root"));
    }
    context.show(
        new Written(file.toString(), List.copyOf(files.keySet())),
        page ->
            page.add(Line.GOOD, file + ": " + files.size() + " files of this node were backed up")
                .add(
                    Line.WARNING,
                    "the backup contains the cluster key and passwords; store it where only you can"
                        + " read it"));
    return ExitCode.OK;
  }

  /** The backup itself is complete, so a failure is only a warning. */
  private void recordBackup(NodeConfig node, long revision) {
    try {
      new LastBackup(context.now(), revision).write(node.stateDirectory());
    } catch (IOException e) {
      context
          .err()
          .println("warning: cannot record the backup for 'hactl doctor': " + e.getMessage());
    }
  }

  /** The JSON output. */
  record Written(String file, List<String> files) {}

  /** Adds the node's configuration directory, and the key file, which may be elsewhere. */
  private void ownFiles(NodeConfig node) throws IOException {
    List<Path> others = List.of(plain(node.stateDirectory()), plain(node.runDirectory()));
    try (Stream<Path> all = Files.walk(plain(config).resolveSibling(".").normalize())) {
      Stream.concat(all, Stream.of(plain(node.keyFile())))
          .filter(Files::isRegularFile)
          .filter(each -> others.stream().noneMatch(each::startsWith))
          .forEach(own::add);
    }
    for (Path each : own) {
      files.put(Backup.OWN + each, Files.readAllBytes(each));
    }
  }

  private static Path plain(Path path) {
    return path.toAbsolutePath().normalize();
  }

  private void definitions(Session session) {
    Revision now = session.revision(Optional.empty());
    files.put(Backup.DEFINITIONS, bytes(now.yaml()));
    ConfigRevisions known = session.ask(Endpoints.CONFIG_REVISIONS);
    files.put("revisions/revisions.json", bytes(Json.pretty(known)));
    for (ConfigRevision each : known.revisions()) {
      String yaml = session.revision(Optional.of(each.number())).yaml();
      files.put("revisions/" + each.number() + ".yaml", bytes(yaml));
    }
  }

  /** A daemon that does not know the request has no managed volumes. */
  private void volumes(Session session) {
    try {
      files.put(BackupStorage.VOLUMES, bytes(Json.pretty(session.ask(Endpoints.MANAGED_VOLUMES))));
    } catch (CommandFailure e) {
      if (e.error().kind() != Kind.NOT_FOUND) {
        throw e;
      }
    }
  }

  private void record(String name, Object answer) {
    files.put("record/" + name + ".json", bytes(Json.pretty(answer)));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
