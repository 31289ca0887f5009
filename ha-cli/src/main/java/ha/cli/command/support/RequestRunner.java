package ha.cli.command.support;

import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderAccepted;
import ha.api.OrderRequest;
import ha.api.PlanSummary;
import ha.api.Reply;
import ha.api.RequestError;
import ha.api.StatusProblem;
import ha.cli.CommandFailure;
import ha.cli.Consent;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.status.ProblemsView;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.message.Fix;
import ha.model.plan.Problem.Severity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Runs a request: shows its consequences, asks, sends it, waits, and reports the result. */
public final class RequestRunner {
  private final Context context;
  private final RequestOptions options;
  private final Session session;

  public RequestRunner(Context context, RequestOptions options) {
    this.context = context;
    this.options = options;
    this.session = new Session(context);
  }

  public Session session() {
    return session;
  }

  /** The value of {@code --reason}. If it is missing, prompts on a terminal and fails otherwise. */
  public String requiredReason(String why) {
    if (!options.reason().isBlank()) {
      return options.reason();
    }
    String answer = canAsk() ? context.ask("Reason (" + why + "): ") : "";
    if (answer.isBlank()) {
      throw new CommandFailure(
          RequestError.REASON_REQUIRED,
          "a reason is required: " + why,
          Fix.advice("add --reason TEXT"));
    }
    return answer;
  }

  /** Sends a request that is usually harmless. Asks only if the preview finds risks. */
  public int run(Order order, Verdict.Test test) {
    if (options.yes()) {
      return carryOut(order, test);
    }
    PlanSummary plan = preview(order);
    if (!plan.risks().isEmpty()) {
      confirm(plan, page -> PlanView.onto(page, plan), "Continue?");
    }
    return send(OrderRequest.previewed(order, plan), ExpectedMigrations.NONE, test);
  }

  /**
   * As {@link #run}, but also asks before an interruption if there is a terminal. Without one it
   * only warns, because existing scripts run the command without {@code --yes}.
   */
  public int runAskingOnTerminal(Order order, String question, Verdict.Test test) {
    if (!options.yes()) {
      PlanSummary plan = preview(order);
      List<ResourceId> interrupted =
          plan.downtime().stream().map(PlanSummary.Downtime::resource).toList();
      if (!plan.risks().isEmpty() || (!interrupted.isEmpty() && canAsk())) {
        confirm(plan, page -> PlanView.onto(page, plan), question);
      } else if (!interrupted.isEmpty() && !context.json()) {
        context.print(
            context.page().add(Line.WARNING, "This interrupts " + Phrases.list(interrupted) + "."));
      }
      return send(OrderRequest.previewed(order, plan), expect(plan), test);
    }
    OrderRequest request = new OrderRequest(order);
    return options.waits()
            && session.attempt(Endpoints.PREVIEW, request) instanceof Reply.Done<PlanSummary> plan
        ? send(request, expect(plan.answer()), test)
        : carryOut(order, test);
  }

  public PlanSummary preview(Order order) {
    return session.ask(Endpoints.PREVIEW, new OrderRequest(order));
  }

  /** Sends a request that interrupts services or could lose data. Always needs confirmation. */
  public int runDisruptive(Order order, String question, Verdict.Test test) {
    PlanSummary plan = preview(order);
    confirm(plan, page -> PlanView.onto(page, plan), question);
    if (options.yes() && !context.json()) {
      Page page = context.page();
      plan.warnings().forEach(warning -> page.add(Line.WARNING, warning));
      context.print(page);
    }
    return send(
        options.yes() ? new OrderRequest(order) : OrderRequest.previewed(order, plan),
        expect(plan),
        test);
  }

  /** Call this before the change is sent, and pass the result to {@link #follow}. */
  public ExpectedMigrations expect(PlanSummary plan) {
    return options.waits() ? ExpectedMigrations.of(plan, session) : ExpectedMigrations.NONE;
  }

  /** As {@link Consent#ask(List, String)}. */
  public void confirm(List<String> consequences, String question) {
    consent().ask(consequences, question);
  }

