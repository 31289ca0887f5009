package ha.model.outage;

import ha.model.ResourceId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * How available a service was during a period.
 *
 * @param observed the part of the period for which the cluster has records of the service
 * @param failures the number of unplanned outages
 * @param downtime the time of the unplanned outages within the period
 * @param interruptions the number of planned interruptions
 */
public record Availability(
    ResourceId service,
    boolean down,
    Duration observed,
    int failures,
    Duration downtime,
    int interruptions,
    Duration plannedDowntime) {
  /** The period of the metrics, and the default of {@code hactl outages}. */
  public static final Duration DEFAULT_PERIOD = Duration.ofDays(30);

  /** The share of the observed time without an unplanned outage, from 0 to 1. */
  public double ratio() {
    return observed.toMillis() == 0
        ? (down && failures > 0 ? 0 : 1)
        : Math.max(0, 1 - (double) downtime.toMillis() / observed.toMillis());
  }

  /** One for each service, by name. */
  public static List<Availability> of(OutageLog log, Instant since, Instant now) {
    Instant from = later(since, log.droppedUntil().orElse(since));
    Map<ResourceId, List<Outage>> outages =
        log.since(from).stream().collect(Collectors.groupingBy(Outage::service));
    List<Availability> all = new ArrayList<>();
    log.services()
        .forEach((name, service) ->
            all.add(
                of(
                    name,
                    outages.getOrDefault(name, List.of()),
                    later(from, service.trackedSince()),
                    now)));
    return all;
  }

  private static Availability of(
      ResourceId service, List<Outage> outages, Instant from, Instant now) {
    List<Outage> failures = outages.stream().filter(o -> !o.cause().isPlanned()).toList();
    List<Outage> planned = outages.stream().filter(o -> o.cause().isPlanned()).toList();
    return new Availability(
        service,
        outages.stream().anyMatch(Outage::ongoing),
        Duration.between(from, later(from, now)),
        failures.size(),
        total(failures, from, now),
        planned.size(),
        total(planned, from, now));
  }

  private static Duration total(List<Outage> outages, Instant from, Instant now) {
    return outages.stream()
        .map(outage -> outage.beganAt(later(from, outage.began())).duration(now))
        .reduce(Duration.ZERO, Duration::plus);
  }

  private static Instant later(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }
}
