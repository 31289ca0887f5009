package ha.core.controller;

import ha.agents.executor.OperationRequest;
import ha.core.controller.event.ControllerEffect;
import ha.core.controller.event.ControllerEvent;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.plan.PreparedPlan;
import ha.core.controller.state.DeferredAction;
import ha.core.controller.state.Now;
import ha.membership.agreement.AgreementEffect;
import ha.membership.agreement.AgreementEvent;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.json.Json;
import ha.model.json.JsonText;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Position;
import ha.model.plan.PlannedAction;
import ha.model.plan.Problem;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import ha.policy.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Connected controllers with fake agents and the real policy engine. */
public final class ConnectedControllers {
  /** The value in {@link #exits} for an operation that gets no answer. */
  static final int TIMES_OUT = -1;

  /**
   * An action or log message.
   *
   * @param nanos its time; negative if that does not matter
   */
  record Happening(long nanos, String text) {}

  private static final Pattern EXPECTED =
      Pattern.compile(
          "this node (leads|follows) .*|.* of .* on .*: (ok|not running|running promoted)");

  final List<Happening> story = new ArrayList<>();

  /** Forced exit codes, with keys such as {@code monitor web on alice}. */
  public final TreeMap<String, Integer> exits = new TreeMap<>();

  final List<ControllerEffect> effects = new ArrayList<>();
  final TreeMap<NodeName, Duration> ahead = new TreeMap<>();
  public final TreeMap<String, Runnable> during = new TreeMap<>();
  boolean pledged;

  private final TreeMap<NodeName, Controller> nodes = new TreeMap<>();
  private final TreeMap<NodeName, TreeSet<ResourceId>> running = new TreeMap<>();
  private final TreeMap<NodeName, Incarnation> incarnations = new TreeMap<>();
  final Set<String> promoted = new HashSet<>();
  private final Deque<Runnable> waiting = new ArrayDeque<>();
  private final TreeMap<NodeName, Instant> wakes = new TreeMap<>();
  private MonoTime mono = new MonoTime(1_000_000_000L);
  private Instant wall = Samples.EPOCH;
  private Term term = Term.NONE;
  private long index;

  public ConnectedControllers(String yaml, List<NodeName> names) {
    for (NodeName name : names) {
      running.put(name, new TreeSet<>());
      nodes.put(
          name,
          new Controller(name, new Incarnation(1), ClusterRecord.EMPTY, Samples::read, now()));
    }
    commit(new LedgerEntry.DefinitionsApplied(wall, yaml, "test", "").withNewDefaults(true));
  }

  private Now now() {
    return new Now(mono, wall, true, pledged);
  }

  public Controller node(NodeName name) {
    return Objects.requireNonNull(nodes.get(name));
  }

  /** Descriptions of the leaders' deferred actions. */
  List<String> heldBack() {
    return nodes.values().stream()
        .flatMap(node -> node.leaderView(now()).stream())
        .flatMap(view -> view.heldBack().stream())
        .map(DeferredAction::toString)
        .toList();
  }

  List<Problem> problems() {
    return nodes.values().stream()
        .flatMap(node -> node.leaderView(now()).stream())
        .flatMap(view -> view.plan().problems().stream())
        .toList();
  }

  public Set<ResourceId> on(NodeName name) {
    return Objects.requireNonNull(running.get(name));
  }

  public ClusterRecord record() {
    return nodes.firstEntry().getValue().record();
  }

  Incarnation incarnation(NodeName name) {
    return incarnations.getOrDefault(name, new Incarnation(1));
  }

  /** Restarts a node's daemon. It keeps the cluster state but loses its operation results. */
  void restart(NodeName name) {
    Incarnation next = new Incarnation(incarnation(name).number() + 1);
    incarnations.put(name, next);
    // A round trip through the stored format.
    ClusterRecord stored = Json.read(Json.text(node(name).record()), ClusterRecord.class);
    nodes.put(name, new Controller(name, next, stored, Samples::read, now()));
  }

  /** Starts a term with these members. */
  public void lead(NodeName leader, NodeName... others) {
    term = term.next();
    TreeMap<NodeName, AgreementEffect.Member> members = new TreeMap<>();
    TreeMap<NodeName, Incarnation> lives = new TreeMap<>();
    List<NodeName> all = new ArrayList<>(List.of(others));
    all.add(leader);
    all.forEach(n -> {
      lives.put(n, incarnation(n));
      // A round trip through the wire format.
      JsonText report = JsonText.written(Json.text(node(n).report()));
      members.put(n, new AgreementEffect.Member(incarnation(n), report));
    });
    commit(new LedgerEntry.TermBegan(wall, term, leader, lives));
    for (NodeName other : others) {
      step(other, new AgreementEffect.Following(term, leader, Collections.emptySortedMap()));
    }
    step(leader, new AgreementEffect.Leading(term, members));
    settle();
  }

  public void step(NodeName name, ControllerEvent event) {
    node(name).step(event, now()).forEach(effect -> carryOut(name, effect));
  }

  public void step(NodeName name, AgreementEffect.Notification news) {
    step(name, new ControllerEvent.Agreed(news));
  }

  public void commit(LedgerEntry entry) {
    Position at = new Position(term, ++index);
    nodes
        .keySet()
        .forEach(n -> step(n, new AgreementEffect.Committed(at.index(), at.term(), entry)));
  }

  public Instant wall() {
    return wall;
  }

  public long nanos() {
    return mono.nanos();
  }

  /** Records a log message, unless it is routine or a repetition. */
  private void told(NodeName name, String text) {
    String line = name + ": " + text;
    boolean known = story.stream().anyMatch(one -> one.text().equals(line));
    if (!known && !EXPECTED.matcher(text).matches()) {
      story.add(new Happening(nanos(), line));
    }
  }

