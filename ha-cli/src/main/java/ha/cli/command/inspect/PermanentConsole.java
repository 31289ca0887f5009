package ha.cli.command.inspect;

import ha.api.ApiError;
import ha.api.ClusterStatus;
import ha.api.ConsoleMessages.ConsoleSetting;
import ha.api.ConsoleMessages.ConsoleSwitch;
import ha.api.ConsoleMessages.NodeConsole;
import ha.api.Endpoints;
import ha.api.NodeStatus;
import ha.api.Queries;
import ha.api.Reply;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Tone;
import ha.model.NodeName;
import ha.model.snapshot.Standing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs {@code hactl console --enable} or {@code --disable}, and reports the state of each server.
 */
record PermanentConsole(Context context, Session session) {
  private static final int MAX_QUERIES = 25;
  private static final Duration BETWEEN_QUERIES = Duration.ofMillis(200);

  /**
   * The JSON output.
   *
   * @param missing the servers whose state is unknown, with the reason
   */
  private record ConsoleReport(
      boolean enabled,
      boolean changed,
      List<NodeConsole> nodes,
      SortedMap<NodeName, String> missing) {}

  int set(ConsoleSwitch request) {
    ConsoleSetting setting = session.ask(Endpoints.ENABLE_CONSOLE, request);
    ClusterStatus status = session.status();
    List<NodeConsole> nodes = new ArrayList<>();
    SortedMap<NodeName, String> missing = new TreeMap<>();
    for (NodeStatus node : status.nodes()) {
      if (status.witnesses().contains(node.name())) {
        continue;
      } else if (node.standing() != Standing.MEMBER) {
        missing.put(node.name(), "it is offline, and applies the setting when it rejoins");
        continue;
      }
      switch (query(node.name(), setting.enabled())) {
        case Reply.Done<NodeConsole>(NodeConsole console) -> nodes.add(console);
        case Reply.Failed<NodeConsole>(ApiError error) -> missing.put(node.name(), error.message());
      }
    }
    ConsoleReport report = new ConsoleReport(setting.enabled(), setting.changed(), nodes, missing);
    context.show(report, page -> describe(report, page));
    return ExitCode.OK;
  }

  /** A server learns of the change a moment after the leader. */
  private Reply<NodeConsole> query(NodeName node, boolean enabled) {
    for (int i = 1; ; i++) {
      Reply<NodeConsole> reply =
          session.attempt(Endpoints.NODE_CONSOLE, new Queries.OfNode(node), context.grace());
      if (i == MAX_QUERIES || reply.done().filter(c -> c.enabled() != enabled).isEmpty()) {
        return reply;
      }
      LockSupport.parkNanos(BETWEEN_QUERIES.toNanos());
    }
  }

  private static void describe(ConsoleReport report, Page page) {
    if (!report.enabled()) {
      page.add(Line.GOOD, "the web console opens only for a login link");
    } else if (report.missing().isEmpty()
        && report.nodes().stream().noneMatch(node -> node.urls().isEmpty())) {
      page.add(Line.GOOD, "the web console is enabled, and stays open on every server");
    } else {
      page.add(
          Line.WARNING, "the web console is enabled, but is not known to be open on every server");
    }
    for (NodeConsole node : report.nodes()) {
      if (report.enabled() && node.urls().isEmpty()) {
        String why =
            node.problem().isEmpty() ? "it has not applied the setting yet" : node.problem();
        page.gap().add(Line.WARNING, "the console of " + node.node() + " is closed: " + why);
      } else if (report.enabled()) {
        page.heading(node.node().value());
        node.urls().forEach(url -> page.exactly(Line.of("  " + url)));
        page.exactly(Line.of(Tone.FAINT, "  SHA-256 " + node.fingerprint()));
      } else if (!node.urls().isEmpty()) {
        page.add(
            Line.WARNING,
            "the console of "
                + node.node()
                + " is still open, because of a login link or 'console: always' in had.yaml");
      }
    }
    report
        .missing()
        .forEach((node, why) ->
            page.gap().add(Line.WARNING, "the console of " + node + " was not checked: " + why));
    if (report.enabled()) {
      page.gap().add("Allow the service had-console in the firewall. To log in, create a token:");
      page.exactly(Line.of("  hactl token create NAME --role operator"));
    }
  }
}
