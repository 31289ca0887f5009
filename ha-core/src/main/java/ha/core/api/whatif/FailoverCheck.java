package ha.core.api.whatif;

import ha.api.FailoverReadiness;
import ha.api.FailoverReadiness.PredictedLoss;
import ha.api.FailoverReadiness.Survival;
import ha.api.VerdictCode;
import ha.api.VerdictReason;
import ha.api.WhatIfAnswer.Fate;
import ha.api.WhatIfAnswer.ResourceFate;
import ha.core.api.view.ApiView;
import ha.core.api.view.CurrentState;
import ha.core.api.view.ForbiddenNodes;
import ha.core.api.view.PlanSummaries;
import ha.core.api.view.StoppedVms;
import ha.core.controller.plan.Decider;
import ha.core.controller.plan.PlanInputs;
import ha.core.controller.state.IndexedDefinitions;
import ha.core.controller.state.NodeReport;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.Score;
import ha.model.definition.AgentTrait;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.ledger.ClusterUplinks;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.PlacementMode;
import ha.model.message.Fix;
import ha.model.outage.Outage;
import ha.model.plan.Decision;
import ha.model.plan.Placement;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.plan.Problem;
import ha.model.plan.Reason;
import ha.model.snapshot.Snapshot;
import ha.model.vm.HostReport;
import ha.model.vm.VmOperation;
import ha.model.volume.DrbdToolFault;
import ha.policy.whatif.LookAhead;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Predicts whether the services would survive the loss of each node. It makes one plan per node, so
 * it must not run on the core thread. No decision of the cluster depends on the result.
 */
public final class FailoverCheck {
  /** The limit for nodes times resources. Planning takes about a second at this size. */
  private static final int MAX_SIZE = 20_000;

  private final ApiView view;
  private final Definitions definitions;
  private final PlanInputs inputs;
  private final Decider decider;
  private final Plan withoutLoss;
  private final ForbiddenNodes forbidden;
  private final List<DrbdToolFault> toolFaults;
  private final IndexedDefinitions indexed;
  private final ClusterUplinks uplinks;
  private final Map<ResourceId, PredictedMove> vms = new TreeMap<>();
  private final List<Optional<Long>> spareAfterLoss = new ArrayList<>();

  /** The prediction for the whole cluster, and for each running VM. */
  public record PredictedFailovers(
      FailoverReadiness readiness,
      Map<ResourceId, PredictedMove> vms,
      Optional<Long> spareMemory) {}

  private FailoverCheck(ApiView view, Definitions definitions, PlanInputs inputs, Decider decider) {
    this.view = view;
    this.definitions = definitions;
    this.inputs = inputs;
    this.decider = decider.withoutWitnesses();
    this.withoutLoss = inputs.decide(this.decider);
    this.forbidden = new ForbiddenNodes(definitions, withoutLoss);
    this.toolFaults =
        view.reports().keySet().stream()
            .flatMap(node -> DrbdToolFault.on(node, view.record().attributes()).stream())
            .toList();
    this.indexed = new IndexedDefinitions(definitions);
    this.uplinks = ClusterUplinks.of(view.record());
  }

  /** Empty on a follower, in a one-node cluster and in a very large cluster. */
  public static Optional<PredictedFailovers> predict(ApiView view, Decider decider) {
    return view.definitions()
        .filter(definitions -> view.leading().isPresent() && isWorthChecking(definitions))
        .map(definitions ->
            new FailoverCheck(view, definitions, view.planInputs(definitions), decider))
        .map(check -> new PredictedFailovers(check.readiness(), check.vms, check.spareMemory()));
  }

  /** The part of {@link #predict} that is about the whole cluster. */
  public static Optional<FailoverReadiness> now(ApiView view, Decider decider) {
    return predict(view, decider).map(PredictedFailovers::readiness);
  }

