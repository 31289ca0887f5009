package ha.core;

import ha.agents.executor.OperationRequest;
import ha.api.Endpoint;
import ha.core.api.ApiHandler;
import ha.core.api.config.ApplyHandler;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.plan.Decider;
import ha.core.controller.plan.ForecastingDecider;
import ha.membership.agreement.AgreementConfig;
import ha.membership.agreement.AgreementEffect;
import ha.membership.agreement.AgreementEvent;
import ha.membership.agreement.Build;
import ha.membership.agreement.PeerMessage;
import ha.membership.ledger.DiskWrite;
import ha.membership.ledger.Electorate;
import ha.membership.ledger.PersistentState;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import ha.model.yaml.YamlReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/** Complete cores in virtual time, with instant messages and disks that never fail. */
final class Bus {
  private final Set<String> promoted = new HashSet<>();
  final TreeMap<Long, List<ApiReply>> answers = new TreeMap<>();
  final TreeSet<NodeName> silent = new TreeSet<>();
  final List<DiskWrite> writes = new ArrayList<>();
  final List<String> said = new ArrayList<>();
  final List<CoreEffect.Fence> fenced = new ArrayList<>();
  final List<Long> calledOff = new ArrayList<>();
  final List<Long> brokenOff = new ArrayList<>();
  final List<NodeName> left = new ArrayList<>();

  /** The messages of failing operations, with keys such as {@code start web@alice}. */
  final TreeMap<String, String> failing = new TreeMap<>();

  /** Transforms each message in transit. */
  UnaryOperator<PeerMessage> edge = message -> message;

  /** Sees each effect before it is carried out. */
  BiConsumer<NodeName, CoreEffect> observer = (_, _) -> {};

  Plan plan = Plan.EMPTY;
  Decider decider = (definitions, snapshot, at) -> plan;
  Decider imagining = (definitions, snapshot, at) -> Plan.EMPTY;
  final Meter meter = new Meter();
  private final List<ApiReply> passedBack = new ArrayList<>();
  private final Set<String> running = new HashSet<>();
  private final Map<String, Optional<Definitions>> known = new HashMap<>();
  private final TreeMap<NodeName, NodeCore> cores = new TreeMap<>();
  private final Deque<Runnable> waiting = new ArrayDeque<>();
  private final String yaml;
  private final Definitions definitions;
  private MonoTime mono = new MonoTime(1_000_000_000L);
  private Instant wall = Instant.parse("2026-01-01T00:00:00Z");
  private long numbers;

  Bus(String yaml, List<NodeName> names) {
    definitions = known(yaml).orElseThrow();
    this.yaml = yaml;
    names.forEach(
        name -> boot(name, new Incarnation(1), PersistentState.fresh(new Incarnation(1))));
  }

  /** Starts a daemon, replacing the previous one. */
  void boot(NodeName name, Incarnation incarnation, PersistentState stored) {
    cores.put(
        name,
        new NodeCore(
            AgreementConfig.of(
                name,
                Build.of("test"),
                definitions.cluster(),
                Electorate.of(definitions),
                text -> known(text).map(Electorate::of),
                text -> known(text).map(d -> d.cluster().lease())),
            incarnation,
            stored,
            (d, snapshot, at) -> decider.decide(d, snapshot, at),
            this::known,
            new ApiHandler(
                new ForecastingDecider(
                    (d, snapshot, at) -> imagining.decide(d, snapshot, at),
                    start -> imagining.forecast(start)),
                new ApplyHandler((label, text) -> new YamlReader().read(label, text))),
            new NodeCore.Seed(yaml, "root@" + name),
            mono,
            wall));
  }

  /** As in a daemon, configurations are parsed before the core needs them. */
  private Optional<Definitions> known(String yaml) {
    return known.computeIfAbsent(yaml, Bus::read);
  }

  private static Optional<Definitions> read(String yaml) {
    return new YamlReader().read("test.yaml", yaml).definitions();
  }

  NodeCore core(NodeName name) {
    return Objects.requireNonNull(cores.get(name));
  }

  NodeName leader() {
    return core(cores.firstKey()).apiView().leader().orElseThrow();
  }

  NodeName follower() {
    NodeName leader = leader();
    return cores.keySet().stream().filter(n -> !n.equals(leader)).findFirst().orElseThrow();
  }

  long call(NodeName at, Endpoint<?, ?> endpoint, String query, String body) {
    return call(
        at, new ApiCall(endpoint.method().name(), endpoint.path(), query, body, "root@" + at));
  }

  long call(NodeName at, ApiCall call) {
    long number = ++numbers;
    answers.put(number, new ArrayList<>());
    step(at, new CoreEvent.Called(number, call));
    settle();
    return number;
  }

  /** The replies of {@code to} to a call that {@code from} forwards unchecked. */
  List<ApiReply> passedOn(NodeName from, NodeName to, ApiCall call) {
    passedBack.clear();
    step(to, new CoreEvent.CallForwarded(from, ++numbers, call, Optional.empty()));
    settle();
    return List.copyOf(passedBack);
  }

  List<ApiReply> answers(long number) {
    return Objects.requireNonNull(answers.get(number));
  }

  void stepClock(Duration by) {
    wall = wall.plus(by);
  }

