package ha.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.NodeLacks;
import ha.api.NodeLacks.Lack;
import ha.api.PlanSummary;
import ha.api.PlanSummary.Step;
import ha.api.StatusProblem;
import ha.core.api.config.MissingPrerequisites;
import ha.core.api.status.RedundancyWarnings;
import ha.core.api.view.PlanSummaries;
import ha.core.controller.plan.Decider;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.ledger.LedgerEntry;
import ha.model.snapshot.CannotRun;
import ha.policy.Scheduler;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Previews and warnings for nodes that cannot run a resource. */
class PredictedFailuresTest extends HandlerScene {
  private static final ResourceId APP = new ResourceId("app");

  PredictedFailuresTest() {
    members = Set.of(ALICE, BOB, CAROL);
  }

  private PlanSummary planned(Definitions next, Decider decider) {
    return PlanSummaries.of(
        PlanSummaries.planAfter(List.of(), next, leading(), decider), leading());
  }

  private PlanSummary preview(NodeName... lacking) {
    Definitions next = read(YAML + "  app: {agent: dummy, prefers: {bob: 100}}\n").orElseThrow();
    List<NodeLacks> answers =
        Stream.of(lacking)
            .map(node -> new NodeLacks(node, List.of(new Lack(APP, true, "no unit"))))
            .toList();
    MissingPrerequisites unmet = new MissingPrerequisites(next, new TreeMap<>(), answers);
    PlanSummary first = planned(next, Scheduler::decide);
    return unmet.in(
        unmet.replanned(first, leading(), Scheduler::decide, d -> planned(next, d)), Map.of());
  }

  @Test
  void previewChoosesTheSuitableNode() {
    PlanSummary preview = preview(ALICE, BOB);

    assertThat(preview.steps()).extracting(Step::to).containsExactly(Optional.of(CAROL));
    assertThat(preview.failures()).isEmpty();
  }

  @Test
  void withoutASuitableNodeAFailureIsPredicted() {
    assertThat(preview(ALICE, BOB, CAROL).failures())
        .containsExactly("app cannot run on alice, bob and carol");
  }

  @Test
  void statusWarnsUnlessTheNodeIsForbiddenAnyway() {
    commit(
        new LedgerEntry.AttributeChanged(
            AT, BOB, CannotRun.attribute(WEB), Optional.of("no unit"), "agent"));

    assertThat(warnings(YAML)).containsExactly("web cannot run on bob: no unit");
    assertThat(warnings(YAML.replace("agent: dummy", "agent: dummy, avoids: {bob: never}")))
        .isEmpty();
  }

  private List<String> warnings(String yaml) {
    Definitions defined = read(yaml).orElseThrow();
    plan = PlanSummaries.planAfter(List.of(), defined, leading(), Scheduler::decide);
    return new RedundancyWarnings(leading(), defined)
        .problems().stream().map(StatusProblem::text).toList();
  }
}
