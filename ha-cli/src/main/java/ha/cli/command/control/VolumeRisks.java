package ha.cli.command.control;

import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.Replica;
import ha.api.TakeoverStatus;
import ha.cli.Session;
import ha.model.Phrases;
import ha.model.ResourceId;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The possible data loss of each volume if this server continues without its peer. */
record VolumeRisks(ClusterStatus status, SortedMap<String, List<Replica>> replicas) {
  static VolumeRisks of(Session session, ClusterStatus status) {
    return new VolumeRisks(
        status,
        session.attempt(Endpoints.ATTRIBUTES).done().map(Replica::all).orElseGet(TreeMap::new));
  }

  /** One sentence for each group of volumes with the same risk. */
  List<String> sentences(String absent) {
    Map<String, List<String>> groups = new LinkedHashMap<>();
    replicas
        .keySet()
        .forEach(volume ->
            groups
                .computeIfAbsent(risk(new ResourceId(volume), absent), _ -> new ArrayList<>())
                .add(volume));
    return groups.entrySet().stream()
        .map(group -> Phrases.list(group.getValue()) + ": " + group.getKey() + ".")
        .toList();
  }

  /** The volumes that start only if their loss is accepted. */
  List<ResourceId> outdated() {
    return replicas.keySet().stream()
        .map(ResourceId::new)
        .filter(volume ->
            own(volume)
                .filter(own -> !own.isPrimary() && isOutdated(own) && !isUnusable(own))
                .isPresent())
        .toList();
  }

  private String risk(ResourceId volume, String absent) {
    Replica own = own(volume).orElse(null);
    if (own != null && isUnusable(own)) {
      return "this server has no complete copy, so the volume stays stopped";
    }
    if (own != null && isOutdated(own)) {
      return "the copy on this server is marked as outdated, and is used only with"
          + " --accept-data-loss";
    }
    Optional<Instant> since =
        status
            .quorum()
            .takeover()
            .filter(takeover -> takeover.expired() && takeover.peerVolumes().contains(volume))
            .flatMap(TakeoverStatus::expires);
    if (since.isPresent()) {
      return "everything that "
          + absent
          + " has written since "
          + since.get().truncatedTo(ChronoUnit.SECONDS)
          + " is lost";
    }
    return own == null || own.stale().isPresent()
        ? "everything that " + absent + " has written while this server was down is lost"
        : "no write is known to be missing";
  }

  private Optional<Replica> own(ResourceId volume) {
    return replicas.getOrDefault(volume.value(), List.of()).stream()
        .filter(side -> side.node().equals(status.answeredBy()))
        .findFirst();
  }

  private static boolean isOutdated(Replica replica) {
    return replica.marked() || replica.isOutdated();
  }

  private static boolean isUnusable(Replica replica) {
    return replica.anyDiskIs("Diskless") || replica.anyDiskIs("Inconsistent");
  }
}
