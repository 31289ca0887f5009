package ha.cli.situation;

import ha.api.ApiError;
import ha.api.RequestError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.model.message.Fix;
import ha.policy.whatif.Injection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** {@code hactl simulate}. */
public final class SimulateCommand implements Callable<Integer> {
  private final Context context;
  private final SituationOptions source = new SituationOptions();
  private final InjectionOptions injections = new InjectionOptions();
  private final OptionSpec format =
      OptionSpec.builder("--format")
          .type(Format.class)
          .paramLabel("FORMAT")
          .description("Output format: text (default), json (one line for each input), dot or svg.")
          .build();
  private final OptionSpec save =
      OptionSpec.builder("--save")
          .type(Path.class)
          .paramLabel("FILE")
          .description(
              "Also save the configuration and state to a file for --snapshot, without the"
                  + " simulated events and without secrets.")
          .build();

  enum Format {
    TEXT,
    JSON,
    DOT,
    SVG;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public SimulateCommand(Context context) {
    this.context = context;
  }

  /** The command with its options. */
  public CommandSpec spec() {
    CommandSpec spec = CommandSpec.wrapWithoutInspection(this).name("simulate");
    spec.usageMessage()
        .description(
            "Show the actions that the cluster would take. No changes are made.",
            "Without -f, --cib or --snapshot, the command uses the current state of the cluster.")
        .footer(
            "%nExamples:",
            "  hactl simulate --node-down bob",
            "  hactl simulate -f cluster.yaml --node-down bob",
            "  hactl simulate --cib *.xml --format json",
            "  hactl simulate --save now.json; hactl simulate --snapshot now.json --standby bob",
            "  hactl simulate -f cluster.yaml --fail web:monitor@alice=1 --format svg > plan.svg",
            "%nThe exit status is 1 if a file cannot be read. The other files are still"
                + " processed.");
    source.addTo(spec);
    spec.addOption(format).addOption(save);
    injections.addTo(spec);
    return spec;
  }

  @Override
  public Integer call() {
    List<Path> cibs = source.cibs();
    List<Injection> imagined = injections.parsed();
    CibBatch batch = new CibBatch(imagined, source.files(context));
    PlanPrinter output = new PlanPrinter(context, chosenFormat());
    boolean good = true;
    if (!cibs.isEmpty() && save.getValue() == null) {
      good = batch.ofCibs(cibs, output);
    } else {
      SituationFacts facts = source.one(context);
      write(facts);
      output.print(output.render(SimulatedPlan.of(facts, imagined)));
    }
    context.out().flush();
    return good ? ExitCode.OK : ExitCode.FAILED;
  }

  private void write(SituationFacts facts) {
    Path file = save.getValue();
    if (file == null) {
      return;
    }
    try {
      SavedSituation saved = new SavedSituation(facts.situation());
      saved.write(file);
      if (saved.isMasked()) {
        context
            .err()
            .println(
                "note: "
                    + file
                    + " was saved with the secrets masked and without the alert recipients");
      }
    } catch (IOException e) {
      throw new CommandFailure(
          ApiError.of(
                  RequestError.FILE_NOT_WRITABLE,
                  "cannot write the file: " + e,
                  Fix.advice("specify a writable path"))
              .at(file.toString(), ""));
    }
  }

  private Format chosenFormat() {
    Format chosen = format.getValue();
    if (chosen != null) {
      return chosen;
    }
    return context.json() ? Format.JSON : Format.TEXT;
  }
}
