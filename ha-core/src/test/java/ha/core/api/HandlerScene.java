package ha.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError;
import ha.api.ClusterStatus.QuorumStatus;
import ha.api.ClusterStatus.Waiting;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.MetricFacts;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.StatusProblem;
import ha.core.api.config.ApplyHandler;
import ha.core.api.view.ApiView;
import ha.core.api.view.QuorumProblems;
import ha.core.call.ApiCall;
import ha.core.call.ApiEffect;
import ha.core.call.ApiReply;
import ha.core.call.CallResult;
import ha.core.call.Lane;
import ha.core.controller.state.FormerConfigurations;
import ha.core.controller.state.InFlight;
import ha.core.controller.state.LeaderView;
import ha.core.controller.state.NodeReport;
import ha.core.controller.state.PendingHostChecks;
import ha.membership.agreement.Build;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Position;
import ha.model.message.Fix;
import ha.model.plan.Plan;
import ha.model.plan.Problem.Severity;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import ha.model.yaml.YamlReader;
import ha.policy.Scheduler;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;

/** An API handler with prepared cluster states. */
public abstract class HandlerScene {
  protected static final NodeName ALICE = new NodeName("alice");
  protected static final NodeName BOB = new NodeName("bob");
  protected static final NodeName CAROL = new NodeName("carol");
  protected static final ResourceId WEB = new ResourceId("web");
  protected static final Instant AT = Instant.parse("2026-01-01T00:00:00Z");
  protected static final MonoTime NOW = new MonoTime(0);
  protected static final String YAML =
      """
      cluster: {name: test}
      nodes:
        alice: {links: [127.0.0.1], fence: [pdu]}
        bob: {links: [127.0.0.2], fence: [pdu]}
        carol: {links: [127.0.0.3], fence: [pdu]}
      fence-devices:
        pdu: {agent: fence_dummy}
      resources:
        web: {agent: dummy}
      """;

  protected final ApiHandler handler =
      new ApiHandler(
          Scheduler::decide, new ApplyHandler((label, yaml) -> new YamlReader().read(label, yaml)));
  protected ClusterRecord record = ClusterRecord.EMPTY;
  protected Plan plan = Plan.EMPTY;
  protected Optional<Definitions> activeConfig = definitions();
  protected Set<NodeName> members = Set.of(ALICE, BOB);
  protected List<OperationRecord> onAlice = List.of(started());
  protected List<OperationRecord> onBob = List.of();
  private long numbers;

  @BeforeEach
  protected void definitionsAreInForce() {
    TreeMap<NodeName, Incarnation> incarnations = new TreeMap<>();
    members.forEach(m -> incarnations.put(m, new Incarnation(1)));
    commit(new LedgerEntry.TermBegan(AT, new Term(1), ALICE, incarnations));
    commit(new LedgerEntry.DefinitionsApplied(AT, YAML, "root@alice", "first"));
  }

  public void commit(LedgerEntry entry) {
    record = record.apply(new Position(new Term(1), record.position().index() + 1), entry);
  }

  protected static Optional<Definitions> definitions() {
    return read(YAML);
  }

  protected static Optional<Definitions> read(String yaml) {
    return new YamlReader().read("test.yaml", yaml).definitions();
  }

  protected static OperationRecord started() {
    return Ended.well(WEB.value(), "dummy", "start", 1, OcfExitCode.OK);
  }

  protected List<InFlight> runningOnAlice = List.of();

  protected ApiView leading() {
    return leadingIn(Build.NEWEST);
  }

