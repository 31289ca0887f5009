package ha.core.api.view;

import ha.core.controller.plan.Decider;
import ha.core.controller.plan.PlanInputs;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.ledger.LedgerEntry;
import ha.model.message.Fix;
import ha.model.plan.Answer;
import ha.model.plan.Decision;
import ha.model.plan.Plan;
import ha.model.snapshot.Snapshot;
import ha.policy.explanation.Explainer;
import ha.policy.whatif.LookAhead;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A plan for a change that is not recorded yet, with its inputs. */
public record PreviewedPlan(PlanInputs inputs, Plan plan) {
  public static PreviewedPlan of(PlanInputs inputs, Decider decider) {
    return new PreviewedPlan(inputs, inputs.decide(decider));
  }

  public static PreviewedPlan after(
      List<LedgerEntry> entries, Definitions definitions, ApiView view, Decider decider) {
    return of(PlanSummaries.inputsAfter(entries, definitions, view), decider);
  }

  /** The plan for {@code effective}, once this plan has been carried out. */
  public PreviewedPlan then(Definitions effective, Decider decider) {
    Snapshot reached =
        new LookAhead(inputs.definitions(), inputs.at(), decider::forecast)
            .after(inputs.snapshot(), plan);
    return of(new PlanInputs(effective, reached, inputs.at()), decider);
  }

  public Optional<Decision> decision(ResourceId resource) {
    return plan.decisions().stream().filter(one -> one.resource().equals(resource)).findFirst();
  }

  /** The answer of {@code hactl explain} for a resource that has a {@link #decision}. */
  public Answer explanation(ResourceId resource) {
    return new Explainer(
            inputs.definitions(), inputs.snapshot(), inputs.at(), plan, Map.of(), Set.of())
        .about(resource.value(), Optional.empty())
        .getFirst();
  }

  /** The remedies of these causes, for a refusal. */
  public static List<Fix> fixes(List<Answer.Cause> causes) {
    return causes.stream()
        .flatMap(cause -> cause.remedies().stream())
        .map(remedy -> remedy.fix().orElseGet(() -> Fix.advice(remedy.text())))
        .distinct()
        .toList();
  }
}
