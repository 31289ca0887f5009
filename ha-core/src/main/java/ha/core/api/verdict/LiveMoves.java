package ha.core.api.verdict;

import ha.agents.guest.ConfiguredVm;
import ha.api.ClusterProtection;
import ha.api.ClusterStatus;
import ha.api.FailoverReadiness;
import ha.api.FenceChecks;
import ha.api.PlanSummary;
import ha.api.Refusal;
import ha.api.VerdictCode;
import ha.api.VerdictReason;
import ha.api.VmVerdict;
import ha.api.VolumeError;
import ha.core.api.status.EvacuationStatus;
import ha.core.api.status.FenceView;
import ha.core.api.status.HardwareProblems;
import ha.core.api.view.ApiView;
import ha.core.api.view.PlanSummaries;
import ha.core.balance.VmBalancer;
import ha.core.controller.plan.Decider;
import ha.core.controller.plan.EvacuationGuard;
import ha.core.controller.plan.PlanInputs;
import ha.core.evacuation.MigrationCheck;
import ha.jobs.BalanceGoal;
import ha.jobs.MovePlanner;
import ha.jobs.MovePlanner.ClusterFault;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.MigrationVolumes;
import ha.model.ledger.ClusterUplinks;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.message.Fix;
import ha.model.plan.Decision;
import ha.model.plan.Plan;
import ha.policy.Scheduler;
import ha.policy.vms.VmLayout;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks the migrations of a job with a new verdict and the leader's scheduler. Not thread-safe.
 */
public final class LiveMoves implements MovePlanner {
  private final ApiView view;
  private final Definitions definitions;
  private final Decider decider;
  private Optional<ClusterStatus> judged = Optional.empty();

  public LiveMoves(ApiView view, Definitions definitions, Decider decider) {
    this.view = view;
    this.definitions = definitions;
    this.decider = decider;
  }

  /** Most jobs never need it. */
  private ClusterStatus status() {
    judged =
        judged.or(() -> Optional.of(ClusterVerdict.status(view, MoveForecast.of(view, decider))));
    return judged.orElseThrow();
  }

  private List<VmVerdict> verdicts() {
    return status().protection().map(ClusterProtection::vms).orElse(List.of());
  }

  @Override
  public List<ClusterFault> faults() {
    return ServerFaults.among(status().problems(), risks(), verdicts());
  }

  @Override
  public boolean hasPendingChecks() {
    return verdicts().stream()
        .flatMap(vm -> vm.answers().stream())
        .anyMatch(answer -> answer.has(VerdictCode.CHECK_PENDING));
  }

  private List<FailoverReadiness.PredictedLoss> risks() {
    return status().failover().stream()
        .flatMap(all -> all.losses().stream())
        .filter(loss -> loss.verdict() == FailoverReadiness.Survival.AT_RISK)
        // An empty server with a broken BMC can still be shut down and replaced.
        .filter(loss -> !loss.affected().isEmpty())
        .toList();
  }

  @Override
  public FenceChecks fenceChecks(NodeName node) {
    return new FenceView(view, definitions).checks(node);
  }

  @Override
  public void requireSpare(NodeName node) throws Refusal {
    Optional<FailoverReadiness.PredictedLoss> risk =
        risks().stream().filter(loss -> loss.node().equals(node)).findFirst();
    if (risk.isPresent()) {
      throw MovePlanner.notRedundant(risk.get().text());
    }
  }

  @Override
  public boolean isFailing(NodeName node) {
    return status().problems().stream()
            .anyMatch(one ->
                one.is(HardwareProblems.HardwareCritical.class)
                    && one.node().equals(Optional.of(node)))
        || view.record().overrides().stream()
            .anyMatch(fact ->
                fact.override() instanceof OperatorOverride.Move move
                    && move.evacuates()
                    && move.from().equals(Optional.of(node)));
  }

  @Override
  public boolean isEvacuating() {
    return status().problems().stream()
        .anyMatch(one -> one.is(EvacuationStatus.EvacuationPending.class));
  }

  @Override
  public List<ResourceId> together(ResourceId vm, NodeName target) throws Refusal {
    List<ResourceId> vms = definitions.vms().containsKey(vm) ? partners(vm, target) : List.of(vm);
    Plan plan = inputs(vms.stream().map(one -> move(one, target)).toList()).decide(decider);
    Set<ResourceId> interrupted = EvacuationGuard.interrupted(plan, definitions);
    interrupted.removeAll(EvacuationGuard.interrupted(view.plan(), definitions));
    if (!interrupted.isEmpty()) {
      throw MovePlanner.notRedundant("the move would stop or restart " + Phrases.all(interrupted));
    }
    return vms;
  }

  private List<ResourceId> partners(ResourceId vm, NodeName target) throws Refusal {
    VmLayout layout = layout(view, definitions);
    if (target.equals(layout.running().get(vm))) {
      return List.of(vm);
    }
    return layout.moves().stream()
        .filter(move -> move.vms().contains(vm) && move.to().equals(target))
        .map(VmLayout.Move::vms)
        .findFirst()
        .orElseThrow(() ->
            MovePlanner.notRedundant(
                "its memory, a rule, a preference or its state keeps it where it is; run: hactl"
                    + " explain "
                    + vm));
  }

