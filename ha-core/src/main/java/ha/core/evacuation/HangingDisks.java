package ha.core.evacuation;

import ha.api.NodeAttributes;
import ha.api.Replica;
import ha.core.api.replica.CurrentReplicas;
import ha.core.api.replica.PeerFencing;
import ha.core.api.view.ApiView;
import ha.core.api.view.PlanSummaries;
import ha.core.api.view.ReplicaReports;
import ha.core.api.whatif.MemoryCapacity;
import ha.core.api.whatif.SurvivingNodes;
import ha.core.controller.plan.Decider;
import ha.core.controller.plan.PlanInputs;
import ha.core.controller.state.FenceShutdowns;
import ha.membership.ledger.Electorate;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.definition.AgentTrait;
import ha.model.definition.Definitions;
import ha.model.definition.MigrationVolumes;
import ha.model.definition.PairTopology;
import ha.model.definition.ResourceDefinition;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.message.Described;
import ha.model.plan.Decision;
import ha.model.plan.Placement;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.vm.MigrationProgress;
import ha.model.vm.VmOperation.VmMigration;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Decides whether a server may be fenced because the disk of a promoted volume hangs there. */
public record HangingDisks(ApiView view, Definitions definitions) {
  private static final String NO_ROOM = "no other server has enough free capacity for ";

  /** A second reboot would not repair the disk, and could move the VMs back and forth. */
  private static final Duration COOLDOWN = Duration.ofDays(1);

  /** The cluster has requested the fence. */
  public record HangingDiskFenced(NodeName node) implements Described {
    @Override
    public String text() {
      return "a disk of " + node + " hangs, so the server is fenced";
    }
  }

  public static boolean areReportedIn(ClusterRecord record) {
    return !nodesIn(Replica.all(new NodeAttributes(record.attributes()))).isEmpty();
  }

  private static List<NodeName> nodesIn(Map<String, List<Replica>> replicas) {
    return replicas.values().stream()
        .flatMap(List::stream)
        .filter(side -> side.isPrimary() && side.hasHangingDisk())
        .map(Replica::node)
        .distinct()
        .toList();
  }

  /** The servers with a current report of such a disk. */
  List<NodeName> nodes() {
    return nodesIn(Replica.all(new ReplicaReports(view).attributes())).stream()
        .filter(node -> view.record().override(view.fence(node, FenceMode.REBOOT).key()).isEmpty())
        .toList();
  }

  /** A value that changes while the node's migrations advance. */
  List<?> migrationProgress(NodeName node) {
    return List.of(
        view.record().operations(),
        view
            .record()
            .attributes()
            .getOrDefault(node, Collections.emptySortedMap())
            .entrySet()
            .stream()
            .filter(attribute -> MigrationProgress.isAttribute(attribute.getKey()))
            .map(Map.Entry::getValue)
            .toList());
  }

  boolean isFrozen(ResourceId vm, NodeName node) {
    return MigrationVolumes.users(definitions).entrySet().stream()
        .filter(users -> users.getValue().contains(vm))
        .flatMap(users -> Replica.of(view.record().attributes(), users.getKey(), node).stream())
        .anyMatch(Replica::isFrozen);
  }

  /** Why a fence would not help, or could lose data. */
  Optional<String> objection(NodeName node, Decider decider) {
    if (view.isHandsOff(node, definitions)) {
      return Optional.of("maintenance mode is on");
    }
    if (view.record().history().stream()
        .anyMatch(event ->
            event.is(HangingDiskFenced.class)
                && event.node().equals(Optional.of(node))
                && event.at().plus(COOLDOWN).isAfter(view.at()))) {
      return Optional.of("it was already fenced for a hanging disk in the last 24 hours");
    }
    Set<NodeName> others = new TreeSet<>(view.reports().keySet());
    others.remove(node);
    Electorate voters = Electorate.of(definitions);
    if (!(PairTopology.canSuspendTieBreaker(definitions) ? voters.withoutWitnessVote() : voters)
        .hasQuorum(others, _ -> definitions.cluster().lastMan())) {
      return Optional.of("the other nodes have no quorum without it");
    }
    return new PeerFencing(view.definitions(), view.record(), view.at())
        .refusal()
        .or(() ->
            Optional.ofNullable(
                SurvivingNodes.of(view, definitions, List.of(node)).unfenced().get(node)))
        .or(() -> missingReplica(node))
        .or(() -> stranded(node, decider));
  }

