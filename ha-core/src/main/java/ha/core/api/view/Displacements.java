package ha.core.api.view;

import ha.api.Order;
import ha.core.controller.plan.Decider;
import ha.core.controller.state.IndexedDefinitions;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.definition.Definitions;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.plan.Decision;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the running VMs that a change would stop for a VM with a higher priority. The scheduler
 * does that only with the overrides from {@link #consents}, or after a fence.
 *
 * @param definitions the configuration after the change
 */
public record Displacements(ApiView view, Definitions definitions, Decider decider) {
  private static final Duration DEADLINE = Duration.ofMinutes(15);

  /** Only a standby and a start need room. Other requests must not complete an earlier wish. */
  public Set<ResourceId> by(Order order, List<LedgerEntry> entries) {
    return switch (order) {
      case Order.StandbyOrder standby when standby.on() -> by(entries);
      case Order.TargetRoleOrder start when start.role() == Role.STARTED && isPossible() ->
          forStart(start.resource(), entries);
      case Order _ -> Set.of();
    };
  }

  /** A VM that was waiting before the change displaces nothing, unless the change stops a VM. */
  public Set<ResourceId> by(List<LedgerEntry> entries) {
    Set<ResourceId> vms =
        isPossible() ? displaced(unrestrained(entries, definitions)) : new TreeSet<>();
    if (!vms.isEmpty()
        && PreviewedPlan.after(entries, definitions, view, decider).plan().decisions().stream()
            .noneMatch(this::losesItsPlace)) {
      view.definitions().ifPresent(now -> vms.removeAll(displaced(unrestrained(List.of(), now))));
    }
    return vms;
  }

  private boolean losesItsPlace(Decision vm) {
    return definitions.vms().containsKey(vm.resource())
        && StoppedVms.stops(vm)
        && !StoppedVms.isRequested(vm);
  }

  private Set<ResourceId> forStart(ResourceId vm, List<LedgerEntry> entries) {
    PreviewedPlan unrestrained = unrestrained(entries, definitions);
    return starts(vm, unrestrained)
            && !starts(vm, PreviewedPlan.after(entries, definitions, view, decider))
        ? displaced(unrestrained)
        : Set.of();
  }

  private static boolean starts(ResourceId vm, PreviewedPlan planned) {
    return planned.decision(vm).filter(one -> one.kind() == Decision.Kind.START).isPresent();
  }

  /** The log entries that let the scheduler stop these VMs. */
  public List<LedgerEntry> consents(Collection<ResourceId> vms, String author, String reason) {
    return vms.stream()
        .map(vm -> new OperatorOverride.Displacement(vm, Optional.of(view.at().plus(DEADLINE))))
        .<LedgerEntry>map(
            override -> new LedgerEntry.OverrideSet(view.at(), override, author, reason))
        .toList();
  }

  private boolean isPossible() {
    return view.format() >= OperatorOverride.Displacement.FORMAT
        && !definitions.vms().isEmpty()
        && definitions.vms().keySet().stream()
                .map(new IndexedDefinitions(definitions).priorities()::of)
                .distinct()
                .count()
            > 1;
  }

  /** The plan if every VM could be stopped for a higher priority. */
  private PreviewedPlan unrestrained(List<LedgerEntry> entries, Definitions defined) {
    List<LedgerEntry> all = new ArrayList<>(entries);
    all.addAll(consents(defined.vms().keySet(), LedgerEntry.CLUSTER, ""));
    return PreviewedPlan.after(all, defined, view, decider);
  }

  private static Set<ResourceId> displaced(PreviewedPlan planned) {
    return planned.plan().decisions().stream()
        .filter(
            decision -> StoppedVms.stops(decision) && StoppedVms.has(decision, Decision.DISPLACED))
        .map(Decision::resource)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
