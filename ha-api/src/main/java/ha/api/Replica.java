package ha.api;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.outage.Elapsed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One replica of a volume, as its agent reports it in the attribute {@code drbd-NAME}.
 *
 * @param peers this replica's view of the others
 * @param current generation of the data, empty if unknown
 * @param bitmap generation since which changes are tracked for the peer; empty if none are
 * @param resync present during a resynchronization
 * @param stalled where requests hang, such as "disk" or "peer"; empty if none do
 * @param marked the cluster has recorded that this replica may lack writes
 * @param stale why the state is unknown; absent if the report is current
 */
public record Replica(
    NodeName node,
    String device,
    String role,
    String disk,
    String suspended,
    List<Peer> peers,
    String current,
    String bitmap,
    Optional<Resync> resync,
    String stalled,
    boolean marked,
    Optional<Staleness> stale) {
  /** The start of the attribute's name; the resource's name follows. */
  public static final String PREFIX = "drbd-";

  private static final String LAST = "last-";
  private static final String NONE = "0000000000000000";

  public Replica {
    peers = List.copyOf(peers);
  }

  /**
   * The progress of a resynchronization at the last monitor.
   *
   * @param percent the share of the volume that is in sync
   * @param remaining an estimate; absent until the speed is known
   * @param paused whether it waits for a retry after a read error
   */
  public record Resync(int percent, Optional<Duration> remaining, boolean paused) {
    public String text() {
      return "resync "
          + percent
          + (paused ? "%, paused" : "%")
          + remaining.map(time -> ", about " + Elapsed.text(time) + " left").orElse("");
    }
  }

  /** The reason why the last report of a replica may no longer be true. */
  public enum Staleness {
    UNREACHABLE,
    DAEMON_STOPPED,
    NOT_MONITORED,
    MONITOR_FAILED;

    public String text() {
      return switch (this) {
        case UNREACHABLE -> "no current report from the node";
        case DAEMON_STOPPED -> "the node's daemon is stopped";
        case NOT_MONITORED -> "not monitored, for example in maintenance mode";
        case MONITOR_FAILED -> "its monitor has failed";
      };
    }
  }

  /** The connection to another replica. */
  public record Peer(String name, String connection, String role, String disk) {
    public boolean isConnected() {
      return connection.equals("Connected");
    }

    public boolean isPrimary() {
      return role.equals("Primary");
    }

    public boolean isInSync() {
      return isConnected() && disk.equals("UpToDate");
    }

    /** True if StandAlone, after a split brain or a manual disconnect. DRBD will not reconnect. */
    public boolean isGivenUp() {
      return connection.equals("StandAlone");
    }
  }

  /** The replicas of all volumes, by resource name. */
  public static SortedMap<String, List<Replica>> all(NodeAttributes attributes) {
    return parseAll(attributes, words -> words);
  }

  /** The last report of each replica, even if it is stale. Never show it as the current state. */
  public static SortedMap<String, List<Replica>> lastReported(NodeAttributes attributes) {
    SortedMap<String, List<Replica>> all =
        parseAll(attributes, words -> words.replace(" " + LAST, " "));
    all.values().forEach(sides -> sides.removeIf(side -> side.role().equals("Unknown")));
    return all;
  }

  /** Renames the keys of a stale report, so that no client mistakes them for the current state. */
  public static String asStale(String words, Staleness why) {
    return "stale="
        + why
        + Stream.of(words.split(" ", -1))
            .filter(word -> !word.isEmpty())
            .map(word -> " " + (word.startsWith("resource=") ? "" : LAST) + word)
            .collect(Collectors.joining());
  }

  /** Adds the cluster's outdated mark to a report. */
  public static String asMarked(String words) {
    return words + " marked=yes";
  }

  private static SortedMap<String, List<Replica>> parseAll(
      NodeAttributes attributes, UnaryOperator<String> prepare) {
    SortedMap<String, List<Replica>> all = new TreeMap<>();
    attributes
        .nodes()
        .forEach((node, values) ->
            values.forEach((name, words) -> {
              if (name.startsWith(PREFIX)) {
                all.computeIfAbsent(name.substring(PREFIX.length()), k -> new ArrayList<>())
                    .add(read(node, prepare.apply(words)));
              }
            }));
    return all;
  }

  /** The replica of one resource on one node, from the attributes of all nodes. */
  public static Optional<Replica> of(
      Map<NodeName, SortedMap<String, String>> attributes, ResourceId resource, NodeName node) {
    return Optional.ofNullable(attributes.get(node))
        .map(values -> values.get(PREFIX + resource))
        .map(words -> read(node, words));
  }

  /** Parses the value of the attribute. */
  public static Replica read(NodeName node, String words) {
    Map<String, String> values = new LinkedHashMap<>();
    List<Peer> peers = new ArrayList<>();
    for (String word : words.split(" ", -1)) {
      int equals = word.indexOf('=');
      if (equals > 0 && word.startsWith("peer=")) {
        String[] parts = (word.substring(equals + 1) + ",,,,").split(",", -1);
        peers.add(new Peer(parts[0], parts[1], parts[2], parts[3]));
      } else if (equals > 0) {
        values.put(word.substring(0, equals), word.substring(equals + 1));
      }
    }
    String[] generation = (values.getOrDefault("generation", "") + ",").split(",", -1);
    return new Replica(
        node,
        values.getOrDefault("resource", ""),
        values.getOrDefault("role", "Unknown"),
        values.getOrDefault("disk", "Unknown"),
        values.getOrDefault("suspended", ""),
        peers,
        generation[0],
        generation[1].equals(NONE) ? "" : generation[1],
        number(values, "resync")
            .map(percent ->
                new Resync(
                    percent,
                    number(values, "resync-seconds").map(Duration::ofSeconds),
                    "RESYNC_PAUSED".equals(values.get("fault")))),
        values.getOrDefault("stalled", ""),
        values.containsKey("marked"),
        Stream.of(Staleness.values())
            .filter(why -> why.name().equals(values.get("stale")))
            .findFirst());
  }

  private static Optional<Integer> number(Map<String, String> values, String key) {
    return Optional.ofNullable(values.get(key))
        .filter(text -> text.matches("[0-9]{1,9}"))
        .map(Integer::valueOf);
  }

  Replica withMark() {
    return new Replica(
        node, device, role, disk, suspended, peers, current, bitmap, resync, stalled, true, stale);
  }

  boolean hasDisk() {
    return !anyDiskIs("Diskless") && !disk.equals("Client");
  }

  /** True if it has peers, and is connected to all of them. */
  boolean isConnected() {
    return !peers.isEmpty() && peers.stream().allMatch(Peer::isConnected);
  }

  public boolean isUpToDate() {
    return disk.equals("UpToDate");
  }

  /** True if this replica and all its peers are connected and up to date. */
  public boolean isInSync() {
    return isUpToDate() && !marked && !peers.isEmpty() && peers.stream().allMatch(Peer::isInSync);
  }

  /** True if it is in sync and completes writes. A client, such as a tiebreaker, needs no disk. */
  public boolean isHealthy() {
    return isHealthyDisk(disk)
        && !marked
        && suspended.isEmpty()
        && stalled.isEmpty()
        && !peers.isEmpty()
        && peers.stream().allMatch(peer -> peer.isConnected() && isHealthyDisk(peer.disk()));
  }

  public static boolean isHealthyDisk(String state) {
    return state.equals("UpToDate") || state.equals("Client");
  }

  /** True if this replica is promoted and completes no writes. */
  public boolean isFrozen() {
    return isPrimary() && !(suspended.isEmpty() && stalled.isEmpty());
  }

  /** The reason why a frozen replica completes no writes. */
  public String freezeCause() {
    if (suspended.contains("fencing")) {
      return "DRBD waits until the peer is fenced or marked as outdated";
    } else if (suspended.contains("no-data")) {
      return "no up-to-date replica is accessible";
    } else if (!suspended.isEmpty()) {
      return "DRBD has suspended I/O: " + suspended;
    }
    return hasHangingDisk()
        ? "the local disk does not respond"
        : "the peer does not confirm writes";
  }

  public boolean hasHangingDisk() {
    return stalled.equals("disk");
  }

  public boolean isPrimary() {
    return role.equals("Primary");
  }

  /** True if DRBD has marked a disk as Outdated, and therefore refuses to promote it. */
  public boolean isOutdated() {
    return anyDiskIs("Outdated");
  }

  /** If the disks of a replica differ, {@link #disk} has the form {@code 0:UpToDate,1:Diskless}. */
  public boolean anyDiskIs(String state) {
    return disk.equals(state) || (disk + ",").contains(":" + state + ",");
  }
}