  /** Runs all pending work. */
  public void settle() {
    while (!waiting.isEmpty()) {
      waiting.remove().run();
    }
  }

  /** Sets the system clock of all nodes. Timers that already run keep their remaining time. */
  void setClock(Duration by) {
    pass(Duration.ofMillis(100));
    wall = wall.plus(by);
    wakes.replaceAll((_, at) -> at.plus(by));
  }

  public void pass(Duration time) {
    long steps = Math.max(1, time.toMillis() / 100);
    for (long i = 0; i < steps; i++) {
      mono = mono.plus(Duration.ofMillis(100));
      wall = wall.plus(Duration.ofMillis(100));
      nodes.keySet().forEach(n -> step(n, new CoreEvent.Tick()));
      for (NodeName name : nodes.keySet()) {
        if (wakes.getOrDefault(name, Instant.MAX).compareTo(wall) <= 0) {
          wakes.remove(name);
          step(name, new CoreEvent.RecheckDue());
        }
      }
      settle();
    }
  }

  private void carryOut(NodeName name, ControllerEffect effect) {
    effects.add(effect);
    switch (effect) {
      case CoreEffect.SendController e ->
          waiting.add(() -> step(e.to(), new CoreEvent.MessageReceived(name, e.message())));
      case ControllerEffect.ForAgreement(AgreementEvent.Append e) ->
          waiting.add(() -> {
            e.entries().forEach(entry -> record(name, entry));
            step(name, new ControllerEvent.AppendEnded(e.token()));
          });
      case CoreEffect.RunAgent e -> waiting.add(() -> run(name, e.request()));
      case ControllerEffect.Decide e -> {
        PreparedPlan plan = e.answer(Scheduler::decide);
        step(name, new CoreEvent.Decided(e.number(), plan));
      }
      case CoreEffect.WakeAt e -> wakes.put(name, e.moment());
      case CoreEffect.Log e -> told(name, e.sentence());
      case CoreEffect.Fence e -> told(name, "[fences " + e.node() + "]");
      case CoreEffect.CancelFence e -> told(name, "[cancels the fence]");
      case CoreEffect.AbortFence e -> told(name, "[breaks the fence off]");
      case CoreEffect.StopsFailed e -> told(name, "[could not stop " + e.resources() + "]");
      case ControllerEffect.ForAgreement(AgreementEvent.OwnFenceRequired e) ->
          told(name, "[is to be fenced: " + e.reason() + "]");
      case ControllerEffect.Leave ignored -> told(name, "[says goodbye]");
      case CoreEffect.ExitUncleanly ignored -> told(name, "[exits without goodbye]");
      case ControllerEffect ignored -> {}
    }
  }

  private void record(NodeName leader, LedgerEntry entry) {
    switch (entry) {
      case LedgerEntry.OperationFailed e ->
          told(leader, "[records that " + e.operation() + " of " + e.resource() + " failed]");
      case LedgerEntry.FailureCausedFence e ->
          told(leader, "[bans " + e.resource() + " from " + e.node() + "]");
      case LedgerEntry.FailuresCleared e ->
          told(leader, "[forgets failures of " + e.resource() + "]");
      case LedgerEntry.OverrideLifted e -> told(leader, "[lifts " + e.key() + "]");
      case LedgerEntry ignored -> {}
    }
    commit(entry);
  }

  private void run(NodeName name, OperationRequest order) {
    PlannedAction.Operation action = order.action();
    String what = action.operation() + " " + action.resource() + " on " + name;
    if (action.interval().isZero() && !action.operation().equals("monitor")) {
      story.add(new Happening(nanos(), what));
    }
    Instant at = wall.plus(ahead.getOrDefault(name, Duration.ZERO));
    Incarnation before = incarnation(name);
    Optional.ofNullable(during.remove(what)).ifPresent(Runnable::run);
    if (!incarnation(name).equals(before)) {
      return; // The daemon died in this operation.
    }
    int code =
        exits.containsKey(what) ? Objects.requireNonNull(exits.get(what)) : perform(name, action);
    OperationRecord result = Samples.result(action, code, at);
    if (code == TIMES_OUT) {
      result =
          result.answered(
              new OperationRecord.Answer(
                  OperationRecord.Status.TIMED_OUT,
                  OcfExitCode.GENERIC_ERROR,
                  action.expectedExitCode(),
                  ""));
    }
    step(name, new CoreEvent.OperationEnded(Optional.of(order.operationId()), result));
  }

  private int perform(NodeName name, PlannedAction.Operation action) {
    Set<ResourceId> here = on(name);
    String copy = action.resource() + "@" + name;
    return switch (action.operation()) {
      case "start", "migrate_from" -> {
        here.add(action.resource());
        yield OcfExitCode.OK;
      }
      case "migrate_to" -> {
        here.remove(action.resource());
        on(action.migrationTarget().orElseThrow()).add(action.resource());
        yield OcfExitCode.OK;
      }
      case "stop" -> {
        here.remove(action.resource());
        promoted.remove(copy);
        yield OcfExitCode.OK;
      }
      case "promote" -> {
        promoted.add(copy);
        yield OcfExitCode.OK;
      }
      case "demote" -> {
        promoted.remove(copy);
        yield OcfExitCode.OK;
      }
      case "monitor" ->
          promoted.contains(copy)
              ? OcfExitCode.RUNNING_PROMOTED
              : here.contains(action.resource()) ? OcfExitCode.OK : OcfExitCode.NOT_RUNNING;
      case String ignored -> OcfExitCode.OK;
    };
  }
}
