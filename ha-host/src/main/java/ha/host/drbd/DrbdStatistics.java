package ha.host.drbd;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The state and the counters of a DRBD resource. Counters are summed over its volumes; each state
 * is that of the first volume and peer that is not healthy.
 *
 * @param replication such as {@code Established}, {@code SyncTarget} or {@code VerifyS}
 * @param suspended the reasons why the I/O is suspended, separated by commas, or {@code no}
 * @param resyncSuspended the same for the resynchronization
 */
public record DrbdStatistics(
    String role,
    String disk,
    String connection,
    String peerRole,
    String peerDisk,
    String replication,
    long sizeKib,
    long outOfSyncKib,
    long readKib,
    String suspended,
    String resyncSuspended,
    IoCounters io) {
  private static final Pattern COUNTER = Pattern.compile("[0-9]{1,15}");
  private static final Set<String> HEALTHY =
      Set.of(DrbdState.UP_TO_DATE, "Connected", "Established", "no");

  /**
   * The numbers of pending requests, and counters that change whenever data is transferred.
   *
   * @param userPending requests from the user of the DRBD device, such as a VM
   */
  public record IoCounters(
      long userPending, long diskPending, long peerPending, long diskProgress, long peerProgress) {}

  /** Empty if the resource does not exist in the kernel. */
  public static Optional<DrbdStatistics> parse(String resource, String output) {
    return parse(resource, output, _ -> true);
  }

  /** Includes only the volumes whose number is {@code wanted}. */
  public static Optional<DrbdStatistics> parse(
      String resource, String output, IntPredicate wanted) {
    Map<String, String> states = new HashMap<>();
    Map<String, Long> counters = new HashMap<>();
    for (String line : output.lines().toList()) {
      List<String> words = Events2.words(line);
      Map<String, String> values = Events2.values(words);
      if (words.size() > 2
          && resource.equals(values.get("name"))
          && Events2.concerns(values, wanted)) {
        values.forEach((key, value) -> {
          states.merge(
              words.get(1) + " " + key,
              value,
              (first, next) -> HEALTHY.contains(first) ? next : first);
          if (COUNTER.matcher(value).matches()) {
            counters.merge(key, Long.parseLong(value), Long::sum);
          }
        });
      }
    }
    return Optional.ofNullable(states.get("resource role"))
        .map(role ->
            new DrbdStatistics(
                role,
                states.getOrDefault("device disk", "Diskless"),
                states.getOrDefault("connection connection", "StandAlone"),
                states.getOrDefault("connection role", "Unknown"),
                states.getOrDefault("peer-device peer-disk", "DUnknown"),
                states.getOrDefault("peer-device replication", "Off"),
                counters.getOrDefault("size", 0L),
                counters.getOrDefault("out-of-sync", 0L),
                counters.getOrDefault("read", 0L),
                states.getOrDefault("resource suspended", "no"),
                states.getOrDefault("peer-device resync-suspended", "no"),
                new IoCounters(
                    sum(counters, "upper-pending"),
                    sum(counters, "lower-pending"),
                    sum(counters, "pending"),
                    sum(counters, "read", "written"),
                    sum(counters, "sent", "received"))));
  }

  /** The minor of each volume of the resource, by volume number. */
  public static SortedMap<Integer, Integer> minors(String resource, String output) {
    SortedMap<Integer, Integer> minors = new TreeMap<>();
    try {
      Events2.read(resource, output).stream()
          .flatMap(state -> state.volumes().stream())
          .forEach(volume -> minors.put(volume.number(), volume.minor()));
    } catch (IllegalArgumentException e) {
      // Incomplete output proves no minor.
    }
    return minors;
  }

  private static long sum(Map<String, Long> counters, String... names) {
    return Stream.of(names).mapToLong(name -> counters.getOrDefault(name, 0L)).sum();
  }

  /** True if a resource in the output of {@link DrbdDriver#statistics} holds its I/O back. */
  public static boolean isAnySuspended(String output) {
    return output
        .lines()
        .map(line -> Events2.values(Events2.words(line)).getOrDefault("suspended", "no"))
        .anyMatch(reason -> !reason.equals("no"));
  }

  public boolean isSuspended() {
    return !suspended.equals("no");
  }

  /** True if the I/O is suspended because no disk is up to date, and not also for fencing. */
  public boolean waitsOnlyForData() {
    return suspended.equals("no-data");
  }

  /** {@code reason} is {@code user}, {@code peer} or {@code dependency}. */
  public boolean isResyncPausedBy(String reason) {
    return resyncSuspended.contains(reason);
  }

  public boolean isPrimary() {
    return role.equals("Primary");
  }

  public boolean isConnected() {
    return connection.equals("Connected");
  }

  public boolean isDiskless() {
    return disk.equals("Diskless");
  }

  public boolean isPeerUpToDate() {
    return isConnected() && peerDisk.equals(DrbdState.UP_TO_DATE);
  }

  /** True if both replicas are up to date, and no resynchronization or verification is running. */
  public boolean isInSync() {
    return disk.equals(DrbdState.UP_TO_DATE)
        && isPeerUpToDate()
        && replication.equals("Established");
  }

  public boolean isResyncing() {
    return replication.startsWith("Sync") || replication.startsWith("PausedSync");
  }

  public boolean isVerifying() {
    return replication.startsWith("Verify");
  }

  /** The share of the volume that is in sync, rounded down. */
  public int percentInSync() {
    return sizeKib == 0 ? 0 : Math.clamp(100 * (sizeKib - outOfSyncKib) / sizeKib, 0, 100);
  }
}