  private Optional<String> missingReplica(NodeName node) {
    Set<NodeName> unsuitable = new TreeSet<>(Set.of(node));
    Replica.all(new NodeAttributes(view.record().attributes())).values().stream()
        .flatMap(List::stream)
        .filter(Replica::hasHangingDisk)
        .forEach(side -> unsuitable.add(side.node()));
    return new CurrentReplicas(view)
        .lastReported().volumes().stream()
            .filter(
                volume -> volume.nodes().contains(node) && unsuitable.containsAll(volume.current()))
            .findFirst()
            .map(volume ->
                "no server with working disks has an up-to-date replica of " + volume.resource());
  }

  /** A VM that would not run after the fence. The shutdowns end with the fence. */
  private Optional<String> stranded(NodeName node, Decider decider) {
    List<LedgerEntry> assumed = new ArrayList<>(fence(node));
    shutdowns().keySet().forEach(vm -> assumed.add(endShutdown(vm, "")));
    PlanInputs inputs = PlanSummaries.inputsAfter(assumed, definitions, view);
    Plan plan = inputs.decide(decider);
    Set<ResourceId> vms =
        definitions.primitives().stream()
            .filter(vm -> vm.agent().has(AgentTrait.VIRTUAL_MACHINE))
            .map(ResourceDefinition.Primitive::id)
            .collect(Collectors.toSet());
    Set<ResourceId> placed = placedElsewhere(plan, node);
    placed.retainAll(vms);
    Set<ResourceId> stopping = shutdowns().keySet();
    Optional<String> unplaced =
        plan.decisions().stream()
            .filter(d -> vms.contains(d.resource()))
            .filter(d -> d.activeOn().contains(node) || stopping.contains(d.resource()))
            .filter(d -> d.blocked() || !placed.contains(d.resource()))
            .findFirst()
            .map(d ->
                lacksRoom(d)
                    ? NO_ROOM + d.resource()
                    : d.resource() + " could not start on another server");
    if (unplaced.isPresent()) {
      return unplaced;
    }
    placed.removeAll(placedElsewhere(MemoryCapacity.enforced(inputs).decide(decider), node));
    return Optional.of(List.copyOf(placed))
        .filter(left -> !left.isEmpty())
        .map(left -> NO_ROOM + Phrases.few(left, 3, ", "));
  }

  private static boolean lacksRoom(Decision vm) {
    return vm.nodes().stream()
        .flatMap(node -> node.contributions().stream())
        .anyMatch(reason -> reason.rule().equals(Decision.MEMORY));
  }

  private static Set<ResourceId> placedElsewhere(Plan plan, NodeName node) {
    return plan.placement().stream()
        .filter(p -> p.role().isActive() && p.node().filter(to -> !to.equals(node)).isPresent())
        .map(Placement::resource)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The VMs that are being shut down before a fence, and when that was requested. */
  SortedMap<ResourceId, Instant> shutdowns() {
    SortedMap<ResourceId, Instant> all = new TreeMap<>();
    for (ClusterRecord.OverrideFact fact : view.record().overrides()) {
      FenceShutdowns.vm(fact).ifPresent(vm -> all.put(vm, fact.since()));
    }
    return all;
  }

  /** A restart would not interrupt a migration, so the fence must not wait for one. */
  boolean isMigrating(ResourceId vm) {
    return view.record().operations().stream()
        .anyMatch(o -> o instanceof VmMigration m && m.resource().equals(vm) && m.holdsLock());
  }

  LedgerEntry endShutdown(ResourceId vm, String why) {
    String key = new OperatorOverride.Restart(vm, Optional.empty()).key();
    return new LedgerEntry.OverrideLifted(view.at(), key, LedgerEntry.CLUSTER, why);
  }

  List<LedgerEntry> fence(NodeName node) {
    return List.of(
        LedgerEntry.Noted.of(
            view.at(), new HangingDiskFenced(node), Optional.empty(), Optional.of(node)),
        new LedgerEntry.OverrideSet(
            view.at(), view.fence(node, FenceMode.REBOOT), LedgerEntry.CLUSTER, "its disk hangs"));
  }
}
