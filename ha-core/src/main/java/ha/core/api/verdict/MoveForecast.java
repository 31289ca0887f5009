package ha.core.api.verdict;

import ha.api.FailoverReadiness;
import ha.api.VerdictCode;
import ha.api.VerdictReason;
import ha.core.api.view.ApiView;
import ha.core.api.view.PlanSummaries;
import ha.core.api.whatif.FailoverCheck;
import ha.core.api.whatif.MemoryForecast;
import ha.core.api.whatif.PredictedMove;
import ha.core.controller.plan.Decider;
import ha.core.controller.plan.PlanInputs;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.message.Fix;
import ha.model.plan.Decision;
import ha.model.plan.Plan;
import ha.model.snapshot.CannotRun;
import ha.policy.whatif.FailingStarts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The part of the verdict that needs the scheduler. It takes two plans for each server, so the
 * status uses the result of a background task.
 *
 * @param readiness absent if there is no prediction
 * @param balancing the advice to balance the VMs
 * @param spareMemory the size of the largest new VM, in bytes
 */
public record MoveForecast(
    Optional<FailoverReadiness> readiness,
    Map<ResourceId, PredictedMove> failovers,
    Map<ResourceId, PredictedMove> migrations,
    Optional<VerdictReason> balancing,
    Optional<Long> spareMemory,
    boolean outdated) {
  public static final MoveForecast NONE =
      new MoveForecast(
          Optional.empty(), Map.of(), Map.of(), Optional.empty(), Optional.empty(), false);

  static final String CHANGED = "the cluster has changed since the last check";

  public static MoveForecast of(ApiView view, Decider decider) {
    var predicted = FailoverCheck.predict(view, decider).orElse(null);
    if (predicted == null) {
      Optional<Long> spare =
          view.definitions()
              .map(Definitions::servers)
              .filter(servers -> servers.size() == 1 && view.leading().isPresent())
              .flatMap(servers -> MemoryForecast.spare(view, view.plan(), servers));
      return new MoveForecast(Optional.empty(), Map.of(), Map.of(), Optional.empty(), spare, false);
    }
    Map<ResourceId, PredictedMove> migrations = new TreeMap<>();
    predicted.vms().values().stream()
        .map(PredictedMove::source)
        .distinct()
        .forEach(source -> migrations.putAll(migrations(source, view, decider.withoutWitnesses())));
    return new MoveForecast(
        Optional.of(predicted.readiness()),
        predicted.vms(),
        migrations,
        BalanceAdvice.of(view, view.definitions().orElseThrow()),
        predicted.spareMemory(),
        false);
  }

  public MoveForecast asOutdated() {
    return new MoveForecast(readiness, failovers, migrations, Optional.empty(), spareMemory, true);
  }

  /** Safety rule S17. A known risk stays visible, so that its alert is not resolved. */
  public Optional<FailoverReadiness> readinessIn(ApiView view) {
    return readiness
        .map(result -> FailoverCheck.during(view.record().operations(), result))
        .map(result -> outdated ? afterChange(result) : result);
  }

  private static FailoverReadiness afterChange(FailoverReadiness result) {
    return switch (result.verdict()) {
      case READY -> result.limitedBy(FailoverReadiness.Survival.UNKNOWN, CHANGED);
      case UNKNOWN -> result;
      case AT_RISK ->
          new FailoverReadiness(
              result.verdict(), result.losses(), result.summary() + " (" + CHANGED + ")");
    };
  }

  /** A standby moves the VMs in the same way as a shutdown of their server. */
  private static Map<ResourceId, PredictedMove> migrations(
      NodeName source, ApiView view, Decider decider) {
    Definitions definitions = view.definitions().orElseThrow();
    LedgerEntry standby =
        new LedgerEntry.OverrideSet(
            view.at(),
            new OperatorOverride.Standby(source, Optional.empty()),
            LedgerEntry.CLUSTER,
            "");
    PlanInputs inputs = PlanSummaries.inputsAfter(List.of(standby), definitions, view);
    Plan plan = inputs.decide(decider);
    List<CannotRun> failing =
        new FailingStarts(inputs.definitions(), inputs.snapshot(), plan).all();
    Map<ResourceId, PredictedMove> moves = new TreeMap<>();
    for (Decision decision : plan.decisions()) {
      if (decision.from().equals(Optional.of(source))) {
        Optional<VerdictReason> obstacle =
            failing.stream()
                .filter(start -> start.resource().equals(decision.base().value()))
                .findFirst()
                .map(start ->
                    unavailable(
                        "it cannot run on " + start.node() + ": " + start.why(),
                        Fix.advice("fix the cause on " + start.node())))
                .or(() -> obstacle(decision, source));
        moves.put(
            decision.base(),
            new PredictedMove(
                source,
                decision.to().filter(node -> !node.equals(source)),
                obstacle,
                Optional.empty()));
      }
    }
    return moves;
  }

  private static Optional<VerdictReason> obstacle(Decision decision, NodeName source) {
    if (decision.kind() == Decision.Kind.MIGRATE && !decision.blocked()) {
      return Optional.empty();
    }
    return Optional.of(
        decision.kind() == Decision.Kind.MOVE
            ? unavailable(
                "a move would restart it",
                Fix.advice(
                    "check that it has 'live-migration: true', and that its storage can be active"
                        + " on both servers"))
            : unavailable(
                "it cannot leave "
                    + source
                    + " now"
                    + MemoryForecast.roomReason(decision).map(why -> ": " + why.text()).orElse(""),
                Fix.hactl("simulate", "--standby", source).after("to see why, run")));
  }

  private static VerdictReason unavailable(String cause, Fix fix) {
    return VerdictCode.LIVE_MIGRATION_UNAVAILABLE.reason(cause, fix);
  }
}
