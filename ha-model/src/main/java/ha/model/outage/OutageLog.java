package ha.model.outage;

import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.ResourceId;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Where each service runs, and its outages. This is part of the cluster state.
 *
 * @param ongoing by service
 * @param ended in the order in which they ended; the newest {@value #ENDED_KEPT}
 * @param droppedUntil the end of the newest outage that no longer fits into {@code ended}
 */
public record OutageLog(
    SortedMap<ResourceId, Service> services,
    SortedMap<ResourceId, Outage> ongoing,
    List<Outage> ended,
    Optional<Instant> droppedUntil) {
  /** The first format of the cluster in which outages are recorded. */
  public static final int FORMAT = 5;

  static final int ENDED_KEPT = 2000;

  public static final OutageLog EMPTY =
      new OutageLog(new TreeMap<>(), new TreeMap<>(), List.of(), Optional.empty());

  /**
   * The last known placement of a service.
   *
   * @param nodes empty if it is down or stopped
   * @param trackedSince when the cluster first recorded it
   * @param changedAt when it last started, moved or stopped
   */
  public record Service(List<NodeName> nodes, Instant trackedSince, Instant changedAt) {
    public Service {
      nodes = List.copyOf(nodes);
    }
  }

  public OutageLog {
    services = FixedMap.copyOf(services);
    ongoing = FixedMap.copyOf(ongoing);
    ended = List.copyOf(ended);
  }

  /** The nodes on which the service was last known to run. */
  public List<NodeName> nodes(ResourceId service) {
    Service known = services.get(service);
    return known == null ? List.of() : known.nodes();
  }

  /** The outages that were not over at {@code since}, ordered by their start. */
  public List<Outage> since(Instant since) {
    return Stream.concat(ended.stream(), ongoing.values().stream())
        .filter(outage -> outage.ended().map(since::isBefore).orElse(true))
        .sorted(Comparator.comparing(Outage::began))
        .toList();
  }
}
