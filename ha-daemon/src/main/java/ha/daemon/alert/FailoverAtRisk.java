package ha.daemon.alert;

import ha.api.FailoverReadiness;
import ha.api.StatusProblem;
import ha.core.api.status.MaintenanceWithoutEnd;
import ha.core.api.view.ApiView;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.OperatorOverride;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import java.time.Instant;
import java.util.List;

/** The alert of the failover check. The status has a line of its own for this. */
public record FailoverAtRisk(NodeName node, List<ResourceId> resources, String detail)
    implements ProblemKind {

  /**
   * No alert for a node that is offline, on standby or in maintenance: the administrator knows
   * that.
   */
  static List<StatusProblem> of(ApiView view, FailoverReadiness readiness) {
    boolean known =
        view.definitions()
                .filter(d ->
                    view.inMaintenance(d)
                        || readiness.losses().size() < d.withoutWitnesses().nodes().size())
                .isPresent()
            || view.record().overrides().stream()
                .filter(fact -> !isForgottenStandby(fact, view.at()))
                .map(ClusterRecord.OverrideFact::override)
                .anyMatch(o ->
                    o instanceof OperatorOverride.Standby
                        || o instanceof OperatorOverride.NodeMaintenance);
    return readiness.losses().stream()
        .filter(loss -> !known && loss.verdict() == FailoverReadiness.Survival.AT_RISK)
        .map(loss ->
            StatusProblem.of(
                Problem.Severity.WARNING,
                loss.node(),
                new FailoverAtRisk(loss.node(), loss.affected(), loss.text())))
        .toList();
  }

  /** A forgotten maintenance is a problem of its own. A job reports its own delays. */
  private static boolean isForgottenStandby(ClusterRecord.OverrideFact fact, Instant now) {
    return fact.override() instanceof OperatorOverride.Standby standby
        && standby.expires().isEmpty()
        && fact.job().isEmpty()
        && !now.isBefore(fact.since().plus(MaintenanceWithoutEnd.GRACE));
  }

  @Override
  public Message message() {
    return Message.of(detail).fixes(Fix.hactl("status"));
  }
}
