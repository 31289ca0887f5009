package ha.cli.situation;

import ha.api.ApiError;
import ha.api.Endpoints;
import ha.api.Explanation;
import ha.api.Queries;
import ha.api.RequestError;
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
import ha.model.message.CodeCatalog;
import ha.model.message.Fix;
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
          .arity("0..1")
          .paramLabel("RESOURCE|NODE")
          .description("The resource, group, clone, bundle, instance or node to explain.")
          .build();
  private final OptionSpec on =
      OptionSpec.builder("--on")
          .type(String.class)
          .paramLabel("NODE")
          .description("Show only the reasons for and against running the resource on this node.")
          .build();
  private final OptionSpec code =
      OptionSpec.builder("--code")
          .type(String.class)
          .paramLabel("CODE")
          .description("Describe the code of a problem, error or event. Works without a daemon.")
          .build();

  private final OptionSpec format =
      OptionSpec.builder("--format")
          .type(Format.class)
          .paramLabel("FORMAT")
          .description("Output format: text (default) or json.")
          .build();

  enum Format {
    TEXT,
    JSON;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public ExplainCommand(Context context) {
    this.context = context;
  }

  /** The command with its options. */
  public CommandSpec spec() {
    CommandSpec spec = CommandSpec.wrapWithoutInspection(this).name("explain");
    spec.usageMessage()
        .description(
            "Explain the placement of a resource, the state of a node, or a message code.",
            "Shows the deciding reasons, where they are set in the configuration, and how to change"
                + " them.",
            "Without -f, --cib or --snapshot, the command uses the current state of the cluster.")
        .footer(
            "%nExamples:",
            "  hactl explain web",
            "  hactl explain web --on bob",
            "  hactl explain bob",
            "  hactl explain --code resource-blocked",
            "  hactl explain web --node-down alice",
            "  hactl explain web -f cluster.yaml --snapshot now.json",
            "  hactl explain web --cib cib.xml");
    spec.addPositional(name).addOption(on).addOption(code).addOption(format);
    source.addTo(spec);
    injections.addTo(spec);
    return spec;
  }

  @Override
  public Integer call() {
    String subject = name.getValue();
    String wanted = code.getValue();
    if (subject != null && wanted == null) {
      explainNameOrCode(subject);
    } else if (subject != null || wanted == null) {
      throw SituationOptions.wrong("specify either RESOURCE|NODE or --code CODE", "");
    } else if (on.getValue() != null || !source.isLive() || !injections.parsed().isEmpty()) {
      throw SituationOptions.wrong(
          "--code cannot be combined with options for a resource or node", "");
    } else {
      describe(CodeLookup.find(wanted));
    }
    return ExitCode.OK;
  }

  /** A resource or node takes precedence over a code of the same name. */
  private void explainNameOrCode(String subject) {
    try {
      explain(subject);
    } catch (CommandFailure failure) {
      describe(
          CodeCatalog.all().stream()
              .filter(_ -> failure.error().is(RequestError.NO_SUCH_NAME))
              .filter(entry -> entry.code().value().equals(subject))
              .findFirst()
              .orElseThrow(() -> failure));
    }
  }

  private boolean isJson() {
    return format.getValue() == Format.JSON || context.json();
  }

  private void describe(CodeCatalog.Entry entry) {
    if (isJson()) {
      context.printJson(entry);
    } else {
      Page page = context.page();
      CodeLookup.print(entry, page);
      context.print(page);
    }
  }

  private void explain(String subject) {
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
    if (isJson()) {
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
          ApiError.of(
                  RequestError.NO_SUCH_NAME,
                  "there is no resource or node '" + name + "'",
                  Fix.advice("correct the name"))
              .at(facts.name(), Phrases.perhaps(name, why.names())));
    }
    return new Explanation(
        name, facts.at(), facts.revision(), answers, why.decisions(name), List.of());
  }

  private static <T> T valid(String what, Supplier<T> make) {
    try {
      return make.get();
    } catch (IllegalArgumentException e) {
      throw SituationOptions.wrong(what + ": " + e.getMessage(), "");
    }
  }
}
