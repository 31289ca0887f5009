package ha.core.api.view;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Order;
import ha.core.api.HandlerScene;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.plan.Decision;
import ha.model.plan.PlacementProblems;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.plan.Problem;
import ha.model.plan.Problem.Severity;
import ha.model.plan.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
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

  @Test
  void stepsFollowTheOrderOfTheirActions() {
    activeConfig = read(YAML + "  vm: {agent: xen, with: {config: /vm.cfg}}\n");
    Plan next =
        new Plan(
            List.of(),
            List.of(
                decision("disk:0", Decision.Kind.DEMOTE),
                decision("disk:1", Decision.Kind.PROMOTE),
                decision("vm", Decision.Kind.MIGRATE)),
            List.of(
                action("disk", "demote"), action("disk", "promote"), action("vm", "migrate_to")),
            List.of(new Plan.Ordering(2, 0), new Plan.Ordering(1, 2)),
            List.of());

    assertThat(PlanSummaries.of(next, leading()).steps())
        .map(step -> step.effect().orElse(step.action()))
        .containsExactly("promote", "vm moves to bob and keeps running", "demote");
  }

  @Test
  void aRestartIsNotShownAsAStop() {
    activeConfig = read(YAML + "  vm: {agent: xen, with: {config: /vm.cfg}}\n");
    Plan next =
        new Plan(
            List.of(),
            List.of(decision("vm", Decision.Kind.STOP)),
            List.of(),
            List.of(),
            List.of());

    assertThat(
            PlanSummaries.of(
                    next, leading(), Optional.of(new Order.RestartOrder(new ResourceId("vm"), "")))
                .steps())
        .map(step -> step.action() + ": " + step.effect().orElse(""))
        .containsExactly("restart: vm shuts down and boots again");
  }

  private static PlannedAction action(String name, String operation) {
    ResourceId id = new ResourceId(name);
    return new PlannedAction.Operation(
        id,
        id,
        AgentRef.builtIn("dummy"),
        operation,
        ALICE,
        Duration.ZERO,
        Duration.ZERO,
        false,
        0,
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeMap<>(),
        Optional.empty(),
        Optional.empty(),
        0,
        false,
        Reason.of("test", ""));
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