  /** The risks are costly to find, so only the chosen migrations are checked. */
  @Override
  public SequencedMap<ResourceId, NodeName> balance(BalanceGoal goal) {
    VmLayout layout = layout(view, definitions);
    Set<Map.Entry<ResourceId, NodeName>> risky = new HashSet<>();
    BalanceGoal safe = goal.except((vm, target) -> risky.contains(Map.entry(vm, target)));
    while (true) {
      SequencedMap<ResourceId, NodeName> targets = new LinkedHashMap<>();
      int known = risky.size();
      for (VmLayout.Move move : VmBalancer.choose(layout, safe)) {
        for (ResourceId vm : move.vms()) {
          targets.put(vm, move.to());
          if (risk(vm, move.from(), move.to()).isPresent()) {
            risky.add(Map.entry(vm, move.to()));
          }
        }
      }
      if (risky.size() == known) {
        return targets;
      }
    }
  }

  static VmLayout layout(ApiView view, Definitions definitions) {
    PlanInputs inputs = PlanSummaries.inputsAfter(List.of(), definitions, view);
    return Scheduler.layout(inputs.definitions(), inputs.snapshot(), inputs.at());
  }

  @Override
  public NodeDeparture departure(NodeName node) throws Refusal {
    requireSpare(node);
    Plan plan =
        inputs(List.of(new OperatorOverride.Standby(node, Optional.empty()))).decide(decider);
    Map<ResourceId, NodeName> targets = new TreeMap<>();
    for (Decision decision : plan.decisions()) {
      if (decision.kind() == Decision.Kind.MIGRATE
          && decision.from().equals(Optional.of(node))
          && isVm(decision.base())) {
        targets.put(decision.base(), decision.to().orElseThrow());
      }
    }
    List<ResourceId> interrupted =
        PlanSummaries.of(plan, view).downtime().stream()
            .map(PlanSummary.Downtime::resource)
            .toList();
    for (ConfiguredVm vm : ConfiguredVm.all(definitions)) {
      if (interrupted.contains(vm.name())
          || (check(vm.name()).runsOn(node) && !targets.containsKey(vm.name()))) {
        throw new Refusal(
            VolumeError.CLUSTER_NOT_REDUNDANT,
            "%s cannot keep running while %s is down".formatted(vm.name(), node),
            Fix.hactl("explain", vm.name()).after("to see why it cannot migrate live, run"),
            Fix.hactl("stop", vm.name()).after("to accept its downtime, first run"));
      }
    }
    // The VMs keep the other replica of their own volumes.
    Set<ResourceId> disks = MigrationVolumes.of(definitions).keySet();
    return new NodeDeparture(
        targets,
        interrupted.stream().filter(id -> !disks.contains(new ResourceId(id.base()))).toList());
  }

  @Override
  public Map<ResourceId, NodeName> checked(Map<ResourceId, NodeName> targets) throws Refusal {
    Map<ResourceId, NodeName> all = new TreeMap<>(targets);
    PlanInputs inputs =
        inputs(
            targets.entrySet().stream()
                .<OperatorOverride>map(vm -> move(vm.getKey(), vm.getValue()))
                .toList());
    Plan plan = inputs.decide(decider);
    for (Decision decision : plan.decisions()) {
      if (isVm(decision.base())
          && decision.kind() != Decision.Kind.STAY
          && !decision.activeOn().isEmpty()) {
        all.putIfAbsent(decision.base(), decision.activeOn().getFirst());
      }
    }
    if (all.size() > targets.size()) {
      return checked(all);
    }
    for (Decision decision : plan.decisions()) {
      NodeName target = targets.get(decision.base());
      Optional<String> objection =
          target == null ? Optional.empty() : objection(decision, target, plan, inputs);
      if (objection.isPresent()) {
        throw MovePlanner.notRedundant(
            "%s cannot migrate live to %s: %s".formatted(decision.base(), target, objection.get()));
      }
    }
    return all;
  }

  private Optional<String> objection(
      Decision decision, NodeName target, Plan plan, PlanInputs inputs) {
    ResourceId vm = decision.base();
    if (decision.kind() == Decision.Kind.STAY && decision.activeOn().equals(List.of(target))) {
      return Optional.empty();
    }
    MigrationCheck check = check(vm);
    if (decision.kind() != Decision.Kind.MIGRATE
        || decision.blocked()
        || !decision.to().equals(Optional.of(target))) {
      return Optional.of(check.whyItStays(plan, target));
    }
    return risk(vm, decision.from().orElseThrow(), target).or(() -> check.failingStart(inputs));
  }

  private Optional<String> risk(ResourceId vm, NodeName source, NodeName target) {
    return check(vm)
        .mayRestart()
        .or(() ->
            view.record()
                .override(OperatorOverride.Move.key(vm))
                .filter(fact ->
                    fact.override() instanceof OperatorOverride.Move old
                        && old.evacuates()
                        && old.from().equals(Optional.of(target)))
                .map(fact -> "it was evacuated from there (" + fact.reason() + ")"))
        .or(() -> ClusterUplinks.of(view.record()).lossByMove(vm, source, target))
        .or(() ->
            ClusterVerdict.risksOfMove(view, status(), vm, target).stream()
                .findFirst()
                .map(VerdictReason::text));
  }

  private static OperatorOverride move(ResourceId vm, NodeName target) {
    return new OperatorOverride.Move(vm, Optional.empty(), Optional.of(target), Optional.empty());
  }

  private PlanInputs inputs(List<OperatorOverride> overrides) {
    return PlanSummaries.inputsAfter(
        overrides.stream()
            .<LedgerEntry>map(
                one -> new LedgerEntry.OverrideSet(view.at(), one, LedgerEntry.CLUSTER, ""))
            .toList(),
        definitions,
        view);
  }

  private boolean isVm(ResourceId name) {
    return ConfiguredVm.named(definitions, name).isPresent();
  }

  private MigrationCheck check(ResourceId vm) {
    return new MigrationCheck(
        view, definitions, decider, ConfiguredVm.named(definitions, vm).orElseThrow().resource());
  }
}
