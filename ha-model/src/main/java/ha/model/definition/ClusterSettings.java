package ha.model.definition;

import ha.model.Durations;
import ha.model.key.Keys;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * What membership needs to know of the cluster.
 *
 * @param name told in every datagram; nodes of another name are refused
 * @param heartbeat how often a node says that it lives
 * @param detection silence after which a node is lost; at least five heartbeats
 * @param lease how long a confirmation of membership is good for; shorter than {@code detection},
 *     so that a node knows that it is out before the others act
 * @param port UDP port of the links
 * @param startupWait how long nodes wait for each other at a cold start before unseen ones count as
 *     lost
 * @param fenceDelay two nodes that lost each other: how long the side with the lower claim waits
 *     before it fences
 * @param writtenFenceDelay the same if the configuration sets it; empty if it is the default
 * @param lastMan whether a node that was last, with its peer confirmed off, may lead alone; only
 *     tests switch it off
 * @param bounds within which the cluster chooses, beginning with {@code detection}; empty: it stays
 */
public record ClusterSettings(
    String name,
    Duration heartbeat,
    Duration detection,
    Duration lease,
    int port,
    Duration startupWait,
    Duration fenceDelay,
    Optional<Duration> writtenFenceDelay,
    boolean lastMan,
    Optional<DetectionBounds> bounds) {
  /** Up to so many nodes each tells every other everything at once; more have to be sparing. */
  public static final int FEW_NODES = 5;

  /** Keys that leave the cluster a choice. */
  public static final List<String> BOUNDS =
      List.of("detection-least", "detection-most", "detection-patience");

  /**
   * Keys that depend on each other; who writes one of them, and no bound, keeps all as they are.
   */
  public static final List<String> TIMES = List.of("heartbeat", "detection", "lease");

  /** Times that the protocol multiplies. A longer value is read as this maximum. */
  public static final SortedMap<String, Duration> MAXIMUM =
      Collections.unmodifiableSortedMap(
          new TreeMap<>(
              Map.of(
                  "heartbeat", Duration.ofHours(1),
                  "lease", Duration.ofHours(12),
                  "detection", Duration.ofDays(1),
                  "detection-least", Duration.ofDays(1),
                  "detection-most", Duration.ofDays(1),
                  "fence-delay", Duration.ofDays(365))));

  private static final Duration FENCE_DELAY_IN_FORMAT_4 = Duration.ofSeconds(1);
  private static final int MIN_HEARTBEATS_PER_FENCE_DELAY = 15;

  /** What holds where only the name is written. */
  public static ClusterSettings named(String name) {
    return of(name, key -> Optional.empty());
  }

  /** The settings of which {@code written} tells the values, by their keys. */
  public static ClusterSettings of(String name, Function<String, Optional<String>> written) {
    Keys keys = DefinitionKeys.of("cluster");
    UnaryOperator<String> text = key -> written.apply(key).or(keys.get(key)::usual).orElseThrow();
    Function<String, Duration> value =
        key ->
            Durations.min(
                Durations.parse(text.apply(key)), MAXIMUM.getOrDefault(key, Durations.MAX));
    Function<String, Optional<Duration>> time =
        key -> written.apply(key).map(_ -> value.apply(key));
    Duration usual = value.apply("detection");
    Optional<DetectionBounds> bounds = bounds(time, usual);
    Duration detection =
        time.apply("detection").or(() -> bounds.map(b -> b.clamp(usual))).orElse(usual);
    Duration heartbeat = value.apply("heartbeat");
    // Two nodes detect a split some heartbeats apart, so a slow heartbeat needs a longer delay.
    Duration minDefaultDelay = heartbeat.multipliedBy(MIN_HEARTBEATS_PER_FENCE_DELAY);
    return new ClusterSettings(
        name,
        heartbeat,
        detection,
        bounds.filter(DetectionBounds::leaveChoice).isPresent()
            ? DetectionBounds.leaseOf(detection)
            : value.apply("lease"),
        Integer.parseInt(text.apply("port")),
        value.apply("startup-wait"),
        time.apply("fence-delay")
            .orElse(Durations.max(value.apply("fence-delay"), minDefaultDelay)),
        time.apply("fence-delay"),
        Boolean.parseBoolean(text.apply("last-man")),
        bounds);
  }

  private static Optional<DetectionBounds> bounds(
      Function<String, Optional<Duration>> time, Duration detection) {
    DetectionBounds usual = DetectionBounds.USUAL;
    boolean timed = TIMES.stream().anyMatch(key -> time.apply(key).isPresent());
    if (BOUNDS.stream().allMatch(key -> time.apply(key).isEmpty())) {
      return timed ? Optional.empty() : Optional.of(usual);
    }
    Optional<Duration> least = time.apply("detection-least");
    Optional<Duration> most = time.apply("detection-most");
    // A bound that is not written gives way to one that is.
    List<Duration> lower = List.of(timed ? detection : usual.least(), most.orElse(detection));
    List<Duration> upper = List.of(timed ? detection : usual.most(), least.orElse(detection));
    return Optional.of(
        new DetectionBounds(
            least.orElse(Collections.min(lower)),
            most.orElse(Collections.max(upper)),
            time.apply("detection-patience").orElse(usual.patience()),
            true));
  }

  /** The fence delay until every node has been upgraded from format 4 or older. */
  public Duration fenceDelayInFormat4() {
    return writtenFenceDelay.orElse(FENCE_DELAY_IN_FORMAT_4);
  }

  /** Between which times the detection stays; they are equal where it is fixed. */
  public DetectionBounds range() {
    return bounds.orElseGet(
        () -> new DetectionBounds(detection, detection, DetectionBounds.USUAL.patience(), false));
  }

  /** The same with the times that the cluster has chosen. */
  public ClusterSettings with(Duration chosen, Duration itsLease) {
    return new ClusterSettings(
        name,
        heartbeat,
        chosen,
        itsLease,
        port,
        startupWait,
        fenceDelay,
        writtenFenceDelay,
        lastMan,
        bounds);
  }
}
