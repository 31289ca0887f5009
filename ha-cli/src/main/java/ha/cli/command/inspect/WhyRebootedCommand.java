package ha.cli.command.inspect;

import ha.api.Endpoints;
import ha.api.LastEnd;
import ha.api.LastEnd.Known;
import ha.api.Queries;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.text.Line;
import ha.cli.text.Table;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.NodeName;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code hactl why-rebooted}. */
@Command(
    name = "why-rebooted",
    description = "Show why a node last rebooted or its daemon last stopped, with the evidence.")
public final class WhyRebootedCommand implements Callable<Integer> {
  private final Context context;

  @Parameters(paramLabel = "NODE", arity = "0..1", description = "The node (default: this node).")
  private @Nullable NodeName node;

  public WhyRebootedCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    Session session = new Session(context);
    NodeName about = node == null ? session.here() : node;
    LastEnd end = session.ask(Endpoints.WHY_REBOOTED, new Queries.OfNode(about));
    context.show(
        end,
        page -> {
          Line when =
              end.at()
                  .map(at -> Line.of(Tone.FAINT, Times.moment(at, context.zone()) + "  "))
                  .orElse(Line.of(""));
          page.add(when, Line.of(tone(end.cause()), end.verdict()));
          if (!end.known().isEmpty()) {
            page.heading("Evidence");
            Table table = Table.of(3);
            for (Known known : end.known()) {
              table.row(
                  Line.of(Tone.FAINT, Times.moment(known.at(), context.zone())),
                  Line.of(
                      Tone.FAINT,
                      known.source().equals(Known.CLUSTER_LOG) ? "history" : known.source()),
                  Line.of(known.text()));
            }
            table.onto(page, 2);
          }
        });
    return ExitCode.OK;
  }

  private static Tone tone(LastEnd.Cause cause) {
    return switch (cause) {
      case NONE, ORDERLY -> Tone.GOOD;
      case FENCED, WATCHDOG, KILLED, LOST, UNKNOWN -> Tone.WARNING;
      case BUG -> Tone.BAD;
    };
  }
}
