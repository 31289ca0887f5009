package ha.cli.command.support;

import ha.api.ApiError.Kind;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderAccepted;
import ha.api.OrderRequest;
import ha.api.PlanSummary;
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
import ha.model.plan.Problem.Severity;
import java.time.Duration;
import java.util.List;

/** Shows consequences, asks, orders, follows, looks. The same for every change. */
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

  /** The reason given; asked for on a terminal, and otherwise demanded. */
  public String requiredReason(String why) {
    if (!options.reason().isBlank()) {
      return options.reason();
    }
    String answer = canAsk() ? context.ask("Reason (" + why + "): ") : "";
    if (answer.isBlank()) {
      throw new CommandFailure(Kind.USAGE, "a reason is needed: " + why, "add --reason TEXT");
    }
    return answer;
  }

  /** Orders what harms nothing as a rule; asks only if risks are known. */
  public int run(Order order, Verdict.Test test) {
    if (!options.yes()) {
      PlanSummary plan = session.ask(Endpoints.PREVIEW, new OrderRequest(order));
      if (!plan.risks().isEmpty()) {
        consent().ask(page -> PlanView.onto(page, plan), "Go on?");
      }
    }
    return carryOut(order, test);
  }

  /** Orders what interrupts or could lose something; always asks. */
  public int runDisruptive(Order order, String question, Verdict.Test test) {
    PlanSummary plan = session.ask(Endpoints.PREVIEW, new OrderRequest(order));
    consent().ask(page -> PlanView.onto(page, plan), question);
    return carryOut(order, test);
  }

  /** As {@link Consent#ask(List, String)}. */
  public void confirm(List<String> consequences, String question) {
    consent().ask(consequences, question);
  }

  public boolean canAsk() {
    return consent().canAsk();
  }

  private Consent consent() {
    return new Consent(context, options.yes());
  }

  /** Orders without asking. */
  public int carryOut(Order order, Verdict.Test test) {
    OrderAccepted accepted = session.order(order);
    return follow(accepted.cursor(), accepted.text(), test);
  }

  /** Follows what was accepted, if it is to be followed, and says what came of it. */
  public int follow(String cursor, String accepted, Verdict.Test test) {
    if (!options.waits()) {
      return finish(new RequestOutcome(true, false, accepted, cursor, List.of()), Duration.ZERO);
    }
    if (!context.json()) {
      context.print(context.page().add(accepted));
    }
    long began = System.nanoTime();
    InterruptNotice leftAlone = new InterruptNotice(context);
    boolean settled;
    try {
      settled = new Progress(context, session).awaitSettled(cursor, options.timeout());
    } finally {
      leftAlone.takeBack();
    }
    Duration took = Duration.ofNanos(System.nanoTime() - began);
    ClusterStatus status = session.status();
    Verdict verdict =
        settled
            ? test.of(status)
            : new Verdict(
                false, "not settled after " + Times.rough(options.timeout()) + "; it goes on");
    List<StatusProblem> left =
        status.problems().stream()
            .filter(p -> p.severity() == Severity.ERROR || verdict.why().contains(p))
            .toList();
    int code = finish(new RequestOutcome(verdict.ok(), settled, verdict.text(), cursor, left), took);
    if (!context.json()) {
      tell(left, verdict.text(), status);
    }
    return code;
  }

  /** Of what the verdict has told only what happens next, and what to do. */
  private void tell(List<StatusProblem> problems, String told, ClusterStatus status) {
    Page page = context.page();
    ProblemsView view = new ProblemsView(status, context::zone);
    problems.stream()
        .filter(p -> told.contains(p.text()))
        .forEach(problem -> view.wayOut(page, problem));
    List<StatusProblem> others = problems.stream().filter(p -> !told.contains(p.text())).toList();
    if (!others.isEmpty()) {
      page.heading("Problems");
      others.forEach(problem -> view.show(page, problem));
    }
    context.print(page);
  }

  /** Says what came of an order. */
  public int finish(RequestOutcome outcome, Duration took) {
    Line time =
        outcome.settled() ? Line.of(Tone.FAINT, " (" + Times.precise(took) + ")") : Line.EMPTY;
    context.show(
        outcome,
        page -> page.add(outcome.ok() ? Line.GOOD : Line.BAD, Line.of(outcome.text()).plus(time)));
    return outcome.ok() ? ExitCode.OK : ExitCode.FAILED;
  }
}
