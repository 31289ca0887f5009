package ha.cli.command;

import ha.api.AlertTest;
import ha.api.Endpoints;
import ha.cli.Context;
import ha.cli.text.Line;
import ha.cli.text.Table;
import ha.cli.text.Tone;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code hactl alerts test}. */
@Command(
    name = "test",
    description = {
      "Has every node send a test to every recipient, for any of them may have to send one night.",
      "Exits with 1 if one is not delivered."
    })
final class AlertsTestCommand implements Callable<Integer> {
  private final Context context;

  @Parameters(arity = "0..1", paramLabel = "ALERT", description = "Only to this recipient.")
  private @Nullable String name;

  AlertsTestCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    AlertSurvey survey =
        AlertSurvey.of(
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
                        Line.of(one.failure().orElse("delivered: " + one.channel()))));
          }
          table.onto(page, 0);
          survey.silentOnto(page);
        });
    return survey.exitCode();
  }
}
