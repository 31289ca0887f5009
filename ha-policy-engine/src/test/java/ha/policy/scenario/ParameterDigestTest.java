package ha.policy.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.definition.Definitions;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.OperationRecord;
import ha.model.yaml.YamlReader;
import ha.policy.Scheduler;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Version 1.2.0 computed these digests. A different one restarts the resource after an upgrade. */
final class ParameterDigestTest {
  private static final String FILE =
      """
      cluster: {name: c, fencing: false}
      nodes: {alice: {links: [10.0.0.1]}}
      resources:
        own: {agent: filesystem, with: {device: /dev/a, directory: /a, type: ext4, NAME: false}}
        unset: {agent: filesystem, with: {device: /dev/b, directory: /b, type: ext4}}
        shop:
          with: {NAME: false}
          group:
            member: {agent: filesystem, with: {device: /dev/c, directory: /c, type: ext4}}
        copy:
          agent: filesystem
          with: {device: /dev/d, directory: /d, type: ocfs2}
          clone: {with: {NAME: false}}
      """;

  @ParameterizedTest
  @ValueSource(strings = {"kill-processes", "end-users"})
  void aRenamedParameterKeepsItsDigest(String name) {
    Definitions definitions =
        YamlReader.definitionsIn("f", FILE.replace("NAME", name)).orElseThrow();
    World world = new World();
    definitions.nodes().keySet().forEach(world::machine);
    List<String> digests = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      Plan plan = Scheduler.decide(definitions, world.snapshot(), Instant.EPOCH);
      for (PlannedAction action : plan.actions()) {
        if (action instanceof PlannedAction.Operation start && start.operation().equals("start")) {
          OperationRecord started =
              OperationRecord.of(
                  start, OperationRecord.Status.DONE, 0, "", Optional.empty(), Optional.empty());
          digests.add(start.base() + " " + started.given().parametersDigest());
        }
      }
      world.carryOut(plan);
    }

    assertThat(digests)
        .containsExactlyInAnyOrder(
            "own 638d031226374b366163fa42f86eee37",
            "unset a68ad5f8cf8bf09b2432210d393d1d9a",
            "member 9261b56c6ed6485bb39e293707f691e1",
            "copy 25c82fce35cf6392a6a6718605ab3ac6");
  }
}
