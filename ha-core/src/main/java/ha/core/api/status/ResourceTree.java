package ha.core.api.status;

import ha.agents.guest.ConfiguredVm;
import ha.api.ResourceStatus;
import ha.api.ResourceStatus.Failure;
import ha.api.ResourceStatus.Instance;
import ha.api.ResourceStatus.Kind;
import ha.api.ResourceStatus.State;
import ha.core.api.view.ApiView;
import ha.core.api.view.CurrentState;
import ha.core.api.view.InstanceStates;
import ha.core.controller.plan.PausedMonitors;
import ha.core.controller.state.DaemonAbsence;
import ha.core.controller.state.InFlight;
import ha.core.controller.state.NodeReport;
import ha.model.Durations;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.Score;
import ha.model.definition.AgentTrait;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.ResourceDefinition.Clone;
import ha.model.definition.ResourceDefinition.Group;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.ledger.ClusterRecord.FailureFact;
import ha.model.ledger.ClusterRecord.TimeoutFact;
import ha.model.outage.Outage;
import ha.model.outage.OutageLog;
import ha.model.plan.Problem;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.Standing;
import ha.model.vm.MigrationProgress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Builds the resource tree of the status, with locations and failures. */
final class ResourceTree {
  private final ApiView situation;
  private final Definitions definitions;
  private final List<Map<String, List<Instance>>> nodes = new ArrayList<>();
  private final Map<NodeName, Map<String, List<OperationRecord>>> histories = new TreeMap<>();
  private final Map<String, List<FailureFact>> failures;
  private final Map<String, List<TimeoutFact>> timeouts;
  private final Map<String, List<Problem>> errors;

  /** True if a node without a report may run resources. Without a leader, any other node may. */
  private final boolean mayRunUnseen;

  private final OutageLog outages;
  private final PausedMonitors paused;
  private final Optional<VmSummaries> vms;

  ResourceTree(ApiView situation, Definitions definitions) {
    this.situation = situation;
    this.definitions = definitions;
    outages = CurrentState.of(situation).outages();
    paused = new PausedMonitors(definitions);
    vms =
        ConfiguredVm.all(definitions).stream()
            .findAny()
            .map(_ -> new VmSummaries(situation, definitions));
    situation.reports().forEach((node, report) -> nodes.add(instances(node, report)));

    mayRunUnseen =
        situation.leading().isEmpty()
            || definitions.nodes().keySet().stream()
                .anyMatch(node -> situation.standing(node) == Standing.LOST);
    failures = byName(situation.record().failures(), f -> f.resource().base());
    timeouts = byName(situation.record().timeouts(), t -> t.resource().base());
    errors =
        byName(
            situation.plan().problems().stream()
                .filter(p -> p.severity() == Problem.Severity.ERROR && p.resource().isPresent())
                .toList(),
            p -> p.resource().map(ResourceId::base).orElse(""));
  }

  /** Builds an index, because linear searches are too slow with thousands of resources. */
  private static <T> Map<String, List<T>> byName(Collection<T> all, Function<T, String> name) {
    Map<String, List<T>> named = new TreeMap<>();
    all.forEach(one -> named.computeIfAbsent(name.apply(one), n -> new ArrayList<>()).add(one));
    return named;
  }

  List<ResourceStatus> build() {
    return definitions.resources().values().stream().map(d -> status(d, Inherited.NONE)).toList();
  }

  /** The options that a resource inherits from its parent. */
  private record Inherited(Role targetRole, boolean managed, boolean promotable) {
    private static final Inherited NONE = new Inherited(Role.STARTED, true, false);
  }

  private ResourceStatus status(ResourceDefinition definition, Inherited above) {
    boolean promotable =
        above.promotable() || flag(definition, OptionNames.Resource.PROMOTABLE, false);
    Inherited mine =
        new Inherited(
            option(definition, OptionNames.Resource.TARGET_ROLE)
                .map(ResourceTree::role)
                .orElse(above.targetRole()),
            flag(definition, OptionNames.Resource.MANAGED, above.managed())
                && !flag(definition, OptionNames.Resource.MAINTENANCE, false),
            promotable);
    return switch (definition) {
      case Primitive p -> primitive(p, Kind.PRIMITIVE, p.id(), mine);
      case Group g -> holder(g, Kind.GROUP, mine);
      case Clone c -> clone(c, mine);
      case ResourceDefinition.Bundle b -> holder(b, Kind.CLONE, mine);
    };
  }

