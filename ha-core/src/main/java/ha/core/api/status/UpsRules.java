package ha.core.api.status;

import ha.api.StatusProblem;
import ha.core.api.view.ApiView;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.AgentTrait;
import ha.model.definition.Definitions;
import ha.model.plan.NodeVerdict;
import ha.model.plan.PlacementProblems.NoEligibleNode;
import ha.model.plan.Problem.Severity;
import ha.model.plan.Reason;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Recognizes the resources that a rule keeps stopped until the power of a UPS returns. */
record UpsRules(ApiView view, Definitions definitions, List<String> upsAttributes) {
  static UpsRules of(ApiView view, Definitions definitions) {
    return new UpsRules(
        view,
        definitions,
        definitions.primitives().stream()
            .filter(resource -> resource.agent().has(AgentTrait.UPS))
            .flatMap(ups -> AgentTrait.prefixedAttributes(ups).stream())
            .toList());
  }

  /**
   * Replaces "no eligible node" with a warning if the resource is only waiting for power, because
   * the administrator does not need to act.
   */
  StatusProblem explain(StatusProblem problem) {
    return problem
        .resource()
        .filter(resource -> problem.is(NoEligibleNode.class) && waitsForPower(resource))
        .map(resource ->
            StatusProblem.of(
                Severity.WARNING,
                problem.resource(),
                Optional.empty(),
                new ServiceProblems.WaitingForPower(resource)))
        .orElse(problem);
  }

  private boolean waitsForPower(ResourceId resource) {
    return !upsAttributes.isEmpty()
        && view.plan().decisions().stream()
            .filter(decision -> decision.resource().equals(resource))
            .flatMap(decision -> decision.nodes().stream())
            .anyMatch(this::isOnlyObstacle);
  }

  /** A colocation is no further obstacle, because the other resource reports its own problem. */
  private boolean isOnlyObstacle(NodeVerdict verdict) {
    boolean found = false;
    for (Reason reason : verdict.contributions()) {
      Score score = reason.score().orElse(Score.ZERO);
      if (score.value() < 0 && isUpsRule(reason, verdict.node())) {
        found = true;
      } else if (score.isMinusInfinite() && !reason.rule().equals("colocation")) {
        return false;
      }
    }
    return found;
  }

  /** If the attribute is missing, the agent is not running, and mains power would not help. */
  private boolean isUpsRule(Reason reason, NodeName node) {
    Map<String, String> present =
        view.record().attributes().getOrDefault(node, Collections.emptySortedMap());
    return definitions.constraints().stream()
        .filter(constraint -> reason.definition().equals(Optional.of(constraint.id())))
        .flatMap(constraint -> constraint.rules().stream())
        .flatMap(rule -> rule.attributes().stream())
        .anyMatch(name -> upsAttributes.contains(name) && present.containsKey(name));
  }
}
