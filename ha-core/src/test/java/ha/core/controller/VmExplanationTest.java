package ha.core.controller;

import static ha.core.controller.Samples.ALICE;
import static ha.core.controller.Samples.BOB;
import static ha.core.controller.TypedVmScene.move;
import static ha.core.controller.TypedVmScene.standby;
import static ha.core.controller.TypedVmScene.start;
import static ha.core.controller.TypedVmScene.stop;
import static ha.core.controller.TypedVmScene.vm;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Refusal;
import ha.core.api.view.PreviewedPlan;
import ha.model.NodeName;
import ha.model.ledger.LedgerEntry;
import ha.model.message.Fix;
import ha.model.plan.Answer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The explanation of a typed VM names VMs, rules and memory, and its advice works. */
final class VmExplanationTest {
  private static final String APART = "constraints:\n  - apart: [web, db]\n";

  /** The causes for one node. None of the VM's causes may mention promotions. */
  private static List<Answer.Cause> on(NodeName node, TypedVmScene scene, String vm) {
    Answer answer = scene.explain(vm);
    assertThat(answer.toString()).doesNotContain("promot", "-clone");
    return answer.places().stream()
        .filter(place -> place.name().equals(node.value()))
        .flatMap(place -> place.causes().stream())
        .toList();
  }

  private static List<String> advice(List<Answer.Cause> causes) {
    return PreviewedPlan.fixes(causes).stream().map(Fix::text).toList();
  }

  @Test
  void aVmThatARuleKeepsOffIsNotToldToMigrate() throws Refusal {
    var scene = new TypedVmScene(vm("web", 2, ALICE, "") + vm("db", 2, BOB, "") + APART);
    scene.order(standby(ALICE, true));

    assertThat(on(BOB, scene, "web").getFirst().text())
        .isEqualTo("it must not run with db, which runs there (constraint apart-web-db)");
    assertThat(advice(on(BOB, scene, "web")))
        .containsExactly("to let them share a server if necessary, give the rule a score");
    assertThat(advice(on(ALICE, scene, "web"))).containsExactly("hactl unstandby alice");

    scene.apply(scene.edit("- apart: [web, db]", "- {apart: [web, db], score: 100}"));
    assertThat(scene.nodeOf("web")).isEqualTo("bob");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "together: [web, db]", "together: [db, web]", "depends-on: db"})
  void theAdvisedMigrationWorks(String rule) throws Refusal {
    boolean together = rule.startsWith("together");
    var scene =
        new TypedVmScene(
            vm("web", 2, ALICE, together ? "" : rule)
                + vm("db", 2, ALICE, "")
                + (together ? "constraints:\n  - " + rule + "\n" : ""));

    assertThat(advice(on(BOB, scene, "web")))
        .singleElement()
        .asString()
        .endsWith("hactl migrate web --to bob");

    scene.order(move("web", BOB));
    assertThat(List.of(scene.nodeOf("web"), scene.nodeOf("db")))
        .containsExactly("bob", rule.isEmpty() ? "alice" : "bob");
  }

  @Test
  void aLackOfMemoryNamesTheVmsThatUseIt() throws Refusal {
    var scene = new TypedVmScene(vm("high", 10, ALICE, "priority: 10") + vm("low", 10, BOB, ""));
    scene.order(stop("high"));
    scene.memory(ALICE, 4);
    scene.cluster.commit(
        new LedgerEntry.OverrideLifted(scene.cluster.wall(), "target-role/high", "test", ""));
    scene.run();

    assertThat(on(BOB, scene, "high").getFirst().text())
        .startsWith("not enough memory on bob")
        .endsWith("(used by low)");
    assertThat(advice(on(BOB, scene, "high")).getFirst()).endsWith("hactl start high");

    scene.order(start("high"));
    assertThat(scene.nodeOf("high")).isEqualTo("bob");
    assertThat(advice(on(BOB, scene, "low"))).noneMatch(text -> text.contains("hactl start"));
  }

  @Test
  void aViolatedRuleNamesItsObstacle() throws Refusal {
    var scene = new TypedVmScene(vm("web", 2, ALICE, "") + vm("db", 2, ALICE, ""));
    scene.attribute(BOB, "promotion-web-disk", "-INFINITY");
    scene.attribute(BOB, "promotion-db-disk", "-INFINITY");
    scene.apply(scene.edit("vms:\n", APART + "vms:\n"));

    assertThat(scene.explain("web").causes().getFirst().text())
        .isEqualTo("it cannot leave alice, although it must run apart from db");
    assertThat(on(BOB, scene, "web").getFirst().text())
        .isEqualTo("the replica of its disks on that node is not ready");
    assertThat(scene.status().failover().orElseThrow().summary())
        .endsWith(
            "if alice fails, web, db would stay down: bob has no usable replica of its disks");
  }

  @Test
  void aDependentVmPointsToTheStoppedOne() throws Refusal {
    var scene = new TypedVmScene(vm("db", 2, ALICE, "") + vm("web", 2, ALICE, "depends-on: db"));
    scene.order(stop("db"));

    assertThat(on(ALICE, scene, "web").getFirst().text())
        .startsWith("it needs db, which is not running");
    assertThat(advice(on(ALICE, scene, "web"))).containsExactly("hactl explain db");
  }
}
