package ha.daemon.api.view;

import static org.assertj.core.api.Assertions.assertThat;

import ha.daemon.api.HandlerScene;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.plan.Decision;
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

  @Test
  void demotionAfterALiveMigrationIsNoDowntime() {
    activeConfig =
        read(
            YAML
                + """
                  disk:
                    agent: drbd
                    with: {resource: disk}
                    promotable: {clone-max: 2, notify: true, promote-for-migration: true}
                    only-on: [alice, bob]
                  vm:
                    agent: libvirt
                    depends-on: disk
                    live-migration: true
                    with: {definition: "<domain><name>vm</name></domain>"}
                """);
    Decision demotion = decision("disk:1", Decision.Kind.DEMOTE);
    Decision migration = decision("vm", Decision.Kind.MIGRATE);

    assertThat(interrupted(demotion, migration)).isEmpty();
    assertThat(interrupted(demotion, decision("vm", Decision.Kind.MOVE)))
        .containsExactly("disk:1", "vm");
    assertThat(interrupted(decision("other:1", Decision.Kind.DEMOTE), migration))
        .containsExactly("other:1");
  }

  private static Decision decision(String name, Decision.Kind kind) {
    ResourceId id = new ResourceId(name);
    return new Decision(
        id,
        new ResourceId(id.base()),
        kind,
        Optional.of(ALICE),
        Optional.of(kind == Decision.Kind.DEMOTE ? ALICE : BOB),
        List.of(ALICE),
        false,
        List.of(),
        List.of());
  }

  private List<String> interrupted(Decision... decisions) {
    Plan next = new Plan(List.of(), List.of(decisions), List.of(), List.of(), List.of());
    return PlanSummaries.of(next, leading()).downtime().stream()
        .map(downtime -> downtime.resource().value())
        .toList();
  }
}