  /** A migration often follows a fault that the latest check has not seen yet (safety rule S17). */
  public static FailoverReadiness during(List<VmOperation> operations, FailoverReadiness latest) {
    return operations.stream()
        .filter(operation -> operation instanceof VmOperation.VmMigration m && m.holdsLock())
        .findFirst()
        .filter(_ -> latest.verdict() == Survival.READY)
        .map(running -> latest.limitedBy(Survival.UNKNOWN, running.resource() + " is migrating"))
        .orElse(latest);
  }

  /** The node failures that the services survive now, but would not survive after a change. */
  public static List<String> warnings(
      List<LedgerEntry> entries, Definitions next, ApiView view, Decider decider) {
    FailoverReadiness before = now(view, decider).filter(_ -> isWorthChecking(next)).orElse(null);
    if (before == null) {
      return List.of();
    }
    PlanInputs changed = PlanSummaries.inputsAfter(entries, next, view);
    Snapshot settled =
        new LookAhead(changed.definitions(), view.at(), decider::forecast)
            .after(changed.snapshot(), changed.decide(decider));
    Set<ResourceId> known =
        before.losses().stream()
            .filter(FailoverCheck::isAtRisk)
            .flatMap(loss -> loss.affected().stream())
            .collect(Collectors.toSet());
    return new FailoverCheck(
            view, next, new PlanInputs(changed.definitions(), settled, view.at()), decider)
        .readiness().losses().stream()
            .filter(loss -> isAtRisk(loss) && !known.containsAll(loss.affected()))
            .map(loss -> "after this change, " + loss.text())
            .toList();
  }

  private static boolean isAtRisk(PredictedLoss loss) {
    return loss.verdict() == Survival.AT_RISK;
  }

  private static boolean isWorthChecking(Definitions definitions) {
    int nodes = definitions.withoutWitnesses().nodes().size();
    return nodes > 1 && (long) nodes * definitions.primitives().size() <= MAX_SIZE;
  }

  private FailoverReadiness readiness() {
    Set<NodeName> nodes = definitions.withoutWitnesses().nodes().keySet();
    FailoverReadiness predicted =
        FailoverReadiness.of(
            view.reports().keySet().stream().filter(nodes::contains).map(this::lossOf).toList());
    if (predicted.verdict() != Survival.READY) {
      return predicted;
    }
    // A service that is already down survives no failure, but no prediction reports it as lost.
    List<NodeName> unavailable = nodes.stream().filter(node -> !isAvailable(node)).toList();
    if (nodes.size() - unavailable.size() < 2) {
      return predicted.limitedBy(
          Survival.AT_RISK,
          "there is no spare node (offline or on standby: " + Phrases.list(unavailable) + ")");
    }
    for (Outage outage : CurrentState.openOutages(view)) {
      if (outage.unreachable()) {
        return predicted.limitedBy(
            Survival.AT_RISK, outage.service() + " is unreachable: " + outage.why());
      }
    }

    Set<ResourceId> running = placed(withoutLoss, Role::isActive, _ -> true);
    List<ResourceId> down =
        Stream.concat(
                CurrentState.openOutages(view).stream()
                    .filter(outage -> !outage.cause().isPlanned())
                    .map(Outage::service),
                withoutLoss.problems().stream()
                    .filter(problem -> problem.severity() == Problem.Severity.ERROR)
                    .flatMap(problem -> problem.resource().stream()))
            .map(id -> new ResourceId(id.base()))
            .filter(id -> indexed.primitive(id).isPresent() && !running.contains(id))
            .distinct()
            .toList();
    return down.isEmpty()
        ? predicted
        : predicted.limitedBy(Survival.UNKNOWN, Phrases.few(down, 3, ", ") + " cannot run now");
  }

  private Optional<Long> spareMemory() {
    return spareAfterLoss.contains(Optional.empty())
        ? Optional.empty()
        : spareAfterLoss.stream().flatMap(Optional::stream).min(Long::compare);
  }

  private boolean isAvailable(NodeName node) {
    return view.reports().containsKey(node) && view.record().override("standby/" + node).isEmpty();
  }

