package ha.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.event.CoreEvent;
import ha.model.NodeName;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.snapshot.OcfExitCode;
import ha.policy.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A daemon that starts without quorum uses all entries on its disk. */
final class StartWithoutQuorumTest {
  private static final NodeName ALICE = new NodeName("alice");

  private final Stage alice =
      new Stage(
          ALICE,
          Samples.yaml(
              List.of(ALICE, new NodeName("bob"), new NodeName("carol")),
              "resources:\n  web: {agent: dummy}\n"),
          Scheduler::decide);

  private List<String> operationsAfterTheProbe(ClusterRecord onDisk) {
    alice.controller().setStateOnDisk(onDisk);
    alice.step(
        new CoreEvent.OperationEnded(
            Optional.empty(),
            Samples.result(
                Samples.operation(Samples.WEB, "monitor", ALICE), OcfExitCode.OK, Samples.EPOCH)));
    return Stage.runs(alice.pass(Duration.ofMinutes(1))).stream()
        .map(request -> request.action().operation())
        .toList();
  }

  @Test
  void stopsItsResources() {
    assertThat(operationsAfterTheProbe(alice.controller().record())).containsExactly("stop");
  }

  @Test
  void respectsAMaintenanceThatItDoesNotKnowToBeCommitted() {
    ClusterRecord committed = alice.controller().record();
    LedgerEntry order =
        new LedgerEntry.OverrideSet(
            Samples.EPOCH,
            new OperatorOverride.NodeMaintenance(ALICE, Optional.empty()),
            "root",
            "");

    assertThat(operationsAfterTheProbe(committed.apply(committed.position(), order))).isEmpty();
  }
}
