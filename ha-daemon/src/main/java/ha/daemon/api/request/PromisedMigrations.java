package ha.daemon.api.request;

import ha.api.ApiError;
import ha.api.OrderRequest;
import ha.api.PlanSummary;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.daemon.api.view.ApiView;
import ha.daemon.api.view.PlanSummaries;
import ha.daemon.call.Considered.ToRecord;
import ha.daemon.controller.plan.Decider;
import ha.daemon.controller.plan.PreparedPlan;
import ha.membership.agreement.Build;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.definition.AgentTrait;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.message.Fix;
import ha.model.plan.Plan;
import ha.model.vm.VmOperation.VmMigration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Records live migrations together with the standby or move that causes them. The target may
 * already be dead, and the next leader would then never see a plan with these migrations.
 */
public final class PromisedMigrations {
  private PromisedMigrations() {}

  /**
   * Adds the migrations to the entries of a request.
   *
   * @throws Refusal if the request would interrupt a VM, and its preview did not announce that
   */
  public static ToRecord addTo(ToRecord request, OrderRequest asked, ApiView view, Decider decider)
      throws Refusal {
    if (view.format() < Build.TYPED_VMS
        || request.entries().stream().noneMatch(PromisedMigrations::moves)) {
      return request;
    }
    Plan plan =
        PlanSummaries.planAfter(request.entries(), view.definitions().orElseThrow(), view, decider);
    if (asked.acceptedDowntime().isPresent()) {
      refuseOtherDowntime(asked.acceptedDowntime().get(), plan, view);
    }
    List<LedgerEntry> entries = new ArrayList<>();
    for (VmMigration migration : PreparedPlan.migrationsIn(plan)) {
      if (view.record().operations().stream().noneMatch(o -> o.key().equals(migration.key()))) {
        entries.add(new LedgerEntry.VmOperationChanged(view.at(), migration));
      }
    }
    entries.addAll(request.entries());
    return new ToRecord(entries, request.definitions(), request.answer());
  }

  private static void refuseOtherDowntime(List<ResourceId> accepted, Plan plan, ApiView view)
      throws Refusal {
    Set<String> vms =
        view.definitions().orElseThrow().primitives().stream()
            .filter(resource -> resource.agent().has(AgentTrait.VIRTUAL_MACHINE))
            .map(resource -> resource.id().base())
            .collect(Collectors.toSet());
    List<ResourceId> unexpected =
        PlanSummaries.of(plan, view).downtime().stream()
            .map(PlanSummary.Downtime::resource)
            .filter(id -> vms.contains(id.base()) && !accepted.contains(id))
            .toList();
    if (!unexpected.isEmpty()) {
      throw new Refusal(
          ApiError.Kind.CONFLICT,
          RequestError.CLUSTER_STATE_CHANGED,
          "the request would now interrupt "
              + Phrases.list(unexpected)
              + ", which its preview did not show; nothing was changed",
          Fix.advice(
              "repeat the request to see a new preview, or add --yes to accept the interruption"));
    }
  }

  private static boolean moves(LedgerEntry entry) {
    return entry instanceof LedgerEntry.OverrideSet set
        && (set.override() instanceof OperatorOverride.Standby
            || set.override() instanceof OperatorOverride.Move);
  }
}
