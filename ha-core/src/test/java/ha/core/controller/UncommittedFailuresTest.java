package ha.core.controller;

import static ha.core.controller.Samples.ALICE;
import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.executor.OperationRequest;
import ha.core.controller.event.CoreEvent;
import ha.model.OperationKey;
import ha.model.ledger.LedgerEntry;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** The rules for failures include the failures that are not committed yet. */
final class UncommittedFailuresTest {
  private static final String YAML =
      Samples.yaml(List.of(ALICE), "resources: {web: {agent: dummy, with: {state: /a}}}\n");

  private final ConnectedControllers cluster = new ConnectedControllers(YAML, List.of(ALICE));

  UncommittedFailuresTest() {
    cluster.lead(ALICE);
    cluster.pass(Duration.ofSeconds(1));
  }

  private void failMonitor() {
    failAgain(OperationKey::recurs);
  }

  private void failAgain(Predicate<OperationKey> operation) {
    PlannedAction.Operation earlier =
        Stage.runs(cluster.effects).stream()
            .map(OperationRequest::action)
            .filter(action -> operation.test(action.key()))
            .findFirst()
            .orElseThrow();
    OperationRecord result = Samples.result(earlier, OcfExitCode.GENERIC_ERROR, cluster.wall());
    cluster.step(ALICE, new CoreEvent.OperationEnded(Optional.empty(), result));
  }

  @Test
  void aRepeatedResultDoesNotShortenACrashLoop() {
    failMonitor();
    cluster.pass(Duration.ofSeconds(1));
    failMonitor();
    failMonitor();
    cluster.settle();

    assertThat(cluster.record().failures().getFirst().streak()).contains(2);
  }

  @Test
  void aNewConfigurationDoesNotClearAnUncommittedStopFailure() {
    failMonitor();
    cluster.pass(Duration.ofSeconds(1));
    failAgain(key -> key.operation().equals("stop"));
    cluster.commit(
        new LedgerEntry.DefinitionsApplied(
            cluster.wall(), YAML.replace("state: /a", "state: /b"), "test", ""));

    assertThat(Stage.entries(cluster.effects))
        .anyMatch(entry -> entry instanceof LedgerEntry.OperationFailed failed && failed.fatal())
        .noneMatch(LedgerEntry.FailuresCleared.class::isInstance);
  }
}
