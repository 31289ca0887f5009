package ha.cli.command.config;

import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.ClusterStatus;
import ha.api.ConfigLoss;
import ha.api.ConfigLoss.LossKind;
import ha.api.Endpoints;
import ha.api.PlanSummary;
import ha.api.PlanSummary.Step;
import ha.api.RequestError;
import ha.api.ResourceStatus;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.command.support.ExpectedMigrations;
import ha.cli.command.support.PlanView;
import ha.cli.command.support.PreviewOptions;
import ha.cli.command.support.RequestOptions;
import ha.cli.command.support.RequestOutcome;
import ha.cli.command.support.RequestRunner;
import ha.cli.command.support.Verdict;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import ha.cli.input.DefinitionsFile;
import ha.cli.input.FindingsView;
import ha.cli.input.OfflineCheck;
import ha.cli.status.StatusLookup;
import ha.cli.text.DiffView;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.ledger.Revision;
import ha.model.message.Fix;
import ha.model.yaml.YamlReader;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies a configuration: previews it, asks if necessary, commits it and waits for the result. */
final class ApplyRunner {
  private static final String PASSWORD_FILE = "password-file";

  /** The value of {@code --allow-loss} that accepts a leader which finds no losses. */
  private static final String UNCHECKED = "unchecked";

  private final Context context;
  private final RequestOptions options;
  private final PreviewOptions preview;
  private final Optional<Long> base;
  private final RequestRunner runner;
  private final AppliedVms vms;
  private final List<ResourceId> removeVms = new ArrayList<>();
  private final List<String> allowLoss = new ArrayList<>();

  /**
   * @param base the revision that the file was made from, if known; the daemon refuses the file if
   *     another revision is current
   */
  ApplyRunner(
      Context context, RequestOptions options, PreviewOptions preview, Optional<Long> base) {
    this.context = context;
    this.options = options;
    this.preview = preview;
    this.base = base;
    this.runner = new RequestRunner(context, options);
    this.vms =
        new AppliedVms(context, options, new JobStarter(context, JobOptions.of(options, preview)));
  }

  ApplyRunner allowing(LossOptions losses) {
    return allowing(losses.vms, losses.names);
  }

  ApplyRunner allowing(List<ResourceId> removedVms, List<String> losses) {
    removeVms.addAll(removedVms);
    allowLoss.addAll(losses);
    return this;
  }

  ApplyRunner allowing(List<ConfigLoss> losses) {
    for (ConfigLoss loss : losses) {
      if (loss.kind() == LossKind.VM) {
        removeVms.add(new ResourceId(loss.name()));
      } else {
        allowLoss.add(loss.name());
      }
    }
    return this;
  }

  /** Validates the file and plans its effects; changes nothing. */
  ApplyAnswer dryRun(DefinitionsFile file) {
    ApplyAnswer dry = preview(file);
    if (dry.valid() && !dry.diff().isEmpty()) {
      requireNoLoss(file, dry);
    }
    return dry.valid() && !dry.diff().isEmpty()
        ? vms.checked(
            file, dry.with(OfflineCheck.of(file).parameterWarnings(dry.findings()), dry.plan()))
        : dry;
  }

  /** An edit by one of our commands changes only what the command names, so it needs no check. */
  private void requireNoLoss(DefinitionsFile file, ApplyAnswer dry) {
    List<ConfigLoss> losses = dry.losses().orElse(List.of());
    if (!losses.isEmpty()) {
      if (preview.dryRun() && !context.json()) {
        Page page = context.page();
        DiffView.onto(page, dry.diff());
        context.print(page.gap());
      }
      throw new CommandFailure(ConfigLoss.refusal(losses));
    }
    if (dry.losses().isEmpty()
        && !file.label().equals(ApplyRequest.EDITED)
        && !allowLoss.contains(UNCHECKED)) {
      throw new CommandFailure(
          RequestError.UPGRADE_REQUIRED,
          "nothing was changed, because the leader runs an older version: it accepts a"
              + " configuration that loses data or ends a protection, and its rollback also"
              + " restores 'backup', 'alerts' and 'access'",
          Fix.hactl("upgrade").after("finish the upgrade with"),
          Fix.advice("review the diff yourself, and add --allow-loss " + UNCHECKED));
    }
  }

  /** As {@link #dryRun}, without the checks against the agents of this host. */
  ApplyAnswer preview(DefinitionsFile file) {
    return runner.session().ask(Endpoints.APPLY, request(file, true, base, options.reason()));
  }

  private ApplyRequest request(
      DefinitionsFile file, boolean dry, Optional<Long> from, String reason) {
    return new ApplyRequest(file.label(), file.text(), dry, from, reason, removeVms, allowLoss);
  }

  /** Applies the file, or only previews it. Asks only before an interruption or a risk. */
  int run(DefinitionsFile file, String reason) {
    ApplyAnswer dry = dryRun(file);
    // A leader of an older version may take over before the commit, and would keep nothing.
    DefinitionsFile previewed =
        dry.kept().map(kept -> new DefinitionsFile(file.label(), kept.yaml())).orElse(file);
    return run(previewed, dry, reason, false, () -> {});
  }

