package ha.policy.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.Definitions;
import ha.model.plan.Decision;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.plan.Problem;
import ha.model.snapshot.NodeState;
import ha.model.snapshot.PromotionScore;
import ha.model.snapshot.Snapshot;
import ha.model.yaml.YamlReader;
import ha.policy.Scheduler;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LookAheadTest {
  private static final Instant NOW = Instant.parse("2026-03-04T12:00:00Z");
  private static final Definitions DEFINITIONS =
      new YamlReader()
          .lenient()
          .read(
              "ha.yaml",
              """
              cluster: {name: two}
              nodes:
                alice: {links: [10.0.0.1], fence: [a]}
                bob: {links: [10.0.0.2], fence: [b]}
              fence-devices: {a: {agent: fence_a}, b: {agent: fence_b}}
              resources:
                disk: {agent: stateful, promotable: true}
                web: {agent: dummy}
                scout: {agent: ping, prefers: {alice: 10}}
                far: {agent: dummy}
              constraints:
                - order: [disk.promote, web]
                - together: [web, disk.promoted]
                - {location: far, rule: {attribute: way, defined: false}, score: never}
              """)
          .definitions()
          .orElseThrow();

  private final LookAhead ahead = new LookAhead(DEFINITIONS, NOW, LookAheadTest::said);

  private static SortedMap<String, String> said(PlannedAction.Operation start) {
    return new TreeMap<>(
        switch (start.base().value()) {
          case "disk" -> Map.of("promotion-disk", "5");
          case "scout" -> Map.of("way", "1");
          default -> Map.of();
        });
  }

  @Test
  void consequencesOfStartsArePartOfThePlan() {
    Plan plan = ahead.plan(WhatIf.allUp(DEFINITIONS));

    assertThat(kinds(plan))
        .containsEntry("disk:0", Decision.Kind.PROMOTE)
        .containsEntry("web", Decision.Kind.START)
        .containsEntry("far", Decision.Kind.START);
    List<Integer> order = SnapshotAfterPlan.inOrder(plan);
    assertThat(order.indexOf(index(plan, "start", "scout")))
        .isLessThan(order.indexOf(index(plan, "start", "far")));
    assertThat(order.indexOf(index(plan, "promote", "disk")))
        .isBetween(
            order.indexOf(index(plan, "start", "disk")),
            order.indexOf(index(plan, "start", "web")));
    assertThat(plan.problems()).isEmpty();
    assertThat(ahead.assumed()).containsOnlyKeys("promotion-disk", "way");
  }

  @Test
  void knownValuesAreKept() {
    ResourceId disk = new ResourceId("disk");
    Snapshot known =
        WhatIf.apply(
                DEFINITIONS,
                WhatIf.allUp(DEFINITIONS),
                NOW,
                List.of(
                    new Injection.Suitable(disk, new NodeName("alice"), Score.MINUS_INFINITY),
                    new Injection.Attribute(new NodeName("alice"), "way", "0")))
            .snapshot();

    Snapshot settled = ahead.settled(known);

    assertThat(state(settled, "alice").attributes())
        .containsEntry(PromotionScore.attribute(disk), "-INFINITY")
        .containsEntry("way", "0");
    assertThat(Scheduler.decide(DEFINITIONS, settled, NOW).actions()).isEmpty();
    assertThat(state(settled, "bob").history()).anyMatch(op -> op.operation().equals("promote"));
  }

  @Test
  void lookAheadKeepsTheFencingProblemOfALostNode() {
    Snapshot lost =
        WhatIf.apply(
                DEFINITIONS,
                ahead.settled(WhatIf.allUp(DEFINITIONS)),
                NOW,
                List.of(new Injection.NodeDown(new NodeName("alice"))))
            .snapshot();

    Plan plan = ahead.plan(lost);

    assertThat(kinds(plan))
        .containsEntry("scout", Decision.Kind.MOVE)
        .containsEntry("web", Decision.Kind.MOVE);
    assertThat(plan.problems())
        .extracting(Problem::text)
        .anyMatch(t -> t.contains("must be fenced"));
  }

  private static NodeState state(Snapshot snapshot, String node) {
    return Objects.requireNonNull(snapshot.nodes().get(new NodeName(node)));
  }

  private static Map<String, Decision.Kind> kinds(Plan plan) {
    Map<String, Decision.Kind> kinds = new TreeMap<>();
    plan.decisions().forEach(d -> kinds.put(d.resource().value(), d.kind()));
    return kinds;
  }

  private static int index(Plan plan, String operation, String resource) {
    for (int i = 0; i < plan.actions().size(); i++) {
      if (plan.actions().get(i) instanceof PlannedAction.Operation op
          && op.operation().equals(operation)
          && op.base().value().equals(resource)) {
        return i;
      }
    }
    throw new AssertionError(operation + " of " + resource + " is not planned");
  }
}
