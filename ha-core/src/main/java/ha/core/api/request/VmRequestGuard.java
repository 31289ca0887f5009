package ha.core.api.request;

import ha.api.Order;
import ha.api.OrderAccepted;
import ha.api.OrderRequest;
import ha.api.PlanSummary;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.core.api.view.ApiView;
import ha.core.api.view.Displacements;
import ha.core.api.view.PlanSummaries;
import ha.core.api.view.PreviewedPlan;
import ha.core.api.view.StaticAddresses;
import ha.core.api.view.StoppedVms;
import ha.core.api.view.VmRestart;
import ha.core.call.CallResult.ToCommit;
import ha.core.controller.plan.Decider;
import ha.core.controller.state.DaemonAbsence;
import ha.core.controller.state.IndexedDefinitions;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.message.Fix;
import ha.model.plan.Decision;
import ha.model.plan.Plan;
import ha.model.yaml.check.ResourceDependencies;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Refuses a request that a VM could not follow now, or that would leave it off unannounced. */
public record VmRequestGuard(ApiView view, Definitions definitions, Decider decider) {
  private static final String UNCHANGED = "; nothing was changed";

  /** The log entries of a request, with the consent to stop the VMs that must make room. */
  public ToCommit accept(Order order, String author) throws Refusal {
    ToCommit request = new OperatorRequestHandler(view, definitions, author).handle(order);
    check(order, request.entries());
    Displacements displacements = new Displacements(view, definitions, decider);
    List<LedgerEntry> entries = new ArrayList<>(request.entries());
    entries.addAll(
        displacements.consents(displacements.by(order, request.entries()), author, order.reason()));
    return new ToCommit(entries, request.definitions(), request.answer(), request.checkedVms());
  }

  /** No confirmation overrules these refusals. */
  private void check(Order order, List<LedgerEntry> entries) throws Refusal {
    if (entries.isEmpty() || definitions.vmResources().findAny().isEmpty()) {
      return;
    }
    switch (order) {
      case Order.MigrateOrder move -> {
        PreviewedPlan moved = after(entries);
        requireManaged(move.resource(), moved);
        new MigrationTarget(definitions, moved, view.isSettled()).require(move);
      }
      case Order.RestartOrder restart -> requireRestartable(restart.resource());
      case Order.TargetRoleOrder start when start.role() == Role.STARTED -> {
        PreviewedPlan started = after(entries);
        for (ResourceId vm : vmsIn(start.resource())) {
          if (!isRunning(vm, started)) {
            refuseUnmanaged(vm, started);
          }
        }
        ClusterRecord next = view.record();
        for (LedgerEntry entry : entries) {
          next = next.apply(next.position(), entry);
        }
        StaticAddresses.of(definitions, next, view.at()).requireNoNewConflict(view);
      }
      case Order.TargetRoleOrder stop -> requireManaged(stop.resource(), after(entries));
      case Order _ -> {}
    }
  }

  /** Refuses unless the running VMs that need the resource could stop now. */
  public void requireManaged(ResourceId resource) throws Refusal {
    requireManaged(resource, after(List.of()));
  }

  private void requireManaged(ResourceId resource, PreviewedPlan planned) throws Refusal {
    List<ResourceId> named = vmsIn(resource);
    ResourceDependencies dependencies = new ResourceDependencies(definitions);
    for (ResourceId vm : StoppedVms.names(view)) {
      if (isRunning(vm, planned)
          && isUnmanaged(vm, planned)
          && (named.contains(vm) || dependencies.dependsOn(vm, resource))) {
        refuseUnmanaged(vm, planned);
      }
    }
  }

  private void requireRestartable(ResourceId resource) throws Refusal {
    PreviewedPlan now = after(List.of());
    for (ResourceId vm : vmsIn(resource)) {
      refuseUnmanaged(vm, now);
    }
    requireManaged(resource, now);
    VmRestart.requirePossible(resource, now.inputs(), decider);
  }

  /** The request would otherwise take effect at the end of the maintenance, maybe hours later. */
  private static void refuseUnmanaged(ResourceId vm, PreviewedPlan planned) throws Refusal {
    if (isUnmanaged(vm, planned)) {
      throw new Refusal(
          RequestError.VM_NOT_MANAGED,
          "the cluster does not start, stop or move %s in maintenance mode%s"
              .formatted(vm, UNCHANGED),
          PreviewedPlan.fixes(planned.explanation(vm).causes()).toArray(Fix[]::new));
    }
  }

