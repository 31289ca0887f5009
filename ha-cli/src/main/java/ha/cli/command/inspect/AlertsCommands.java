package ha.cli.command.inspect;

import ha.api.AlertTest;
import ha.api.Endpoints;
import ha.api.NodeAlerts;
import ha.api.Queries;
import ha.cli.Context;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Table;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.key.Spelling;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The commands that set up, show and test alert delivery. */
public record AlertsCommands(Context context) {
  public CommandLine group() {
    return new CommandLine(new Show())
        .addSubcommand(new SetUpAlertsCommand(context))
        .addSubcommand(new Test());
  }

  /** {@code hactl alerts}. */
  @Command(
      name = "alerts",
      description = {
        "Show the alert recipients, their queued alerts and their last delivery.",
        "Exits with code 1 if delivery to a recipient is failing."
      })
  private final class Show implements Callable<Integer> {
    @Override
    public Integer call() {
      AlertQuery survey =
          AlertQuery.of(context, Endpoints.NODE_ALERTS, Queries.OfNode::new, Duration.ZERO);
      context.show(
          survey,
          page -> {
            if (survey.names().isEmpty()) {
              page.remark("No alert recipients are configured. For email, run: hactl alerts setup");
            }
            survey.names().forEach(name -> recipient(name, survey, page));
            survey.nodes().stream()
                .filter(NodeAlerts::sends)
                .forEach(node -> page.remark(node.node() + " sends the cluster's alerts."));
            survey.silentOnto(page);
          });
      return survey.exitCode();
    }

    private static void recipient(String name, AlertQuery survey, Page page) {
      SortedMap<NodeName, NodeAlerts.Recipient> all = survey.of(name);
      NodeAlerts.Recipient any = all.firstEntry().getValue();
      boolean fails = all.values().stream().anyMatch(one -> one.failure().isPresent());
      page.add(
          fails ? Line.BAD : Line.of(Tone.GOOD, "● "),
          Line.of(Tone.STRONG, name).plus("  " + any.channel()));
      Table table = Table.of(2);
      row(
          table,
          "events",
          any.kinds().stream().map(Spelling::of).collect(Collectors.joining(", ")));
      Instant now = survey.nodes().getFirst().at();
      row(
          table,
          "last sent",
          all.entrySet().stream()
              .filter(one -> one.getValue().delivered().isPresent())
              .max(Comparator.comparing(one -> one.getValue().delivered().orElseThrow()))
              .map(one ->
                  Times.ago(one.getValue().delivered().orElseThrow(), now)
                      + " from "
                      + one.getKey())
              .orElse("nothing since the daemons started"));
      row(
          table,
          "pending",
          Integer.toString(all.values().stream().mapToInt(NodeAlerts.Recipient::pending).sum()));
      int open = all.values().stream().mapToInt(NodeAlerts.Recipient::open).max().orElse(0);
      if (open > 0) {
        row(table, "open", Phrases.counted(open, "problem"));
      }
      long dropped = all.values().stream().mapToLong(NodeAlerts.Recipient::dropped).sum();
      if (dropped > 0) {
        row(table, "dropped", Long.toString(dropped));
      }
      all.forEach((node, one) ->
          one.failure()
              .ifPresent(why ->
                  table.row(Line.of(Tone.BAD, "fails"), Line.of("from " + node + ": " + why))));
      table.onto(page, 4);
    }

    private static void row(Table table, String what, String value) {
      table.row(Line.of(Tone.FAINT, what), Line.of(value));
    }
  }

  /** {@code hactl alerts test}. */
  @Command(
      name = "test",
      description = {
        "Send a test alert from every node to every recipient. All nodes are tested, because any"
            + " node may have to send real alerts.",
        "Exits with code 1 if a test alert is not accepted, or if the local mailer cannot route it."
      })
  private final class Test implements Callable<Integer> {
    @Parameters(arity = "0..1", paramLabel = "ALERT", description = "Send only to this recipient.")
    private @Nullable String name;

    @Override
    public Integer call() {
      AlertQuery survey =
          AlertQuery.of(
              context,
              Endpoints.TEST_ALERTS,
              node -> new AlertTest(node, Optional.ofNullable(name)),
              context.grace());
      context.show(
          survey,
          page -> {
            Table table = Table.of(3);
            for (String recipient : survey.names()) {
              survey
                  .of(recipient)
                  .forEach((node, one) ->
                      table.row(
                          (one.failure().isEmpty() ? Line.GOOD : Line.BAD)
                              .plus(Tone.STRONG, recipient),
                          Line.of("from " + node),
                          Line.of(
                              one.failure().or(one::result).orElse("accepted: " + one.channel()))));
            }
            table.onto(page, 0);
            survey.silentOnto(page);
          });
      return survey.exitCode();
    }
  }
}
