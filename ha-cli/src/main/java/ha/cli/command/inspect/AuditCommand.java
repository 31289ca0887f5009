package ha.cli.command.inspect;

import ha.api.ApiError;
import ha.api.AuditEntry;
import ha.api.AuditPage;
import ha.api.Endpoints;
import ha.api.NodeStatus;
import ha.api.Queries;
import ha.api.Reply;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.support.TimeArguments;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.NodeName;
import ha.model.key.Spelling;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hactl audit}. */
@Command(
    name = "audit",
    description =
        "Show the audit log: changes and refused requests, with user, role, origin and reason.")
public final class AuditCommand implements Callable<Integer> {

  private final Context context;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description = "Show entries since this time, such as 2h, 02:00 or 2026-01-31T02:00.")
  private @Nullable String since;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Show the latest N entries (default: " + AuditPage.USUAL_LIMIT + ").")
  private int limit = AuditPage.USUAL_LIMIT;

  /**
   * The merged audit logs of all nodes.
   *
   * @param missing the nodes whose log could not be read, with the reason
   */
  private record Gathered(
      List<AuditEntry> entries, boolean more, SortedMap<NodeName, String> missing) {}

  public AuditCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    Gathered audit = gather(new Session(context));
    context.show(
        audit,
        page -> {
          if (audit.more()) {
            page.remark("Older entries exist. Use --limit N to see more.");
          } else if (audit.entries().isEmpty()) {
            page.remark("There are no changes and no refused requests.");
          }
          audit.entries().forEach(entry -> show(page, entry));
          audit
              .missing()
              .forEach((node, why) ->
                  page.add(Line.WARNING, "the audit log of " + node + " is missing: " + why));
        });
    return ExitCode.OK;
  }

  private Gathered gather(Session session) {
    Optional<Instant> from =
        Optional.ofNullable(since).map(text -> TimeArguments.back(text, context));
    Function<NodeName, Queries.OfAudit> query =
        node -> new Queries.OfAudit(node, from, Optional.of(limit));
    NodeName here = session.here();
    List<AuditPage> pages =
        new ArrayList<>(List.of(session.ask(Endpoints.AUDIT, query.apply(here))));
    SortedMap<NodeName, String> missing = new TreeMap<>();
    for (NodeStatus node : session.status().nodes()) {
      if (node.name().equals(here)) {
        continue;
      } else if (node.version().isEmpty()) {
        missing.put(node.name(), "its daemon is unreachable");
        continue;
      }
      switch (session.attempt(Endpoints.AUDIT, query.apply(node.name()))) {
        case Reply.Done<AuditPage>(AuditPage page) -> pages.add(page);
        case Reply.Failed<AuditPage>(ApiError error) -> missing.put(node.name(), error.message());
      }
    }
    AuditPage all =
        AuditPage.newest(pages.stream().flatMap(page -> page.entries().stream()), limit);
    boolean more = all.more() || pages.stream().anyMatch(AuditPage::more);
    return new Gathered(all.entries(), more, missing);
  }

  private void show(Page page, AuditEntry entry) {
    Line result =
        switch (entry.result()) {
          case ALLOWED -> Line.of(Tone.GOOD, "allowed  ");
          case REFUSED -> Line.of(Tone.BAD, "refused  ");
          case FAILED -> Line.of(Tone.WARNING, "failed   ");
        };
    String who =
        (entry.user().isEmpty() ? "somebody" : entry.user())
            + entry.role().map(role -> " as " + Spelling.of(role)).orElse("")
            + " at "
            + entry.node()
            + entry.browser().map(address -> "'s console from " + address).orElse("'s socket");
    Line text = Line.of(who + ": " + entry.what());
    if (!entry.reason().isEmpty()) {
      text = text.plus(" \"" + entry.reason() + "\"");
    }
    if (!entry.detail().isEmpty()) {
      text = text.plus(Tone.FAINT, " (" + entry.detail() + ")");
    }
    page.add(
        Line.of(Tone.FAINT, Times.moment(entry.at(), context.zone()) + "  ").plus(result), text);
  }
}
