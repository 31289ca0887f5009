package ha.policy.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.policy.Scheduler;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the clone variables that agents receive, under the names that OCF scripts use. */
final class CloneVariablesTest {
  private static final String PREFIX = "OCF_RESKEY_CRM_meta_";

  @Test
  void instancesKnowTheirNumberAndHowManyThereAre() {
    Scenario scenario = new Scenario("clone");
    Stream.of(
            "fence bmc",
            "node alice",
            "node bob",
            "primitive db",
            "clone dbs db promotable=true",
            "probed")
        .forEach(scenario::read);

    Plan plan = Scheduler.decide(scenario.definitions(), scenario.world.snapshot(), scenario.now);

    List<Map<String, String>> told =
        plan.actions().stream()
            .filter(a -> a instanceof PlannedAction.Operation op && op.operation().equals("start"))
            .<Map<String, String>>map(a -> ((PlannedAction.Operation) a).environment())
            .toList();
    assertThat(told).extracting(t -> t.get(PREFIX + "clone")).containsExactlyInAnyOrder("0", "1");
    assertThat(told)
        .allSatisfy(t ->
            assertThat(t)
                .containsEntry(PREFIX + "clone_max", "2")
                .containsEntry(PREFIX + "promoted_max", "1"));
  }
}
