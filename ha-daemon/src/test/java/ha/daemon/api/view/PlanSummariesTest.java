package ha.daemon.api.view;

import static org.assertj.core.api.Assertions.assertThat;

import ha.daemon.api.HandlerScene;
import ha.model.NodeName;
import ha.model.plan.PlacementProblems;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.plan.Problem;
import ha.model.plan.Problem.Severity;
import ha.model.plan.Reason;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the preview of a request's effects. */
final class PlanSummariesTest extends HandlerScene {
  private static Plan fencing(NodeName node, String... problems) {
    return new Plan(
        List.of(),
        List.of(),
        List.of(new PlannedAction.Fence(node, FenceMode.REBOOT, Reason.of("lost", "not heard"))),
        List.of(),
        Stream.of(problems).map(PlanSummariesTest::problem).toList());
  }

  private static Problem problem(String text) {
    return new Problem(
        Severity.ERROR,
        Optional.empty(),
        Optional.empty(),
        new PlacementProblems.OrderingCycle(List.of(text)));
  }

  @Test
  void existingProblemIsNotARiskOfTheRequest() {
    plan = fencing(BOB, "web");

    assertThat(PlanSummaries.of(fencing(BOB, "web"), leading()).risks()).isEmpty();
    assertThat(PlanSummaries.of(fencing(CAROL, "web", "db"), leading()).risks())
        .containsExactly(
            "carol is powered off, which interrupts the resources that run there",
            "ordering constraints form a cycle: db");
  }
}
