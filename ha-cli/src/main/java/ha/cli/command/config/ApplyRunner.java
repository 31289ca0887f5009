package ha.cli.command.config;
import ha.cli.command.support.Verdict;
import ha.cli.command.support.PreviewOptions;
import ha.cli.command.support.PlanView;
import ha.cli.command.support.RequestRunner;
import ha.cli.command.support.RequestOptions;

import ha.api.ApiError.Kind;
import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.PlanSummary;
import ha.api.PlanSummary.Step;
import ha.api.ResourceStatus;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.input.DefinitionsFile;
import ha.cli.input.FindingsView;
import ha.cli.status.StatusLookup;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.ledger.Revision;
import ha.model.yaml.syntax.Finding;
import ha.model.yaml.YamlReader;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** New definitions: checked and planned first, then confirmed, committed and followed. */
final class ApplyRunner {
  private static final String PASSWORD_FILE = "password-file";

  private final Context context;
  private final RequestOptions options;
  private final RequestRunner runner;

  ApplyRunner(Context context, RequestOptions options) {
    this.context = context;
    this.options = options;
    this.runner = new RequestRunner(context, options);
  }

  /** What the definitions say and would cause; changes nothing. */
  ApplyAnswer dryRun(DefinitionsFile file) {
    return send(file, true, Optional.empty(), options.reason());
  }

  private ApplyAnswer send(DefinitionsFile file, boolean dry, Optional<Long> base, String reason) {
    ApplyRequest request = new ApplyRequest(file.label(), file.text(), dry, base, reason);
    return runner.session().ask(Endpoints.APPLY, request);
  }

  /** Applies the file, or only previews it. */
  int run(DefinitionsFile file, String reason, PreviewOptions preview) {
    ApplyAnswer dry = dryRun(file);
    List<String> failures = dry.plan().failures();
    if (!failures.isEmpty() && (preview.dryRun() || preview.strict())) {
      String last = "failure predicted, nothing was changed: " + String.join("; ", failures);
      context.show(dry, page -> show(page, file, dry).add(Line.BAD.plus(last)));
      return preview.strict() ? ExitCode.FAILED : ExitCode.OK;
    }
    return preview.dryRun() ? endHere(file, dry) : apply(file, reason, dry);
  }

  private int apply(DefinitionsFile file, String reason, ApplyAnswer dry) {
    if (!dry.valid() || dry.diff().isEmpty()) {
      return endHere(file, dry);
    }
    if (!context.json()) {
      context.print(show(context.page(), file, dry));
    }
    if (needsConsent(dry)) {
      boolean interrupts = !dry.plan().downtime().isEmpty();
      runner.confirm(interrupts ? List.of("This interrupts services.") : List.of(), "Apply?");
    }
    SortedSet<ResourceId> excused = unrelatedFailures(file, dry.plan());
    List<String> unused = unusedPasswordFiles(file, dry);
    ApplyAnswer done = send(file, false, Optional.of(dry.base()), reason);
    if (done.revision().isEmpty()) {
      return endHere(file, done);
    }
    if (!unused.isEmpty() && !context.json()) {
      String hint = "No longer used; delete on every node unless you may roll back: ";
      context.print(context.page().remark(hint + String.join(", ", unused)));
    }
    String text = "revision " + done.revision().orElseThrow() + " is in force";
    String accepted =
        options.waits() ? "revision " + done.revision().orElseThrow() + " is accepted" : text;
    return done.cursor()
        .map(cursor -> runner.follow(cursor, accepted, status -> verdict(excused, status, text)))
        .orElseThrow(() ->
            new CommandFailure(
                Kind.INTERNAL, "the daemon gave no cursor with " + text, "hactl status"));
  }

  /** Resources that are already down or failing, and that the file does not affect. */
  private SortedSet<ResourceId> unrelatedFailures(DefinitionsFile file, PlanSummary plan) {
    ClusterStatus status = runner.session().status();
    NavigableSet<ResourceId> failing = new TreeSet<>(StatusLookup.down(status));
    status.allResources().stream()
        .filter(r -> !r.failures().isEmpty())
        .forEach(r -> failing.add(r.id()));
    if (!failing.isEmpty()) {
      failing.removeAll(redefinedBy(file));
    }
    List<Step> steps =
        plan.steps().stream()
            .filter(step -> subject(step, status).filter(failing::contains).isPresent())
            .toList();
    if (!steps.isEmpty()) {
      // A retry, or a start that waits for a failed resource, is also planned without the change.
      Revision active = runner.session().revision(Optional.empty());
      Set<List<Object>> anyway =
          dryRun(new DefinitionsFile(Revision.label(active.number()), active.yaml()))
              .plan()
              .steps()
              .stream()
              .map(ApplyRunner::withoutReason)
              .collect(Collectors.toSet());
      steps.stream()
          .filter(step -> !anyway.contains(withoutReason(step)))
          .forEach(step -> subject(step, status).ifPresent(failing::remove));
    }
    return failing;
  }