  /**
   * Continues after {@link #dryRun}.
   *
   * @param committed is called as soon as the cluster has recorded the file
   */
  int run(
      DefinitionsFile file, ApplyAnswer dry, String reason, boolean alwaysAsk, Runnable committed) {
    if (dry.valid() && dry.diff().isEmpty() && !dry.vms().isEmpty() && !preview.dryRun()) {
      return finish(dry.base(), vms.awaitFailures(dry), "");
    }
    return review(file, dry, alwaysAsk, () -> commit(file, dry, reason, committed));
  }

  private int finish(long revision, List<String> failedVms, String cursor) {
    String text =
        "revision "
            + revision
            + " is active"
            + (failedVms.isEmpty()
                ? ""
                : ", but not every VM is as configured; " + String.join("; ", failedVms));
    return new RequestOutcome(failedVms.isEmpty(), options.waits(), text, cursor, List.of())
        .show(context);
  }

  /** Shows the preview and asks if necessary. {@code commit} then makes the change. */
  int review(DefinitionsFile file, ApplyAnswer dry, boolean alwaysAsk, IntSupplier commit) {
    List<String> failures = dry.plan().failures();
    if (!failures.isEmpty() && (preview.dryRun() || preview.strict())) {
      String last =
          "a failure is predicted, so nothing was changed: " + String.join("; ", failures);
      context.show(dry, page -> show(page, file, dry).add(Line.BAD.plus(last)));
      return ExitCode.FAILED;
    }
    if (preview.dryRun() || !dry.valid() || dry.diff().isEmpty()) {
      return endHere(file, dry);
    }
    if (!context.json()) {
      context.print(show(context.page(), file, dry));
    }
    if (alwaysAsk || needsConsent(dry)) {
      runner.confirm(
          dry.plan(),
          page -> {
            if (!dry.plan().downtime().isEmpty()) {
              page.add(Line.WARNING, "This interrupts services.");
            }
          },
          "Apply?");
    }
    return commit.getAsInt();
  }

  private int commit(DefinitionsFile file, ApplyAnswer dry, String reason, Runnable committed) {
    SortedSet<ResourceId> excused = unrelatedFailures(file, dry.plan());
    List<String> unused = unusedPasswordFiles(file, dry);
    ExpectedMigrations migrations = runner.expect(dry.plan());
    ApplyRequest request = request(file, false, Optional.of(dry.base()), reason);
    ApplyAnswer done =
        runner.session().ask(Endpoints.APPLY, request.displacing(dry.plan().displaced()));
    if (done.revision().isEmpty()) {
      return endHere(file, done);
    }
    committed.run();
    if (!unused.isEmpty() && !context.json()) {
      String hint =
          "These password files are no longer used. Delete them on every node, unless you need them"
              + " for a rollback: ";
      context.print(context.page().remark(hint + String.join(", ", unused)));
    }
    List<String> failedVms = vms.awaitFailures(done);
    if (!failedVms.isEmpty()) {
      return finish(done.revision().orElseThrow(), failedVms, done.cursor().orElse(""));
    }
    String revision = "revision " + done.revision().orElseThrow();
    String text =
        revision + " is active" + dry.kept().map(kept -> " (" + kept.text() + ")").orElse("");
    String accepted = options.waits() ? revision + " is accepted" : text;
    return done.cursor()
        .map(cursor ->
            runner.follow(cursor, accepted, migrations, status -> verdict(excused, status, text)))
        .orElseThrow(() ->
            new CommandFailure(
                RequestError.INTERNAL_ERROR,
                text + ", but the daemon does not report the progress of the change",
                Fix.hactl("status")));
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
          preview(new DefinitionsFile(Revision.label(active.number()), active.yaml()))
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
    String yaml = file.text();
    return runner.session().definitions().fenceDevices().values().stream()
        .flatMap(device -> Stream.ofNullable(device.parameters().get(PASSWORD_FILE)))
        .filter(name -> !yaml.contains(name))
        .distinct()
        .toList();
  }

  /**
   * The resources whose agent, parameters or options change. The plan does not predict whether they
   * will run afterward.
   */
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

  /** A risk that is also a warning, such as a missing prerequisite, does not stop a script. */
  private boolean needsConsent(ApplyAnswer dry) {
    PlanSummary plan = runner.canAsk() ? dry.plan() : dry.plan().without(dry.findings());
    return !plan.downtime().isEmpty() || !plan.risks().isEmpty();
  }

  /**
   * Checks the result of an apply. The resources that the change affects must be running.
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
          text + ", but " + names + (down.size() == 1 ? " is" : " are") + " not running",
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

  static Page show(Page page, DefinitionsFile file, ApplyAnswer answer) {
    FindingsView.onto(page, answer.findings(), file.text());
    if (!answer.valid()) {
      String counted = FindingsView.counted(answer.findings());
      return page.add(Line.BAD.plus(counted + "; nothing was changed"));
    }
    if (answer.diff().isEmpty() && answer.vms().isEmpty()) {
      String same = "no changes: the configuration is identical to revision " + answer.base();
      return page.add(Line.GOOD.plus(same));
    }
    DiffView.onto(page, answer.diff());
    AppliedVms.show(page, answer);
    PlanSummary plan = answer.plan().without(answer.findings());
    if (answer.vms().isEmpty() || !plan.steps().isEmpty()) {
      PlanView.onto(page, plan);
    } else {
      page.gap();
      Stream.concat(plan.risks().stream(), plan.warnings().stream())
          .forEach(text -> page.add(Line.WARNING, text));
    }
    return page.gap();
  }
}
