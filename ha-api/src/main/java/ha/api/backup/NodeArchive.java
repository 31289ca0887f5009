package ha.api.backup;

import ha.api.ApiError;
import ha.api.ClusterStatus;
import ha.api.ConfigRevisions;
import ha.api.ConfigRevisions.ConfigRevision;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.Queries;
import ha.api.Refusal;
import ha.model.json.Json;
import ha.model.ledger.Revision;
import ha.model.yaml.NodeConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Collects a node's {@link Backup}, for {@code hactl node backup} and for scheduled backups. */
public final class NodeArchive {
  /** The entry with the records of the volumes and VMs. */
  public static final String VOLUMES = "record/volumes.json";

  /** The entry with the cluster status. */
  public static final String STATUS = "record/status.json";

  /** An empty entry, which exists if the active revision has {@link Revision#newDefaults}. */
  public static final String NEW_DEFAULTS = "record/new-defaults";

  /** Sends a query to the node's daemon. */
  public interface ArchiveQueries {
    <Q extends Record, A> A ask(Endpoint<Q, A> endpoint, Q query) throws Refusal;
  }

  private final ArchiveQueries daemon;
  private final SortedMap<String, byte[]> files = new TreeMap<>();

  private NodeArchive(ArchiveQueries daemon) {
    this.daemon = daemon;
  }

  public static Backup collect(NodeConfig node, ArchiveQueries daemon, Instant now)
      throws IOException, Refusal {
    NodeArchive archive = new NodeArchive(daemon);
    archive.ownFiles(node);
    archive.definitions();
    ClusterStatus status = daemon.ask(Endpoints.STATUS, new Queries.All());
    archive.put(STATUS, status);
    archive.volumes();
    archive.put(
        "record/fence-history.json", daemon.ask(Endpoints.FENCE_HISTORY, new Queries.All()));
    archive.put("record/history.json", daemon.ask(Endpoints.HISTORY, Queries.OfHistory.WHOLE));
    return new Backup(
        new Backup.About(
            status.cluster(),
            node.node(),
            now,
            status.revision(),
            plain(node.clusterFile()).toString(),
            plain(node.stateDirectory().resolve("ledger")).toString()),
        archive.files);
  }

  /** Adds the node's configuration directory, and the key file, which may be elsewhere. */
  private void ownFiles(NodeConfig node) throws IOException {
    List<Path> others = List.of(plain(node.stateDirectory()), plain(node.runDirectory()));
    List<Path> own;
    try (Stream<Path> all = Files.walk(plain(node.file()).resolveSibling(".").normalize())) {
      own =
          Stream.concat(all, Stream.of(plain(node.keyFile())))
              .filter(Files::isRegularFile)
              .filter(each -> others.stream().noneMatch(each::startsWith))
              .toList();
    }
    for (Path each : own) {
      files.put(Backup.OWN + each, Files.readAllBytes(each));
    }
  }

  private static Path plain(Path path) {
    return path.toAbsolutePath().normalize();
  }

  private void definitions() throws Refusal {
    Revision active = daemon.ask(Endpoints.CONFIG, new Queries.OfRevision(Optional.empty()));
    files.put(Backup.DEFINITIONS, bytes(active.yaml()));
    active.newDefaults().ifPresent(_ -> files.put(NEW_DEFAULTS, new byte[0]));
    ConfigRevisions known = daemon.ask(Endpoints.CONFIG_REVISIONS, new Queries.All());
    put("revisions/revisions.json", known);
    for (ConfigRevision each : known.revisions()) {
      files.put("revisions/" + each.number() + ".yaml", revision(each.number()));
    }
  }

  private byte[] revision(long number) throws Refusal {
    return bytes(daemon.ask(Endpoints.CONFIG, new Queries.OfRevision(Optional.of(number))).yaml());
  }

  /** A daemon that does not know the request has no managed volumes. */
  private void volumes() throws Refusal {
    try {
      put(VOLUMES, daemon.ask(Endpoints.MANAGED_VOLUMES, new Queries.All()));
    } catch (Refusal e) {
      if (e.error().kind() != ApiError.Kind.NOT_FOUND) {
        throw e;
      }
    }
  }

  private void put(String name, Object answer) {
    files.put(name, bytes(Json.pretty(answer)));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