  private ResourceStatus clone(Clone clone, Inherited mine) {
    Kind kind = mine.promotable() ? Kind.PROMOTABLE_CLONE : Kind.CLONE;
    return clone.child() instanceof Primitive p
        ? primitive(p, kind, clone.id(), mine)
        : holder(clone, kind, mine);
  }

  /** The status of a collective resource, which has only children. */
  private ResourceStatus holder(ResourceDefinition definition, Kind kind, Inherited mine) {
    return new ResourceStatus(
        definition.id(),
        kind,
        "",
        mine.targetRole(),
        mine.managed(),
        blocked(definition.id()),
        List.of(),
        List.of(),
        List.of(),
        definition.parts().stream().map(part -> status(part, mine)).toList(),
        Optional.empty());
  }

  private ResourceStatus primitive(
      Primitive primitive, Kind kind, ResourceId shownAs, Inherited mine) {
    List<Instance> instances = new ArrayList<>();
    for (Map<String, List<Instance>> onNode : nodes) {
      onNode.getOrDefault(primitive.id().value(), List.of()).stream()
          .map(one -> mine.promotable() ? asPromotable(one) : one)
          .map(one -> withCaveat(one, primitive.id()))
          .forEach(instances::add);
    }
    instances.addAll(kept(primitive));
    if (instances.isEmpty()) {
      State state = mayRunUnseen ? State.UNKNOWN : State.STOPPED;
      instances.add(new Instance(primitive.id(), Optional.empty(), state, Optional.empty()));
    }
    return new ResourceStatus(
        shownAs,
        kind,
        primitive.agent().toString(),
        mine.targetRole(),
        mine.managed(),
        blocked(primitive.id()),
        instances,
        failures(primitive),
        timeouts.getOrDefault(primitive.id().value(), List.of()),
        List.of(),
        vm(primitive));
  }

  private Optional<ResourceStatus.VmStatus> vm(Primitive primitive) {
    return Optional.of(primitive)
        .filter(resource -> resource.agent().has(AgentTrait.VIRTUAL_MACHINE))
        .flatMap(vm -> vms.map(all -> all.of(vm.id())));
  }

  /** The unmonitored instances on nodes whose daemon has exited. */
  private List<Instance> kept(Primitive primitive) {
    return situation.record().nodes().entrySet().stream()
        .filter(
            e -> DaemonAbsence.is(e.getValue()) && e.getValue().keeps().contains(primitive.id()))
        .map(e ->
            new Instance(primitive.id(), Optional.of(e.getKey()), State.UNKNOWN, Optional.empty()))
        .toList();
  }

  /** The active or changing instances on the node, by resource name. */
  private Map<String, List<Instance>> instances(NodeName node, NodeReport report) {
    Map<ResourceId, List<OperationRecord>> history = new TreeMap<>();
    for (OperationRecord record : report.history()) {
      history.computeIfAbsent(record.resource(), r -> new ArrayList<>(2)).add(record);
    }
    Map<ResourceId, InFlight> running = new TreeMap<>();
    for (InFlight each : report.inFlight()) {
      if (each.interval().isZero()) {
        running.put(each.resource(), each);
        history.putIfAbsent(each.resource(), List.of());
      }
    }
    Map<String, List<Instance>> found = new TreeMap<>();
    history.forEach((id, records) -> {
      State state = InstanceStates.of(records);
      Optional<InFlight> flight = Optional.ofNullable(running.get(id));
      boolean probing = flight.map(f -> f.operation().equals("monitor")).orElse(false);
      if (state != State.STOPPED || (flight.isPresent() && !probing)) {
        found
            .computeIfAbsent(id.base(), name -> new ArrayList<>(1))
            .add(new Instance(id, Optional.of(node), state, flight.map(f -> shown(f, node))));
      }
    });
    return found;
  }

