package ha.policy.explanation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.plan.Answer;
import ha.model.plan.Answer.Assessment;
import ha.model.plan.Answer.Cause;
import ha.model.plan.Answer.Remedy;
import ha.model.plan.Plan;
import ha.model.snapshot.Snapshot;
import ha.policy.Scheduler;
import ha.policy.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Every decision can be explained. The puzzles of {@code hactl} check the wording. */
class ExplainerTest {
  private static final Path SCENARIOS = Path.of("src/test/scenarios");

  @TestFactory
  Stream<DynamicTest> everyScenario() throws IOException {
    try (Stream<Path> files = Files.walk(SCENARIOS)) {
      List<Path> all = files.filter(f -> f.toString().endsWith(".txt")).sorted().toList();
      return all.stream()
          .map(f -> DynamicTest.dynamicTest(SCENARIOS.relativize(f).toString(), () -> check(f)));
    }
  }

  private static void check(Path file) throws IOException {
    Scenario scenario = new Scenario(file.getFileName().toString());
    Files.readString(file).lines().takeWhile(l -> !l.startsWith("----")).forEach(scenario::read);
    Explainer why = why(scenario, Map.of());
    for (String name : why.names()) {
      List<Answer> answers = why.about(name, Optional.empty());

      assertThat(answers).as(name).isNotEmpty();
      assertThat(answers).as(name).allSatisfy(ExplainerTest::saysEnough);
    }
  }

  /** Checks that each problem has a cause, and that no sentence has a missing value. */
  private static void saysEnough(Answer answer) {
    List<Cause> causes =
        Stream.concat(
                answer.causes().stream(),
                answer.places().stream().flatMap(p -> p.causes().stream()))
            .toList();
    assertThat(answer.headline()).isNotBlank().doesNotContain("  ", "null", "Optional");
    assertThat(causes)
        .allSatisfy(c -> assertThat(c.text()).isNotBlank().doesNotContain("null", "Optional"));
    if (answer.mood() == Assessment.WRONG) {
      assertThat(causes).as(answer.headline()).isNotEmpty();
    }
  }

  private static Explainer why(Scenario scenario, Map<String, String> orders) {
    Definitions definitions = scenario.definitions();
    Snapshot snapshot = scenario.world.snapshot();
    Plan plan = Scheduler.decide(definitions, snapshot, scenario.now);
    return new Explainer(definitions, snapshot, scenario.now, plan, orders, Set.of());
  }

  @Test
  void ordersAreNamedWithWhoGaveThem() {
    Scenario scenario = new Scenario("test");
    List.of("fence f", "node alice", "node bob", "primitive web", "location l web alice -INFINITY")
        .forEach(scenario::read);
    scenario.world.machine(new NodeName("bob")).attributes.put("standby", "on");

    Answer web =
        why(scenario, Map.of("standby/bob", "root@alice: new disk"))
            .about("web", Optional.of(new NodeName("bob")))
            .getFirst();

    assertThat(web.places()).hasSize(1);
    Cause cause = web.places().getFirst().causes().getFirst();
    assertThat(cause.text()).isEqualTo("the node is on standby, requested by root@alice: new disk");
    assertThat(cause.remedies()).containsExactly(Remedy.hactl("unstandby", "bob"));
  }

  @Test
  void defaultsSayHowOftenAResourceMayFail() {
    Scenario scenario = new Scenario("test");
    List.of(
            "fence f",
            "node alice",
            "node bob",
            "default migration-threshold=2 failure-timeout=1h",
            "primitive web",
            "failures alice web monitor 2")
        .forEach(scenario::read);

    Answer web =
        why(scenario, Map.of()).about("web", Optional.of(new NodeName("alice"))).getFirst();

    Cause cause = web.places().getFirst().causes().getFirst();
    assertThat(cause.text()).isEqualTo("it failed there 2 times (migration-threshold is 2)");
    assertThat(cause.remedies())
        .contains(Remedy.wait("the failures expire at 2026-06-01 13:00 UTC"));
  }

  @Test
  void unknownNameIsNotExplained() {
    Scenario scenario = new Scenario("test");
    List.of("node alice", "primitive web").forEach(scenario::read);

    assertThat(why(scenario, Map.of()).about("wep", Optional.empty())).isEmpty();
  }

  @Test
  void clonesThatWaitForEachOtherAreExplainedOnce() {
    Scenario scenario = new Scenario("test");
    List.of(
            "option fencing=false",
            "node alice",
            "primitive disk",
            "clone disks disk interleave=true",
            "primitive fs",
            "primitive web",
            "group site fs web",
            "clone sites site interleave=true",
            "order o disks sites",
            "location l disks alice -INFINITY",
            "runs disk alice",
            "runs fs alice",
            "runs web alice",
            "at alice web stop 1")
        .forEach(scenario::read);

    Answer disk = why(scenario, Map.of()).about("disk", Optional.empty()).getFirst();

    assertThat(disk.causes().getFirst().text())
        .isEqualTo("it waits for sites (o), which is stopped: it waits for web (site)");
  }
}
