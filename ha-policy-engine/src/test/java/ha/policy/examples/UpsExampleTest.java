package ha.policy.examples;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.yaml.YamlReader;
import ha.policy.Scheduler;
import ha.policy.scenario.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The rules in ups.yaml, for the values of ups-action on the two nodes. */
final class UpsExampleTest {
  private static final Path EXAMPLE = Path.of("../config-examples/ups.yaml");
  private static final String UNSET = "";

  private final World world = new World();
  private final Definitions definitions;

  UpsExampleTest() throws IOException {
    byte[] text = Files.readAllBytes(EXAMPLE);
    definitions = new YamlReader().read("ups.yaml", text).definitions().orElseThrow();
    for (NodeName node : definitions.nodes().keySet()) {
      world.machine(node).attributes.put("promotion-web-disk", "10000");
      world.machine(node).attributes.put("promotion-build-disk", "10000");
    }
    assertThat(actions(UNSET, UNSET)).singleElement().asString().startsWith("start web");
    assertThat(actions("run", "hold")).containsExactly("start build@alice");
    assertThat(actions("run", "run")).isEmpty();
  }

  @Test
  void theVmStopsIfItsNodePollsFirst() {
    assertThat(actions("hold", "run")).isEmpty();
    assertThat(actions("hold", "hold")).isEmpty();
    assertThat(actions("stop", "hold")).containsExactly("stop build@alice");
    assertThat(actions("stop", "stop")).isEmpty();
    assertThat(actions("stop", "run")).containsExactly("start build@bob");
    assertThat(actions("run", "run")).isEmpty();
  }

  @Test
  void theVmStopsIfItsNodePollsLast() {
    assertThat(actions("run", "hold")).isEmpty();
    assertThat(actions("hold", "stop")).isEmpty();
    assertThat(actions("stop", "stop")).containsExactly("stop build@alice");
    assertThat(actions("stop", UNSET)).isEmpty();
  }

  @Test
  void theVmMigratesToANodeWithMainsPower() {
    assertThat(actions("stop", "run")).contains("migrate_to build@alice", "migrate_from build@bob");
  }

  @Test
  void aRestartOfTheAgentDoesNotAffectTheVm() {
    assertThat(actions(UNSET, "run")).isEmpty();
    assertThat(actions(UNSET, UNSET)).isEmpty();
  }

  @Test
  void rulesThatMissAChangedPrefixAreReported() throws IOException {
    String text = Files.readString(EXAMPLE).replace("stop-after", "prefix: early, stop-after");
    assertThat(new YamlReader().read("file", text).findings()).hasSize(2);
    assertThat(new YamlReader().read("file", text.replace("ups-action", "early-action")).findings())
        .isEmpty();
  }

  /** The operations on VMs until the cluster has settled. */
  private List<String> actions(String alice, String bob) {
    world.machine(new NodeName("alice")).attributes.put("ups-action", alice);
    world.machine(new NodeName("bob")).attributes.put("ups-action", bob);
    world.machines.values().forEach(node -> node.attributes.remove("ups-action", UNSET));
    List<String> actions = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      Plan plan =
          Scheduler.decide(definitions, world.snapshot(), Instant.parse("2026-06-01T12:00:00Z"));
      if (plan.actions().isEmpty()) {
        return actions;
      }
      for (PlannedAction action : plan.actions()) {
        if (action instanceof PlannedAction.Operation op
            && Set.of("web", "build").contains(op.base().value())
            && !op.operation().equals("monitor")) {
          actions.add(op.operation() + " " + op.base() + "@" + op.node());
        }
      }
      world.carryOut(plan);
    }
    throw new AssertionError("the cluster does not settle: " + actions);
  }
}