  private PredictedLoss lossOf(NodeName node) {
    WhatIfHandler loss =
        WhatIfHandler.predict(
            List.of(node), view, definitions, MemoryCapacity.enforced(inputs), decider);
    List<NodeName> survivors =
        definitions.servers().stream()
            .filter(other -> !other.equals(node) && isAvailable(other))
            .toList();
    spareAfterLoss.add(MemoryForecast.spare(view, loss.plan(), survivors));
    Set<ResourceId> running = placed(withoutLoss, Role::isActive, _ -> true);
    Set<ResourceId> lostRoles = lostPromotions(node, loss);
    Map<ResourceId, String> down = new LinkedHashMap<>();
    Map<ResourceId, String> unknown = new LinkedHashMap<>();
    List<ResourceId> expendable = new ArrayList<>();
    for (ResourceFate fate : loss.fates()) {
      Optional<String> cause =
          fate.outcome() == Fate.DOWN
              ? Optional.of(cause(fate, loss))
              : lostRoles.contains(fate.name())
                  ? Optional.of(loss.recovers() ? noReplica(fate.name()) : fate.why())
                  : failingPromotion(fate.name(), loss).or(() -> missingUplink(fate, node));
      if (cause.isPresent() && running.contains(fate.name())) {
        if (isExpendable(fate.name(), node)) {
          expendable.add(fate.name());
        } else {
          down.put(fate.name(), cause.get());
        }
      } else if (fate.outcome() == Fate.MOVES) {
        unchecked(fate).ifPresent(why -> unknown.put(fate.name(), why));
      }
    }
    down.keySet().removeAll(disksOf(down.keySet(), expendable));
    for (ResourceFate fate : loss.fates()) {
      if (fate.from().equals(List.of(node)) && vm(fate).isPresent()) {
        vms.put(
            fate.name(),
            new PredictedMove(
                node,
                fate.to().stream().findFirst(),
                obstacle(fate.name(), node, down, expendable),
                Optional.ofNullable(unknown.get(fate.name()))
                    .map(VerdictCode.FAILOVER_NOT_CHECKED::reason)));
      }
    }
    Map<ResourceId, String> worst = down.isEmpty() ? unknown : down;
    Survival verdict =
        down.isEmpty() ? unknown.isEmpty() ? Survival.READY : Survival.UNKNOWN : Survival.AT_RISK;
    return new PredictedLoss(
        node,
        verdict,
        List.copyOf(worst.keySet()),
        expendable,
        worst.values().stream().findFirst().orElse(""),
        List.of(),
        displaced(loss));
  }

  private Set<ResourceId> lostPromotions(NodeName node, WhatIfHandler loss) {
    Set<ResourceId> lost = placed(withoutLoss, Role.PROMOTED::equals, node::equals);
    lost.removeAll(
        placed(
            loss.plan(), Role.PROMOTED::equals, other -> loss.recovers() && !other.equals(node)));
    return lost;
  }

  /** The owner thinks of VMs, so the volume of a typed VM is not listed beside it. */
  private List<ResourceId> disksOf(Set<ResourceId> down, List<ResourceId> expendable) {
    return definitions.vms().entrySet().stream()
        .filter(vm -> down.contains(vm.getKey()) || expendable.contains(vm.getKey()))
        .filter(vm -> PlacementMode.placesAsVm(inputs.definitions(), vm.getKey()))
        .map(vm -> vm.getValue().volume(vm.getKey()))
        .toList();
  }

  private static List<ResourceId> displaced(WhatIfHandler loss) {
    return loss.plan().decisions().stream()
        .filter(
            vm -> loss.recovers() && StoppedVms.stops(vm) && StoppedVms.has(vm, Decision.DISPLACED))
        .map(Decision::resource)
        .toList();
  }

