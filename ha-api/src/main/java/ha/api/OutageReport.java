package ha.api;

import ha.model.outage.Availability;
import ha.model.outage.Outage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The outages of a period, and the availability of each service.
 *
 * @param at the clock of the node that answered (UTC)
 * @param since the start of the period; later than requested if older outages are no longer kept
 * @param recording false until every node runs a version that records outages
 * @param provisional the node has no leader, so ongoing outages are derived from the last known
 *     placement
 * @param outages ordered by their start
 */
public record OutageReport(
    Instant at,
    Instant since,
    boolean recording,
    boolean provisional,
    List<Availability> services,
    List<Item> outages) {
  public OutageReport {
    services = List.copyOf(services);
    outages = List.copyOf(outages);
  }

  /**
   * An outage with the values that follow from it.
   *
   * @param why the cause in words
   * @param duration so far, if the outage has not ended
   */
  public record Item(
      Outage outage, boolean planned, String why, Duration duration, Outage.Phases phases) {
    public static Item of(Outage outage, Instant now) {
      return new Item(
          outage,
          outage.cause().isPlanned(),
          outage.why(),
          outage.duration(now),
          outage.phases(now));
    }
  }
}
