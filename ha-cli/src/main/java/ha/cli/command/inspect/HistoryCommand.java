package ha.cli.command.inspect;

import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.HistoryPage;
import ha.api.Queries;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.support.SimilarNames;
import ha.cli.command.support.TimeArguments;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.HistoryEvent;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl history}. */
@Command(
    name = "history",
    description = "Show the cluster's events: failures, outages, fences and changes.")
public final class HistoryCommand implements Callable<Integer> {

  private final Context context;

  @Parameters(
      arity = "0..1",
      paramLabel = "RESOURCE|NODE",
      description = "Show only the events of this resource or node.")
  private String name = "";

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description = "Show events from this time on, such as 2h, 02:00 or 2026-01-31T02:00.")
  private @Nullable String since;

  @Option(names = "--until", paramLabel = "TIME", description = "Show events up to this time.")
  private @Nullable String until;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Show only the newest N events (default: " + HistoryPage.USUAL_LIMIT + ").")
  private @Nullable Integer limit;

  public HistoryCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    Session session = new Session(context);
    Optional<Instant> from =
        Optional.ofNullable(since).map(text -> TimeArguments.back(text, context));
    HistoryPage history =
        until == null
            ? session.ask(Endpoints.HISTORY, query(session, from, Optional.ofNullable(limit)))
            : upTo(end(until, from), query(session, from, Optional.of(Integer.MAX_VALUE)), session);
    // Omit the severity, because scripts recognize known events by comparing all fields.
    List<HistoryEvent> plain = history.events().stream().map(HistoryEvent::withoutGravity).toList();
    context.show(new HistoryPage(plain, history.more()), page -> show(page, history));
    return ExitCode.OK;
  }

  private void show(Page page, HistoryPage history) {
    List<HistoryEvent> events =
        history.events().stream()
            .filter(event -> context.wide() || !event.describesInternals())
            .toList();
    if (events.isEmpty()) {
      page.remark("No events.");
    }
    for (int i = 0; i < events.size(); i++) {
      int first = i;
      while (i + 1 < events.size() && events.get(i + 1).text().equals(events.get(first).text())) {
        i++;
      }
      show(page, events.get(first), i - first, events.get(i));
    }
    if (history.more()) {
      page.remark("Older events are not shown. Use --limit N or --until TIME to see them.");
    }
  }

  private void show(Page page, HistoryEvent event, int more, HistoryEvent last) {
    Line when = Line.of(Tone.FAINT, Times.moment(event.at(), context.zone()) + "  ");
    Line text = Line.of(event.text());
    if (!event.author().isEmpty() && !event.author().equals("cluster")) {
      text = text.plus(Tone.FAINT, "  by " + event.author());
    }
    if (more > 0) {
      String until = Times.clock(last.at(), context.zone());
      text = text.plus(Tone.FAINT, "  (" + more + " more until " + until + ")");
    }
    if (context.wide() && event.code().isPresent()) {
      text = text.plus(Tone.FAINT, "  [" + event.code().get() + "]");
    }
    page.add(when, text);
  }

  /** Supports overnight ranges, such as {@code --since 22:00 --until 06:00}, even before 06:00. */
  private Instant end(String text, Optional<Instant> from) {
    Instant end = TimeArguments.back(text, context);
    return from.filter(end::isBefore).isPresent() ? TimeArguments.ahead(text, context) : end;
  }

  /** Applies the end time and then the limit locally, because the daemon has no end time filter. */
  private HistoryPage upTo(Instant end, Queries.OfHistory query, Session session) {
    List<HistoryEvent> events =
        session.ask(Endpoints.HISTORY, query).events().stream()
            .filter(event -> !event.at().isAfter(end))
            .toList();
    return HistoryPage.newest(events, limit == null ? HistoryPage.USUAL_LIMIT : limit);
  }

  private Queries.OfHistory query(Session session, Optional<Instant> from, Optional<Integer> most) {
    if (name.isEmpty()) {
      return new Queries.OfHistory(Optional.empty(), Optional.empty(), from, most);
    }
    ClusterStatus status = session.status();
    boolean node = SimilarNames.nodes(status).contains(name);
    if (!node && !SimilarNames.resources(status).contains(name)) {
      throw SimilarNames.notFound(name, status);
    }
    return new Queries.OfHistory(
        node ? Optional.empty() : Optional.of(new ResourceId(name)),
        node ? Optional.of(new NodeName(name)) : Optional.empty(),
        from,
        most);
  }
}
