package ha.core.api.view;

import ha.api.Order;
import ha.api.PlanSummary;
import ha.core.controller.plan.EffectiveConfig;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.OperatorOverride;
import ha.model.plan.Decision;
import ha.model.plan.Meaning;
import ha.model.plan.NodeVerdict;
import ha.model.plan.PlacementProblems;
import ha.model.plan.Plan;
import ha.model.plan.Reason;
import ha.model.vm.VmSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds the VMs that a plan leaves off, with the reasons. */
public final class StoppedVms {
  private static final String TARGET_ROLE = "target-role";

  /** The rules of the stops that the configuration or a command has asked for by name. */
  private static final Set<String> REQUESTS = Set.of(TARGET_ROLE, "stop-all-resources");

  private StoppedVms() {}

  /** The decisions that shut down a running VM, unless the current plan already does that. */
  static List<Decision> by(Plan plan, ApiView view, Optional<Order> request) {
    if (request.filter(StoppedVms::namesAllItsStops).isPresent()) {
      return List.of();
    }
    Set<ResourceId> vms = names(view);
    view.plan().decisions().stream()
        .filter(StoppedVms::stops)
        .forEach(decision -> vms.remove(decision.resource()));
    boolean isStop = request.filter(Order.TargetRoleOrder.class::isInstance).isPresent();
    return plan.decisions().stream()
        .filter(decision -> stops(decision) && vms.contains(decision.resource()))
        .filter(decision -> !has(decision, "orphan") && !(isStop && has(decision, TARGET_ROLE)))
        .toList();
  }

  /** A restart is refused unless its VMs start again. */
  private static boolean namesAllItsStops(Order order) {
    return order instanceof Order.ShutdownOrder || order instanceof Order.RestartOrder;
  }

  /** The VMs of the active configuration, in a new set. */
  public static Set<ResourceId> names(ApiView view) {
    return view.definitions().stream()
        .flatMap(Definitions::vmResources)
        .map(ResourceDefinition::id)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The typed VMs that neither the configuration nor a command has stopped. */
  public static SortedMap<ResourceId, VmSpec> meantToRun(
      Definitions definitions, ClusterRecord record, Instant at) {
    List<ClusterRecord.OverrideFact> roles =
        record.overrides().stream()
            .filter(fact ->
                fact.override() instanceof OperatorOverride.TargetRole && fact.job().isEmpty())
            .toList();
    SortedMap<ResourceId, VmSpec> vms = new TreeMap<>(definitions.vms());
    EffectiveConfig.apply(definitions, roles, at)
        .vmResources()
        .filter(vm ->
            AttributeSet.first(vm.options(), OptionNames.Resource.TARGET_ROLE)
                .filter("stopped"::equalsIgnoreCase)
                .isPresent())
        .forEach(vm -> vms.remove(vm.id()));
    return vms;
  }

  public static boolean stops(Decision decision) {
    return decision.kind() == Decision.Kind.STOP && decision.from().isPresent();
  }

  /** Whether the resource is stopped on purpose, rather than for lack of a place. */
  public static boolean isRequested(Decision decision) {
    return decision.reasons().stream().anyMatch(reason -> REQUESTS.contains(reason.rule()));
  }

  public static boolean has(Decision decision, String rule) {
    return decision.reasons().stream().anyMatch(reason -> reason.rule().equals(rule));
  }

  static PlanSummary.VmLeftOff described(Decision decision) {
    return new PlanSummary.VmLeftOff(
        decision.resource(), cause(decision), has(decision, Decision.DISPLACED));
  }

  /** Why the resource does not run after the plan. */
  public static String cause(Decision decision) {
    Optional<Reason> decisive =
        decision.reasons().stream()
            .filter(reason ->
                REQUESTS.contains(reason.rule()) || reason.rule().equals(Decision.DISPLACED))
            .findFirst();
    List<PlacementProblems.Exclusion> exclusions = new ArrayList<>();
    for (NodeVerdict verdict : decision.nodes()) {
      verdict.contributions().stream()
          .filter(reason -> reason.score().filter(Score::isMinusInfinite).isPresent())
          .min(Comparator.comparing(reason -> !(reason.meaning() instanceof Meaning.Unavailable)))
          .ifPresent(
              reason -> exclusions.add(new PlacementProblems.Exclusion(verdict.node(), reason)));
    }
    return decisive.isEmpty()
            && !exclusions.isEmpty()
            && exclusions.size() == decision.nodes().size()
        ? PlacementProblems.Exclusion.text(exclusions)
        : decisive.or(() -> decision.reasons().stream().findFirst()).map(Reason::text).orElse("");
  }
}
