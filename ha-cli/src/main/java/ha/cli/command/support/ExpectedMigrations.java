package ha.cli.command.support;

import ha.api.Endpoints;
import ha.api.OutageReport;
import ha.api.PlanSummary;
import ha.api.Queries;
import ha.api.Reply;
import ha.cli.Session;
import ha.model.ResourceId;
import ha.model.key.Spelling;
import ha.model.outage.Outage;
import ha.model.plan.Decision;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The live migrations that a preview has announced. The final status looks the same after a live
 * migration and after a restart, but only a restart is recorded as an outage.
 */
public final class ExpectedMigrations {
  static final ExpectedMigrations NONE =
      new ExpectedMigrations(
          List.of(), new Queries.OfOutages(Optional.empty(), Optional.empty()), List.of());

  /** The nodes' clocks may differ, so new outages are found by comparing two reports. */
  private static final Duration MAX_CLOCK_DIFFERENCE = Duration.ofHours(1);

  private final List<String> resources;
  private final Queries.OfOutages query;
  private final List<OutageReport.Item> earlier;

  private ExpectedMigrations(
      List<String> resources, Queries.OfOutages query, List<OutageReport.Item> earlier) {
    this.resources = resources;
    this.query = query;
    this.earlier = earlier;
  }

  /** Call this before the request is sent. A daemon that reports no outages does not prevent it. */
  static ExpectedMigrations of(PlanSummary plan, Session session, Instant now) {
    List<String> resources =
        plan.steps().stream()
            .filter(step -> step.action().equals(Spelling.of(Decision.Kind.MIGRATE)))
            .map(PlanSummary.Step::subject)
            .toList();
    Queries.OfOutages query =
        new Queries.OfOutages(Optional.empty(), Optional.of(now.minus(MAX_CLOCK_DIFFERENCE)));
    return !resources.isEmpty()
            && session.attempt(Endpoints.OUTAGES, query) instanceof Reply.Done<OutageReport> done
        ? new ExpectedMigrations(resources, query, done.answer().outages())
        : NONE;
  }

  /**
   * Reports the resources that were stopped in the meantime.
   *
   * @param required false if the request has another goal, which a restart also achieves
   */
  Verdict check(Verdict verdict, Session session, boolean required) {
    if (resources.isEmpty()) {
      return verdict;
    }
    Map<ResourceId, List<Outage>> stops = new TreeMap<>();
    for (OutageReport.Item item : session.ask(Endpoints.OUTAGES, query).outages()) {
      Outage outage = item.outage();
      boolean keptRunning = outage.frozen() || outage.unreachable();
      if (resources.contains(outage.service().value()) && !keptRunning && isNew(outage)) {
        stops.computeIfAbsent(outage.service(), _ -> new ArrayList<>()).add(outage);
      }
    }
    if (stops.isEmpty()) {
      return verdict;
    }
    List<String> texts = new ArrayList<>();
    stops.values().forEach(outages -> texts.add(describe(outages.getFirst(), outages.getLast())));
    boolean resumed =
        stops.values().stream().allMatch(outages -> outages.getLast().resumedOn().isPresent());
    if (verdict.ok() && resumed && !required) {
      return new Verdict(true, verdict.text() + "; warning: " + String.join("; ", texts));
    }
    if (!verdict.ok()) {
      texts.add(verdict.text());
    }
    return new Verdict(false, String.join("; ", texts), verdict.causes());
  }

  private boolean isNew(Outage outage) {
    return earlier.stream()
        .map(OutageReport.Item::outage)
        .noneMatch(
            old -> old.service().equals(outage.service()) && old.began().equals(outage.began()));
  }

  /** A recovery can consist of several outages. The first one has the cause. */
  private static String describe(Outage first, Outage last) {
    String result = last.resumedOn().map(node -> "was restarted on " + node).orElse("went down");
    return "%s %s instead of being migrated live: %s"
        .formatted(first.service(), result, first.why());
  }
}
