package ha.daemon.api.request;

import ha.daemon.api.view.ApiView;
import ha.daemon.api.view.PlanSummaries;
import ha.daemon.call.Considered.ToRecord;
import ha.daemon.controller.plan.Decider;
import ha.daemon.controller.plan.PreparedPlan;
import ha.membership.agreement.Build;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.plan.Plan;
import ha.model.vm.VmOperation.VmMigration;
import java.util.ArrayList;
import java.util.List;

/**
 * Records live migrations together with the standby or move that causes them. The target may
 * already be dead, and the next leader would then never see a plan with these migrations.
 */
public final class PromisedMigrations {
  private PromisedMigrations() {}

  public static ToRecord addTo(ToRecord request, ApiView view, Decider decider) {
    if (view.format() < Build.TYPED_VMS
        || request.entries().stream().noneMatch(PromisedMigrations::moves)) {
      return request;
    }
    Plan plan =
        PlanSummaries.planAfter(request.entries(), view.definitions().orElseThrow(), view, decider);
    List<LedgerEntry> entries = new ArrayList<>();
    for (VmMigration migration : PreparedPlan.migrationsIn(plan)) {
      if (view.record().operations().stream().noneMatch(o -> o.key().equals(migration.key()))) {
        entries.add(new LedgerEntry.VmOperationChanged(view.at(), migration));
      }
    }
    entries.addAll(request.entries());
    return new ToRecord(entries, request.definitions(), request.answer());
  }

  private static boolean moves(LedgerEntry entry) {
    return entry instanceof LedgerEntry.OverrideSet set
        && (set.override() instanceof OperatorOverride.Standby
            || set.override() instanceof OperatorOverride.Move);
  }
}