  private Instance withCaveat(Instance one, ResourceId service) {
    NodeName node = one.node().orElseThrow();
    Outage outage = outages.ongoing().get(service);
    boolean frozen = outage != null && outage.frozen() && outages.nodes(service).contains(node);
    if (!one.state().runs() || !(frozen || paused.include(service, node, situation.record()))) {
      return one;
    }
    var caveat = frozen ? ResourceStatus.Caveat.FROZEN : ResourceStatus.Caveat.NOT_MONITORED;
    return new Instance(one.id(), one.node(), one.state(), one.running(), Optional.of(caveat));
  }

  private static Instance asPromotable(Instance one) {
    return one.state() == State.STARTED
        ? new Instance(one.id(), one.node(), State.UNPROMOTED, one.running())
        : one;
  }

  private ResourceStatus.InFlight shown(InFlight flight, NodeName node) {
    return new ResourceStatus.InFlight(
        flight.operation(),
        flight.since(),
        flight.action().timeOpen()
            ? Optional.empty()
            : Optional.of(flight.since().plus(flight.action().timeout())),
        flight.action().migrationTarget(),
        Optional.ofNullable(situation.record().attributes().get(node))
            .flatMap(attributes -> MigrationProgress.of(attributes, flight.resource()))
            .filter(progress -> progress.isRunning() && flight.operation().equals("migrate_to")));
  }

  private List<Failure> failures(Primitive primitive) {
    return failures.getOrDefault(primitive.id().value(), List.of()).stream()
        .map(f -> failure(primitive, f))
        .toList();
  }

  private Failure failure(Primitive primitive, FailureFact fact) {
    Score limit = threshold(primitive, definitions);
    Optional<Instant> expires =
        optionOrDefault(primitive, OptionNames.Resource.FAILURE_TIMEOUT, definitions)
            .flatMap(Durations::read)
            .filter(d -> !d.isZero())
            .map(fact.last()::plus)
            .or(() ->
                fact.count().compareTo(limit) < 0 && !fact.isCrashLoop()
                    ? Optional.empty()
                    : forgottenAt(fact))
            .filter(_ -> fact.fenced().isEmpty());
    return new Failure(
        fact.resource(),
        fact.node(),
        fact.operation(),
        fact.count(),
        limit,
        fact.last(),
        expires,
        fact.exitCode(),
        fact.exitReason());
  }

  /** When the failure is cleared, if the resource is running again on the same node. */
  private Optional<Instant> forgottenAt(FailureFact fact) {
    List<OperationRecord> history =
        histories
            .computeIfAbsent(fact.node(), this::history)
            .getOrDefault(fact.resource().base(), List.of());
    return switch (InstanceStates.of(history)) {
      case STARTED, UNPROMOTED, PROMOTED -> situation.record().count(fact).forgottenAt();
      case STOPPED, FAILED, UNKNOWN -> Optional.empty();
    };
  }

  private Map<String, List<OperationRecord>> history(NodeName node) {
    NodeReport report = situation.reports().get(node);
    return report == null
        ? new TreeMap<>()
        : byName(report.history(), record -> record.resource().base());
  }

  private String blocked(ResourceId id) {
    return errors.getOrDefault(id.value(), List.of()).stream()
        .map(Problem::text)
        .findFirst()
        .orElse("");
  }

  /** The fail count at which the resource is banned from a node. */
  static Score threshold(Primitive primitive, Definitions definitions) {
    return optionOrDefault(primitive, OptionNames.Resource.MIGRATION_THRESHOLD, definitions)
        .map(ResourceTree::score)
        .orElse(Score.INFINITY);
  }

  private static Optional<String> optionOrDefault(
      ResourceDefinition definition, String key, Definitions definitions) {
    return option(definition, key)
        .or(() -> AttributeSet.first(definitions.resourceDefaults(), key));
  }

  private static Optional<String> option(ResourceDefinition definition, String key) {
    return AttributeSet.first(definition.options(), key);
  }

  private boolean flag(ResourceDefinition definition, String key, boolean otherwise) {
    return option(definition, key).map(Boolean::parseBoolean).orElse(otherwise);
  }

  private static Role role(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "stopped" -> Role.STOPPED;
      case "unpromoted" -> Role.UNPROMOTED;
      case "promoted" -> Role.PROMOTED;
      default -> Role.STARTED;
    };
  }

  private static Score score(String text) {
    try {
      return Score.parse(text);
    } catch (IllegalArgumentException e) {
      return Score.INFINITY;
    }
  }
}