  protected ApiView leadingIn(int format) {
    TreeMap<NodeName, NodeReport> reports = new TreeMap<>();
    var checked =
        new TreeMap<>(
            Map.of(PendingHostChecks.ATTRIBUTE, new PendingHostChecks(List.of()).write()));
    members.forEach(
        m -> reports.put(m, new NodeReport(0, List.of(), List.of(), checked, false, List.of())));
    reports.replace(BOB, new NodeReport(0, onBob, List.of(), checked, false, List.of()));
    reports.put(ALICE, new NodeReport(1, onAlice, runningOnAlice, checked, false, List.of()));
    return new ApiView(
        AT,
        ALICE,
        record,
        activeConfig,
        new Term(1),
        Optional.of(ALICE),
        Optional.of(
            new LeaderView(
                new Term(1),
                plan,
                reports,
                true,
                Set.of(),
                List.of(),
                new FormerConfigurations(HandlerScene::read),
                Set.of())),
        NodeReport.EMPTY,
        new QuorumStatus(true, 2, 2, 3, "2 nodes agree", Optional.empty()),
        new TreeMap<>(),
        new TreeMap<>(),
        format,
        MetricFacts.Counts.NONE,
        List.of(),
        Set.of(),
        List.of());
  }

  protected ApiView alone() {
    StatusProblem problem =
        StatusProblem.of(Severity.ERROR, new QuorumProblems.ElectionInProgress("bob is not heard"))
            .withFixes(List.of(Fix.advice("start bob")));
    Waiting waiting = new Waiting(List.of(BOB), AT, problem.text(), Optional.of(problem));
    return new ApiView(
        AT,
        ALICE,
        record,
        activeConfig,
        new Term(1),
        Optional.empty(),
        Optional.empty(),
        NodeReport.EMPTY,
        new QuorumStatus(false, 1, 2, 3, "bob is not heard", Optional.of(waiting)),
        new TreeMap<>(),
        new TreeMap<>(),
        Build.NEWEST,
        MetricFacts.Counts.NONE,
        List.of(),
        Set.of(),
        List.of());
  }

  protected List<ApiEffect> call(Endpoint<?, ?> endpoint, String query, String body, ApiView s) {
    ApiCall call =
        new ApiCall(endpoint.method().name(), endpoint.path(), query, body, "root@alice");
    return considered(handler, handler.call(++numbers, call, () -> s, NOW), s);
  }

  /** Runs the work for worker threads immediately. */
  protected static List<ApiEffect> considered(
      ApiHandler handler, List<ApiEffect> effects, ApiView s) {
    List<ApiEffect> all = new ArrayList<>();
    for (ApiEffect effect : effects) {
      if (effect instanceof ApiEffect.Evaluate(long number, Lane _, Supplier<CallResult> work)) {
        all.addAll(
            considered(
                handler,
                handler.evaluated(number, work.get(), Precondition.of(s), () -> s, NOW),
                s));
      } else if (effect instanceof ApiEffect.CheckPower(NodeName node)) {
        all.addAll(considered(handler, handler.powerChecked(node, false, () -> s, NOW), s));
      } else {
        all.add(effect);
      }
    }
    return all;
  }

  protected List<ApiEffect> order(Order order, ApiView s) {
    return call(Endpoints.ORDER, "", Json.text(new OrderRequest(order)), s);
  }

  protected List<LedgerEntry> entries(Order order) {
    return order(order, leading()).stream()
        .filter(ApiEffect.Commit.class::isInstance)
        .flatMap(c -> ((ApiEffect.Commit) c).entries().stream())
        .toList();
  }

  protected static ApiReply reply(List<ApiEffect> effects) {
    List<ApiReply> answers = new ArrayList<>();
    for (ApiEffect effect : effects) {
      if (effect instanceof ApiEffect.Answer answer) {
        answers.add(answer.reply());
      } else if (effect instanceof ApiEffect.Evaluate written) {
        answers.add(((CallResult.Answered) written.work().get()).reply());
      } else if (effect instanceof ApiEffect.AskNodes ask) {
        answers.add(ApiReply.ok(ask.what().answer().apply(List.of())));
      }
    }
    assertThat(answers).hasSize(1);
    return answers.getFirst();
  }

  protected static <A> A answer(List<ApiEffect> effects, Class<A> type) {
    ApiReply reply = reply(effects);
    assertThat(reply.status()).as(reply.body()).isEqualTo(200);
    return Json.read(reply.body(), type);
  }

  protected static ApiError error(List<ApiEffect> effects) {
    return Json.read(reply(effects).body(), ApiError.class);
  }
}
