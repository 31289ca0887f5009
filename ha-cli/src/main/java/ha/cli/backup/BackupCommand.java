package ha.cli.backup;

import ha.api.ApiError.Kind;
import ha.api.ClusterStatus;
import ha.api.ConfigRevisions;
import ha.api.ConfigRevisions.ConfigRevision;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.Queries;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.text.Line;
import ha.cli.text.Tone;
import ha.model.json.Json;
import ha.model.ledger.Revision;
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
      "Writes into one file what this node needs to begin anew: its files in /etc/had with key and"
          + " passwords, the definitions with all revisions, and the history.",
      "It holds secrets. hactl restore puts it back."
    },
    footer = {"", "Example: hactl backup alice.zip"})
public final class BackupCommand implements Callable<Integer> {
  private static final Queries.All ALL = new Queries.All();
  private static final int WHOLE_HISTORY = 100_000;

  private final Context context;
  private final NavigableSet<Path> own = new TreeSet<>();
  private final SortedMap<String, byte[]> files = new TreeMap<>();

  @Parameters(paramLabel = "FILE", description = "Where to; must not be there yet.")
  private Path file = Path.of("backup.zip");

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "The node's configuration (default: /etc/had/had.yaml).")
  private Path config = Path.of("/etc/had/had.yaml");

  /** The command in a surrounding. */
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
      record(session, "status", Endpoints.STATUS, ALL);
      record(session, "fence-history", Endpoints.FENCE_HISTORY, ALL);
      record(
          session,
          "history",
          Endpoints.HISTORY,
          new Queries.OfHistory(
              Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(WHOLE_HISTORY)));
      new Backup(
              new Backup.About(
                  status.cluster(),
                  node.node(),
                  context.surroundings().clock().instant(),
                  status.revision(),
                  plain(node.clusterFile()).toString(),
                  plain(node.stateDirectory().resolve("ledger")).toString()),
              files)
          .write(file);
    } catch (InvalidNodeConfig e) {
      throw new CommandFailure(Kind.USAGE, String.valueOf(e.getMessage()), "");
    } catch (FileAlreadyExistsException e) {
      throw new CommandFailure(Kind.USAGE, file + " is there already", "name another file");
    } catch (IOException e) {
      throw new CommandFailure(Kind.INTERNAL, "no backup: " + e.getMessage(), "are you root?");
    }
    if (context.json()) {
      context.printJson(new Written(file.toString(), List.copyOf(files.keySet())));
    } else {
      context.print(
          context
              .page()
              .add(
                  Line.of(Tone.GOOD, "✔ "),
                  Line.of(file + ": " + files.size() + " files of this node"))
              .add(
                  Line.of(Tone.WARNING, "▲ "),
                  Line.of(
                      "it holds the cluster's key and passwords: keep it where only you can"
                          + " read it")));
    }
    return ExitCode.OK;
  }

  /** What is printed with {@code -o json}. */
  record Written(String file, List<String> files) {}

  /** All that lies beside the configuration, and the key wherever it is. */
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
    Revision now = session.ask(Endpoints.CONFIG, new Queries.OfRevision(Optional.empty()));
    files.put(Backup.DEFINITIONS, bytes(now.yaml()));
    ConfigRevisions known = session.ask(Endpoints.CONFIG_REVISIONS, ALL);
    files.put("revisions/revisions.json", bytes(Json.pretty(known)));
    for (ConfigRevision each : known.revisions()) {
      Queries.OfRevision wanted = new Queries.OfRevision(Optional.of(each.number()));
      String yaml = session.ask(Endpoints.CONFIG, wanted).yaml();
      files.put("revisions/" + each.number() + ".yaml", bytes(yaml));
    }
  }

  private <Q extends Record, A> void record(
      Session session, String name, Endpoint<Q, A> endpoint, Q query) {
    files.put("record/" + name + ".json", bytes(Json.pretty(session.ask(endpoint, query))));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