  private static Optional<ResourceId> subject(Step step, ClusterStatus status) {
    return shown(new ResourceId(step.subject()), status);
  }

  private static List<Object> withoutReason(Step step) {
    return List.of(step.action(), step.subject(), step.from(), step.to());
  }

  /** The cluster does not delete them, because a rollback needs them again. */
  private List<String> unusedPasswordFiles(DefinitionsFile file, ApplyAnswer dry) {
    if (dry.base() == 0 || !dry.diff().contains(PASSWORD_FILE)) {
      return List.of();
    }
    return runner.session().definitions().fenceDevices().values().stream()
        .flatMap(device -> Stream.ofNullable(device.parameters().get(PASSWORD_FILE)))
        .filter(name -> !file.text().contains(name))
        .distinct()
        .toList();
  }

  /** Those that get another agent, other parameters or options; no plan tells if they stay down. */
  private List<ResourceId> redefinedBy(DefinitionsFile file) {
    return YamlReader.definitionsIn(file.label(), file.text()).stream()
        .flatMap(next -> {
          Set<List<Object>> before =
              runner.session().definitions().primitives().stream()
                  .map(ApplyRunner::whatItRunsWith)
                  .collect(Collectors.toSet());
          return next.primitives().stream().filter(one -> !before.contains(whatItRunsWith(one)));
        })
        .map(Primitive::id)
        .toList();
  }

  private static List<Object> whatItRunsWith(Primitive one) {
    return List.of(one.id(), one.agent(), one.parameters(), one.options());
  }

  /** What a node lacks is among the findings, too: a script is told of it and goes on. */
  private boolean needsConsent(ApplyAnswer dry) {
    List<String> told = dry.findings().stream().map(Finding::message).toList();
    List<String> risks = dry.plan().risks();
    return !dry.plan().downtime().isEmpty()
        || (runner.canAsk() ? !risks.isEmpty() : !told.containsAll(risks));
  }

  /**
   * What these definitions changed has to run.
   *
   * @param excused resources whose failure is not caused by the change
   */
  private static Verdict verdict(SortedSet<ResourceId> excused, ClusterStatus status, String text) {
    SortedSet<ResourceId> down = StatusLookup.down(status);
    down.removeAll(excused);
    if (!down.isEmpty()) {
      String names = Phrases.list(down);
      return new Verdict(
          false,
          text + ", but " + names + (down.size() == 1 ? " does" : " do") + " not run",
          status.problems().stream()
              .filter(p ->
                  p.resource()
                      .flatMap(r -> shown(r, status))
                      .filter(r -> down.contains(r))
                      .isPresent())
              .toList());
    }
    boolean well =
        status.errors().stream()
            .allMatch(error ->
                error
                    .resource()
                    .flatMap(id -> StatusLookup.resource(status, id))
                    .filter(r -> excused.contains(r.id()) && StatusLookup.activeOn(r).isEmpty())
                    .isPresent());
    return new Verdict(well, well ? text : text + ", but there are problems");
  }

  private static Optional<ResourceId> shown(ResourceId resource, ClusterStatus status) {
    return StatusLookup.resource(status, resource).map(ResourceStatus::id);
  }

  private int endHere(DefinitionsFile file, ApplyAnswer answer) {
    context.show(answer, page -> show(page, file, answer));
    return answer.valid() ? ExitCode.OK : ExitCode.FAILED;
  }

  private static Page show(Page page, DefinitionsFile file, ApplyAnswer answer) {
    FindingsView.onto(page, answer.findings(), file.text());
    if (!answer.valid()) {
      String counted = FindingsView.counted(answer.findings());
      return page.add(Line.BAD.plus(counted + "; nothing was changed"));
    }
    if (answer.diff().isEmpty()) {
      String same = "nothing to change: revision " + answer.base() + " says the same";
      return page.add(Line.GOOD.plus(same));
    }
    DiffView.onto(page, answer.diff());
    PlanView.onto(page, answer.plan().without(answer.findings()));
    return page.gap();
  }
}
