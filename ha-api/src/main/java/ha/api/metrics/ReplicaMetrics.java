package ha.api.metrics;

import ha.api.MetricFacts;
import ha.api.NodeAttributes;
import ha.api.Replica;
import ha.api.ReplicaSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Metrics for this node's DRBD replicas, named as in ha_cluster_exporter. */
final class ReplicaMetrics {
  private ReplicaMetrics() {}

  static void add(MetricFacts facts, MetricFamilies families) {
    MetricFamily resources =
        families.gauge(
            "ha_cluster_drbd_resources", "A DRBD replica on this node; the value is always 1.");
    MetricFamily connections =
        families.gauge(
            "ha_cluster_drbd_connections", "A DRBD connection to a peer; the value is always 1.");
    MetricFamily splitBrain =
        families.gauge(
            "ha_cluster_drbd_split_brain",
            "1 if the DRBD resource has a split brain; absent otherwise.");
    MetricFamily inSync =
        families.gauge(
            "had_volume_resync_ratio",
            "The share of the volume that is in sync; present only during a resynchronization.");
    MetricFamily remaining =
        families.gauge(
            "had_volume_resync_remaining_seconds",
            "The estimated time until a resynchronization ends.");
    MetricFamily known =
        families.gauge(
            "had_volume_state_known", "1 if the state of the replica on this node is current.");
    MetricFamily redundant =
        families.gauge(
            "had_volume_in_sync", "1 if all replicas are known to be in sync and writable.");
    ReplicaSet.all(new NodeAttributes(facts.attributes()))
        .values()
        .forEach(volume -> {
          for (Replica side : volume.replicas()) {
            if (side.node().equals(facts.node()) && !side.device().isEmpty()) {
              known.add(side.stale().isEmpty(), "resource", side.device());
              redundant.add(volume.isRedundant(), "resource", side.device());
            }
            if (side.node().equals(facts.node()) && side.stale().isEmpty()) {
              side(side, resources, connections);
              side.resync()
                  .ifPresent(
                      resync -> inSync.add(resync.percent() / 100.0, "resource", side.device()));
              side.resync()
                  .flatMap(Replica.Resync::remaining)
                  .ifPresent(time ->
                      remaining.add(MetricFamilies.seconds(time), "resource", side.device()));
              if (volume.splitBrain().isPresent()) {
                splitBrain.add(1, "resource", side.device(), "volume", "0");
              }
            }
          }
        });
  }

  private static void side(Replica side, MetricFamily resources, MetricFamily connections) {
    disks(side.disk())
        .forEach((volume, disk) ->
            resources.add(
                1,
                "resource",
                side.device(),
                "role",
                side.role(),
                "volume",
                volume,
                "disk_state",
                disk));
    for (Replica.Peer peer : side.peers()) {
      // The agent joins the different states of the peer's disks with "+".
      for (String disk : peer.disk().toLowerCase(Locale.ROOT).split("\\+", -1)) {
        connections.add(
            1,
            "resource",
            side.device(),
            "peer_node_id",
            peer.name(),
            "peer_role",
            peer.role(),
            "volume",
            "0",
            "peer_disk_state",
            disk);
      }
    }
  }

  /** The disk state by volume. If all are equal, the agent reports only one, shown as volume 0. */
  private static Map<String, String> disks(String written) {
    Map<String, String> disks = new LinkedHashMap<>();
    for (String one : written.toLowerCase(Locale.ROOT).split(",", -1)) {
      List<String> parts = List.of(one.split(":", 2));
      disks.put(parts.size() == 1 ? "0" : parts.getFirst(), parts.getLast());
    }
    return disks;
  }
}
