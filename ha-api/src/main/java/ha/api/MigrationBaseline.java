package ha.api;

import ha.model.ResourceId;
import ha.model.outage.Outage;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds the live migrations that ended in a restart, which the final status does not show. Send
 * only the resources before the request. After it, send the baseline from the first answer.
 *
 * @param since the start of the compared period
 * @param known the outages before the request. Times alone would depend on the nodes' clocks.
 */
public record MigrationBaseline(
    List<ResourceId> resources, Optional<Instant> since, List<String> known) {
  private static final Duration MAX_CLOCK_DIFFERENCE = Duration.ofHours(1);

  /**
   * The result of a comparison.
   *
   * @param baseline the request for the next comparison
   * @param interruptions one sentence for each resource that was stopped
   * @param resumed whether all of those run again
   */
  public record MigrationResult(
      MigrationBaseline baseline, List<String> interruptions, boolean resumed) {}

  public Queries.OfOutages query(Instant now) {
    return new Queries.OfOutages(
        Optional.empty(), Optional.of(since.orElse(now.minus(MAX_CLOCK_DIFFERENCE))));
  }

  public MigrationResult check(OutageReport report) {
    List<Outage> stops =
        report.outages().stream()
            .map(OutageReport.Item::outage)
            .filter(outage ->
                resources.contains(outage.service()) && !outage.frozen() && !outage.unreachable())
            .toList();
    Collection<List<Outage>> added =
        stops.stream()
            .filter(outage -> since.isPresent() && !known.contains(key(outage)))
            .collect(Collectors.groupingBy(Outage::service, TreeMap::new, Collectors.toList()))
            .values();
    return new MigrationResult(
        new MigrationBaseline(
            resources,
            Optional.of(report.since()),
            stops.stream().map(MigrationBaseline::key).toList()),
        added.stream().map(outages -> describe(outages.getFirst(), outages.getLast())).toList(),
        added.stream().allMatch(outages -> outages.getLast().resumedOn().isPresent()));
  }

  private static String key(Outage outage) {
    return outage.service() + " " + outage.began();
  }

  /** A recovery can consist of several outages. The first one has the cause. */
  private static String describe(Outage first, Outage last) {
    String result = last.resumedOn().map(node -> "was restarted on " + node).orElse("went down");
    return "%s %s instead of being migrated live: %s"
        .formatted(first.service(), result, first.why());
  }
}
