package ha.cli.situation;

import ha.api.ApiError.Kind;
import ha.api.Endpoints;
import ha.api.Explanation;
import ha.api.Queries;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Tone;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.plan.Answer;
import ha.policy.explanation.Explainer;
import ha.policy.whatif.Injection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** {@code hactl explain}. */
public final class ExplainCommand implements Callable<Integer> {
  private final Context context;
  private final SituationOptions source = new SituationOptions();
  private final InjectionOptions injections = new InjectionOptions();
  private final PositionalParamSpec name =
      PositionalParamSpec.builder()
          .type(String.class)
          .required(true)
          .paramLabel("RESOURCE|NODE")
          .description("A resource, group, clone, bundle or instance; or a node.")
          .build();
  private final OptionSpec on =
      OptionSpec.builder("--on")
          .type(String.class)
          .paramLabel("NODE")
          .description("Of a resource: only what speaks for and against this node.")
          .build();
  private final OptionSpec format =
      OptionSpec.builder("--format")
          .type(Format.class)
          .paramLabel("FORMAT")
          .description("text or json.")
          .build();

  /** How it is shown. */
  enum Format {
    TEXT,
    JSON;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** For one run. */
  public ExplainCommand(Context context) {
    this.context = context;
  }

  /** The command with its options. */
  public CommandSpec spec() {
    CommandSpec spec = CommandSpec.wrapWithoutInspection(this).name("explain");
    spec.usageMessage()
        .description(
            "Says why a resource is, or is not, where it is, or why a node is as it is;",
            "which definition decides, and what would change it.",
            "Without -f, --cib or --snapshot it is about the cluster at this moment.")
        .footer(
            "%nExamples:",
            "  hactl explain web",
            "  hactl explain web --on bob",
            "  hactl explain bob",
            "  hactl explain web --node-down alice",
            "  hactl explain web -f cluster.yaml --snapshot now.json",
            "  hactl explain web --cib cib.xml");
    spec.addPositional(name).addOption(on).addOption(format);
    source.addTo(spec);
    injections.addTo(spec);
    return spec;
  }

  @Override
  public Integer call() {
    String subject = name.getValue();
    Optional<NodeName> node =
        Optional.ofNullable(on.<String>getValue())
            .map(text -> valid("--on", () -> new NodeName(text)));
    ResourceId about = valid("'" + subject + "'", () -> new ResourceId(subject));
    List<Injection> imagined = injections.parsed();
    List<String> assumptions = List.of();
    Explanation explanation;
    if (source.isLive() && imagined.isEmpty()) {
      explanation =
          new Session(context).ask(Endpoints.EXPLAIN, new Queries.OfResource(about, node));
    } else {
      SimulatedPlan simulated = SimulatedPlan.of(source.one(context), imagined);
      explanation = of(subject, simulated, node);
      assumptions = simulated.assumptions();
    }
    if (format.getValue() == Format.JSON || context.json()) {
      context.printJson(explanation);
    } else {
      Page page = context.page();
      new ExplanationView(explanation, context.zone(), context.wide()).onto(page);
      if (!assumptions.isEmpty()) {
        page.gap();
      }
      assumptions.forEach(a -> page.add("", "  ", Line.of(Tone.FAINT, a)));
      context.print(page);
    }
    return ExitCode.OK;
  }

  private static Explanation of(String name, SimulatedPlan simulated, Optional<NodeName> node) {
    SituationFacts facts = simulated.facts();
    Explainer why =
        new Explainer(
            facts.definitions(),
            facts.snapshot(),
            facts.at(),
            simulated.plan(),
            Map.of(),
            facts.witnesses());
    List<Answer> answers = why.about(name, node);
    if (answers.isEmpty()) {
      throw new CommandFailure(
          Kind.NOT_FOUND,
          "there is no resource or node '" + name + "'",
          facts.name(),
          Phrases.perhaps(name, why.names()),
          "correct the name");
    }
    return new Explanation(
        name, facts.at(), facts.revision(), answers, why.decisions(name), List.of());
  }

  private static <T> T valid(String what, Supplier<T> make) {
    try {
      return make.get();
    } catch (IllegalArgumentException e) {
      throw new CommandFailure(Kind.USAGE, what + ": " + e.getMessage(), "hactl explain --help");
    }
  }
}
