package ha.core.controller.member;

import ha.core.controller.event.PendingPlans;
import ha.core.controller.event.Step;
import ha.core.controller.plan.PausedMonitors;
import ha.core.controller.plan.PlanInputs;
import ha.core.controller.plan.PreparedPlan;
import ha.core.controller.state.ControllerView;
import ha.core.controller.state.MemberFacts;
import ha.core.controller.state.Now;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.definition.AgentTrait;
import ha.model.definition.AttributeSet;
import ha.model.definition.MigrationVolumes;
import ha.model.definition.ResourceDefinition;
import ha.model.event.GuestEvents.GuestPoweredOff;
import ha.model.history.InstanceState;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.PromotionScore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Keeps the VMs running whose volumes only this node may write (ADR 11). It plans as if the peer
 * were off, and executes only the steps that bring those volumes and VMs up. It never stops a
 * healthy VM.
 */
public final class RestartWithoutLeader {
  private static final Duration RECHECK = Duration.ofSeconds(30);

  /** No failure is recorded without a leader, so these two limit a crash loop. */
  private static final int MAX_ATTEMPTS = 3;

  private static final Duration ATTEMPT_WINDOW = Duration.ofMinutes(10);

  private record Attempt(ResourceId resource, String operation, MonoTime at) {}

  private final NodeName self;
  private final LocalNode local;
  private final List<Attempt> attempts = new ArrayList<>();
  private long plannedVersion = -1;
  private MonoTime plannedAt = new MonoTime(0);

  public RestartWithoutLeader(NodeName self, LocalNode local) {
    this.self = self;
    this.local = local;
  }

  public void advance(ControllerView view, PendingPlans pendingPlans, Step step) {
    resumeMonitors(view, step);
    long version = local.version();
    if (step.now().ownVolumes().isEmpty()
        || !local.isIdle()
        || pendingPlans.isWaiting(this)
        || (version == plannedVersion && step.mono().before(plannedAt.plus(RECHECK)))) {
      return;
    }
    plannedVersion = version;
    plannedAt = step.mono();
    ClusterRecord alone = asIfAlone(view, step.now());
    var members = new TreeMap<>(Map.of(self, MemberFacts.of(local.nodeReport())));
    pendingPlans.request(
        this,
        () ->
            PlanInputs.of(
                view.definitions(),
                alone,
                members,
                alone.operations(),
                Optional.empty(),
                step.wall()),
        (plan, _, then) -> {
          if (version == local.version() && local.isIdle() && !then.now().pledged()) {
            execute(plan, view, then);
          }
        },
        step);
  }

  /**
   * A migration pauses the monitors of its volume, which alone report that the writes are frozen.
   */
  private void resumeMonitors(ControllerView view, Step step) {
    for (PlannedAction.Operation monitor : local.takeCanceledMonitors()) {
      ResourceId volume = new ResourceId(monitor.resource().base());
      if (MigrationVolumes.of(view.definitions()).containsKey(volume)
          && isPromoted(volume)
          && !new PausedMonitors(view.definitions()).include(volume, self, view.record())) {
        local.runWithoutLeader(monitor, step);
      }
    }
  }

  private ClusterRecord asIfAlone(ControllerView view, Now now) {
    ClusterRecord record = view.record();
    List<LedgerEntry> assumed = new ArrayList<>();
    for (NodeName node : view.definitions().nodes().keySet()) {
      if (!node.equals(self)) {
        assumed.add(
            new LedgerEntry.FenceConfirmed(
                now.wall(), node, record.node(node).incarnation(), "", LedgerEntry.CLUSTER, ""));
      }
    }
    SortedMap<String, String> attributes = new TreeMap<>(local.attributes());
    // An agent gives no score without a leader, but it checks the replica before the promotion.
    now.ownVolumes()
        .forEach(volume -> attributes.putIfAbsent(PromotionScore.attribute(volume), "1"));
    attributes.forEach((name, value) ->
        assumed.add(
            new LedgerEntry.AttributeChanged(now.wall(), self, name, Optional.of(value), "")));
    for (LedgerEntry entry : assumed) {
      record = record.apply(record.position(), entry);
    }
    return record;
  }

  private void execute(PreparedPlan plan, ControllerView view, Step step) {
    List<ResourceId> volumes = step.now().ownVolumes();
    Set<ResourceId> vms = ownVms(view, volumes);
    for (PlannedAction.Operation action : plan.firstOperations(self)) {
      ResourceId resource = new ResourceId(action.resource().base());
      boolean isVolume = volumes.contains(resource);
      boolean isVm = vms.contains(resource);
      boolean allowed =
          switch (action.operation()) {
            case "monitor" ->
                action.interval().isZero() || isVm || (isVolume && isPromoted(resource));
            case "start", "promote" -> isVolume || isVm;
            case "stop" -> isVm && stateOf(resource).failure().isPresent();
            default -> false;
          };
      if (allowed && mayAttempt(resource, action, step.mono())) {
        step.log("without quorum: " + action.operation() + " " + action.resource());
        local.runWithoutLeader(action, step);
      }
    }
  }

  private boolean mayAttempt(ResourceId resource, PlannedAction.Operation action, MonoTime now) {
    String operation = action.operation() + " " + action.interval();
    attempts.removeIf(attempt -> attempt.at().plus(ATTEMPT_WINDOW).before(now));
    return attempts.stream()
                .filter(attempt ->
                    attempt.resource().equals(resource) && attempt.operation().equals(operation))
                .count()
            < (action.interval().isZero() ? MAX_ATTEMPTS : MAX_ATTEMPTS + 1)
        && attempts.add(new Attempt(resource, operation, now));
  }

  private Set<ResourceId> ownVms(ControllerView view, List<ResourceId> volumes) {
    Set<ResourceId> own = new TreeSet<>();
    Set<ResourceId> shared = new TreeSet<>();
    MigrationVolumes.users(view.definitions())
        .forEach((volume, users) -> (volumes.contains(volume) ? own : shared).addAll(users));
    own.removeAll(shared);
    own.removeIf(id ->
        view.indexed()
            .flatMap(all -> all.primitive(id))
            .filter(vm -> vm.agent().has(AgentTrait.VIRTUAL_MACHINE) && !staysOff(vm))
            .isEmpty());
    return own;
  }

  private boolean staysOff(ResourceDefinition.Primitive vm) {
    return AttributeSet.withoutRule(vm.parameters(), "on-poweroff").equals(Optional.of("stop"))
        && local.evidence().stream()
            .anyMatch(result ->
                result.resource().equals(vm.id())
                    && result.exitReason().equals(GuestPoweredOff.EXIT_REASON));
  }

  private InstanceState stateOf(ResourceId resource) {
    return InstanceState.of(
        local.evidence().stream()
            .filter(result -> result.resource().base().equals(resource.value()))
            .toList());
  }

  private boolean isPromoted(ResourceId volume) {
    return stateOf(volume).role().equals(Optional.of(Role.PROMOTED));
  }
}