  /** The error for a script names the VMs that would stay off, because JSON has no preview. */
  public void confirm(PlanSummary plan, Consumer<Page> consequences, String question) {
    try {
      consent().ask(consequences, question);
    } catch (CommandFailure e) {
      if (plan.leftOff().isEmpty() || canAsk()) {
        throw e;
      }
      String vms = Phrases.list(plan.leftOff().stream().map(PlanSummary.VmLeftOff::vm).toList());
      throw new CommandFailure(
          e.error().withMessage(vms + " would shut down and stay off; " + e.error().message()));
    }
  }

  public boolean canAsk() {
    return consent().canAsk();
  }

  private Consent consent() {
    return new Consent(context, options.yes());
  }

  /** Sends a request without asking for confirmation. */
  public int carryOut(Order order, Verdict.Test test) {
    return send(new OrderRequest(order), ExpectedMigrations.NONE, test);
  }

  private int send(OrderRequest request, ExpectedMigrations migrations, Verdict.Test test) {
    Order order = request.order();
    OrderAccepted accepted = session.ask(Endpoints.ORDER, request);
    return follow(
        accepted.cursor(),
        accepted.text(),
        verdict -> migrations.check(verdict, session),
        test,
        ResourceResult.of(session, order, test));
  }

  /** Follows an accepted request, unless {@code --no-wait} is set, and prints the result. */
  public int follow(String cursor, String accepted, Verdict.Test test) {
    return follow(cursor, accepted, ExpectedMigrations.NONE, test);
  }

  /** Also reports a resource that was restarted instead of being migrated live. */
  public int follow(
      String cursor, String accepted, ExpectedMigrations migrations, Verdict.Test test) {
    return follow(
        cursor, accepted, verdict -> migrations.check(verdict, session), test, Optional.empty());
  }

  private int follow(
      String cursor,
      String accepted,
      UnaryOperator<Verdict> withRestarts,
      Verdict.Test test,
      Optional<ResourceResult> result) {
    if (!options.waits()) {
      return finish(new RequestOutcome(true, false, accepted, cursor, List.of()), Duration.ZERO);
    }
    if (!context.json()) {
      context.print(context.page().add(accepted));
    }
    long began = System.nanoTime();
    InterruptNotice notice =
        new InterruptNotice(
            context, "The cluster continues with the request. To follow it, run: hactl status -w");
    boolean settled;
    try {
      settled =
          new Progress(context, session)
              .awaitSettled(cursor, options.timeout(), !options.hasOwnTimeout(), result);
    } finally {
      notice.cancel();
    }
    Duration took = Duration.ofNanos(System.nanoTime() - began);
    ClusterStatus status = session.status();
    Verdict verdict =
        withRestarts.apply(
            settled
                ? test.of(status)
                : timedOut(options.hasOwnTimeout() ? options.timeout() : took));
    List<StatusProblem> left =
        status.problems().stream()
            .filter(p -> p.severity() == Severity.ERROR || verdict.causes().contains(p))
            .toList();
    int code =
        finish(new RequestOutcome(verdict.ok(), settled, verdict.text(), cursor, left), took);
    if (!context.json() && !left.isEmpty()) {
      Page page = context.page();
      page.heading("Problems");
      ProblemsView view = new ProblemsView(status, context::zone);
      left.forEach(problem -> view.show(page, problem));
      context.print(page);
    }
    return code;
  }

  private static Verdict timedOut(Duration waited) {
    String time = Times.rough(waited);
    return new Verdict(
        false, "not finished after " + time + "; the cluster continues with the request");
  }

  /** Prints the outcome of a request, and returns the exit code. */
  public int finish(RequestOutcome outcome, Duration took) {
    Line time =
        outcome.settled() ? Line.of(Tone.FAINT, " (" + Times.precise(took) + ")") : Line.EMPTY;
    context.show(
        outcome,
        page -> page.add(outcome.ok() ? Line.GOOD : Line.BAD, Line.of(outcome.text()).plus(time)));
    return outcome.ok() ? ExitCode.OK : ExitCode.FAILED;
  }
}