  private static Optional<VerdictReason> obstacle(
      ResourceId vm, NodeName lost, Map<ResourceId, String> down, List<ResourceId> expendable) {
    if (expendable.contains(vm)) {
      return Optional.of(
          VerdictCode.FAILOVER_EXCLUDED.reason(
              "the configuration lets it stay down if " + lost + " fails",
              Fix.hactl("config", "edit")
                  .after("to protect it, allow another server, and remove any negative priority")));
    }
    return Optional.ofNullable(down.get(vm))
        .map(cause ->
            VerdictCode.FAILOVER_AT_RISK.reason(
                cause,
                Fix.hactl("simulate", "--node-down", lost)
                    .after("fix the cause; for details, run")));
  }

  private Optional<Primitive> vm(ResourceFate fate) {
    return indexed
        .primitive(fate.name())
        .filter(resource -> resource.agent().has(AgentTrait.VIRTUAL_MACHINE));
  }

  private static Set<ResourceId> placed(Plan plan, Predicate<Role> role, Predicate<NodeName> node) {
    return plan.placement().stream()
        .filter(
            placement -> role.test(placement.role()) && placement.node().filter(node).isPresent())
        .map(Placement::base)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The reason against a surviving node. The scheduler's summary is only that no node is left. */
  private String cause(ResourceFate fate, WhatIfHandler loss) {
    return loss.plan().decisions().stream()
        .filter(decision -> loss.recovers() && decision.base().equals(fate.name()))
        .filter(decision -> loss.failure(decision).isEmpty())
        .filter(decision -> !StoppedVms.has(decision, Decision.DISPLACED))
        .flatMap(decision -> decision.nodes().stream())
        .filter(verdict -> !fate.from().contains(verdict.node()))
        .flatMap(verdict -> verdict.contributions().stream())
        .filter(reason -> reason.score().equals(Optional.of(Score.MINUS_INFINITY)))
        .map(Reason::text)
        .findFirst()
        .orElse(fate.why());
  }

  /** The scheduler ignores these reports, so that a wrong one cannot prevent a failover. */
  private Optional<String> failingPromotion(ResourceId resource, WhatIfHandler loss) {
    return toolFaults.stream()
        .filter(fault -> fault.resource().equals(resource.value()))
        .filter(fault ->
            placed(loss.plan(), Role.PROMOTED::equals, fault.node()::equals).contains(resource)
                && !placed(withoutLoss, Role.PROMOTED::equals, fault.node()::equals)
                    .contains(resource))
        .findFirst()
        .map(fault -> fault.node() + " cannot promote it: " + fault.cause());
  }

  /** A VM that restarts without its network is still down for its users. */
  private Optional<String> missingUplink(ResourceFate fate, NodeName lost) {
    return fate.to().stream()
        .filter(_ -> fate.outcome() == Fate.MOVES)
        .flatMap(target -> uplinks.knownLossByMove(fate.name(), lost, target).stream())
        .findFirst();
  }

  private static String noReplica(ResourceId resource) {
    return "no other instance of " + resource + " is ready to be promoted";
  }

  private boolean isExpendable(ResourceId resource, NodeName lost) {
    return indexed.priorities().of(resource) < 0
        || definitions.withoutWitnesses().nodes().keySet().stream()
            .allMatch(node -> node.equals(lost) || forbidden.contain(resource, node));
  }

  private Optional<String> unchecked(ResourceFate fate) {
    return vm(fate)
        .flatMap(vm ->
            MemoryCapacity.whyUnknown(vm, fate.to(), definitions, view)
                .or(() ->
                    fate.to().stream()
                        .filter(node -> isChecking(node, vm.id()))
                        .findFirst()
                        .map(node -> node + " has not checked its VMs yet")));
  }

  private boolean isChecking(NodeName node, ResourceId vm) {
    return Optional.ofNullable(view.record().attributes().get(node))
            .filter(all -> all.containsKey(HostReport.UNCHECKED))
            .isPresent()
        || view.reports().getOrDefault(node, NodeReport.EMPTY).inFlight().stream()
            .anyMatch(running -> running.action().key().probes() && running.resource().equals(vm))
        || withoutLoss.actions().stream()
            .anyMatch(action ->
                action instanceof PlannedAction.Operation probe
                    && probe.key().probes()
                    && probe.base().equals(vm)
                    && probe.node().equals(node));
  }
}