  private static boolean isUnmanaged(ResourceId vm, PreviewedPlan planned) {
    return planned
        .decision(vm)
        .filter(one -> StoppedVms.has(one, "maintenance") || StoppedVms.has(one, "unmanaged"))
        .isPresent();
  }

  /** The plan omits a VM on a node whose daemon is stopped. */
  private boolean isRunning(ResourceId vm, PreviewedPlan planned) {
    return planned.decision(vm).filter(one -> !one.activeOn().isEmpty()).isPresent()
        || view.record().nodes().values().stream()
            .anyMatch(node -> DaemonAbsence.is(node) && node.keeps().contains(vm));
  }

  /**
   * Adds the other VMs that a request leaves off to its reply.
   *
   * @throws Refusal if the request lists the interruptions that it accepts, and lacks one of them
   */
  public ToCommit announce(OrderRequest asked, ToCommit request) throws Refusal {
    Order order = asked.order();
    Set<ResourceId> vms = StoppedVms.names(view);
    if (request.entries().isEmpty() || vms.isEmpty() || !mayBeRefused(order)) {
      return request;
    }
    Plan plan = after(request.entries()).plan();
    PlanSummary summary = PlanSummaries.of(plan, view, Optional.of(order));
    List<ResourceId> off = summary.leftOff().stream().map(PlanSummary.VmLeftOff::vm).toList();
    Set<ResourceId> unexpected = new TreeSet<>(off);
    if (order instanceof Order.RestartOrder restart) {
      summary.downtime().forEach(down -> unexpected.add(down.resource()));
      unexpected.retainAll(vms);
      ResourceDependencies dependencies = new ResourceDependencies(definitions);
      unexpected.removeIf(vm -> !dependencies.dependsOn(vm, restart.resource()));
      vmsIn(restart.resource()).forEach(unexpected::remove);
    }
    asked
        .acceptedDowntime()
        .ifPresentOrElse(all -> all.forEach(unexpected::remove), unexpected::clear);
    if (!unexpected.isEmpty()) {
      throw new Refusal(
          RequestError.OTHER_VM_INTERRUPTED,
          "the request would also shut down " + Phrases.list(unexpected) + UNCHANGED,
          Fix.advice("repeat the request to see a new preview, or add --yes to accept that"));
    }
    String note = off.isEmpty() ? "" : "; this leaves " + Phrases.list(off) + " off";
    return withNote(request, note + otherMigrations(order, plan));
  }

  /** A move can take a partner along, or make another VM give way. */
  private String otherMigrations(Order order, Plan plan) {
    if (!(order instanceof Order.MigrateOrder move)) {
      return "";
    }
    Set<ResourceId> known = new TreeSet<>(vmsIn(move.resource()));
    new IndexedDefinitions(definitions).vmOf(move.resource()).ifPresent(known::add);
    view.plan().decisions().stream()
        .filter(decision -> decision.kind() == Decision.Kind.MIGRATE)
        .forEach(decision -> known.add(decision.resource()));
    return plan.decisions().stream()
        .filter(
            d -> d.kind() == Decision.Kind.MIGRATE && definitions.vms().containsKey(d.resource()))
        .filter(d -> !known.contains(d.resource()))
        .map(d -> "; " + d.resource() + " also migrates, to " + d.to().orElseThrow())
        .collect(Collectors.joining());
  }

  private static ToCommit withNote(ToCommit request, String note) {
    return new ToCommit(
        request.entries(),
        request.definitions(),
        request
            .answer()
            .<Record>andThen(reply ->
                reply instanceof OrderAccepted accepted
                    ? new OrderAccepted(accepted.cursor(), accepted.text() + note)
                    : reply),
        request.checkedVms());
  }

  /** A change since the preview must not delay a fence or a shutdown. */
  private static boolean mayBeRefused(Order order) {
    return !(order instanceof Order.FenceOrder
        || order instanceof Order.FenceTestOrder
        || order instanceof Order.FenceConfirmOrder
        || order instanceof Order.LeadAloneOrder
        || order instanceof Order.ShutdownOrder);
  }

  private List<ResourceId> vmsIn(ResourceId resource) {
    return new IndexedDefinitions(definitions)
        .primitivesOf(resource).stream()
            .map(ResourceDefinition::id)
            .filter(StoppedVms.names(view)::contains)
            .toList();
  }

  private PreviewedPlan after(List<LedgerEntry> entries) {
    return PreviewedPlan.after(entries, definitions, view, decider);
  }
}