  void pass(Duration time) {
    Duration tick = definitions.cluster().heartbeat().dividedBy(2);
    for (long i = time.dividedBy(tick); i > 0; i--) {
      mono = mono.plus(tick);
      wall = wall.plus(tick);
      cores.keySet().forEach(n -> step(n, new CoreEvent.Tick()));
      settle();
    }
  }

  void step(NodeName name, CoreEvent event) {
    meter
        .measured(event, () -> core(name).step(event, mono, wall))
        .forEach(effect -> carryOut(name, effect));
  }

  /** Returns the effects of an event without executing them. */
  List<CoreEffect> effects(NodeName name, CoreEvent event) {
    return core(name).step(event, mono, wall);
  }

  /** Delivers an event after those that already wait. */
  void later(NodeName name, CoreEvent event) {
    waiting.add(() -> step(name, event));
  }

  void settle() {
    while (!waiting.isEmpty()) {
      waiting.remove().run();
    }
  }

  private void send(NodeName from, NodeName to, CoreEvent event) {
    if (!silent.contains(from) && !silent.contains(to) && cores.containsKey(to)) {
      waiting.add(() -> step(to, event));
    }
  }

  private void carryOut(NodeName from, CoreEffect effect) {
    observer.accept(from, effect);
    switch (effect) {
      case CoreEffect.OfAgreement(AgreementEffect.Beat e) ->
          cores.keySet().stream()
              .filter(n -> !n.equals(from) && e.isFor(n))
              .forEach(n ->
                  send(
                      from,
                      n,
                      new CoreEvent.ForAgreement(
                          new AgreementEvent.PeerMessageReceived(from, e.life(), e.message()))));
      case CoreEffect.OfAgreement(AgreementEffect.Send e) ->
          send(
              from,
              e.to(),
              new CoreEvent.ForAgreement(
                  new AgreementEvent.PeerMessageReceived(from, e.life(), edge.apply(e.message()))));
      case CoreEffect.SendController e ->
          send(from, e.to(), new CoreEvent.MessageReceived(from, e.message()));
      case CoreEffect.ForwardCall e ->
          send(
              from,
              e.to(),
              new CoreEvent.CallForwarded(from, e.number(), e.call(), Optional.of(e.term())));
      case CoreEffect.ForwardAnswer e -> {
        passedBack.add(e.reply());
        send(from, e.to(), new CoreEvent.CallAnswered(from, e.number(), e.reply()));
      }
      case CoreEffect.RunOnWorker e -> waiting.add(() -> step(from, e.work().get()));
      case CoreEffect.Answer e -> answers(e.number()).add(e.reply());
      case CoreEffect.AskNodes e -> {
        ApiReply reply = ApiReply.ok(e.what().answer().apply(List.of()));
        waiting.add(() -> step(from, new CoreEvent.LocalCallAnswered(e.number(), reply)));
      }
      case CoreEffect.OfAgreement(AgreementEffect.Persist e) -> {
        writes.add(e.write());
        waiting.add(
            () -> step(from, new CoreEvent.ForAgreement(new AgreementEvent.Persisted(e.ticket()))));
      }
      case CoreEffect.OfAgreement(AgreementEffect.CheckPeerPower e) -> {
        var silent =
            new AgreementEvent.PeerPowerChecked(
                e.node(), AgreementEvent.PeerPowerChecked.Power.UNKNOWN);
        waiting.add(() -> step(from, new CoreEvent.ForAgreement(silent)));
      }
      case CoreEffect.Fence e -> fenced.add(e);
      case CoreEffect.CancelFence e -> calledOff.add(e.request());
      case CoreEffect.AbortFence e -> brokenOff.add(e.request());
      case CoreEffect.RunAgent e -> waiting.add(() -> step(from, ended(from, e.request())));
      case CoreEffect.Exit ignored -> left.add(from);
      case CoreEffect.Log e -> said.add(from + ": " + e.sentence());
      case CoreEffect ignored -> {}
    }
  }

  /** Simulates the agent for an operation. */
  private CoreEvent ended(NodeName node, OperationRequest run) {
    PlannedAction.Operation action = run.action();
    String copy = action.resource() + "@" + node;
    String failure = failing.get(action.operation() + " " + copy);
    if (failure != null) {
      return ended(run, OcfExitCode.GENERIC_ERROR, failure);
    }
    switch (action.operation()) {
      case "start", "migrate_from" -> running.add(copy);
      case "stop", "migrate_to" -> running.remove(copy);
      case "promote" -> promoted.add(copy);
      case "demote" -> promoted.remove(copy);
      case String ignored -> {}
    }
    if (action.operation().equals("monitor") && running.contains(copy) && promoted.contains(copy)) {
      return ended(run, OcfExitCode.RUNNING_PROMOTED, "");
    }
    boolean absent = action.operation().equals("monitor") && !running.contains(copy);
    return ended(run, absent ? OcfExitCode.NOT_RUNNING : OcfExitCode.OK, "");
  }

  private CoreEvent ended(OperationRequest run, int code, String reason) {
    return new CoreEvent.OperationEnded(
        Optional.of(run.operationId()),
        OperationRecord.of(
            run.action(),
            OperationRecord.Status.DONE,
            code,
            reason,
            Optional.of(wall),
            Optional.of(Duration.ofMillis(10))));
  }
}
