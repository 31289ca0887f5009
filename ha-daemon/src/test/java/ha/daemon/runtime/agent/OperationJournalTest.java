package ha.daemon.runtime.agent;

import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.state.InterruptedOperation;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OperationJournalTest {
  @TempDir private Path directory;

  private static PlannedAction.Operation action(String operation) {
    return StartParametersTest.action(operation, Map.of(), Map.of());
  }

  private void run(String operation, int exitCode) {
    OperationJournal journal = new OperationJournal(directory);
    journal.beginning(action(operation));
    journal.ended(
        OperationRecord.of(
            action(operation),
            OperationRecord.Status.DONE,
            exitCode,
            "",
            Optional.empty(),
            Optional.empty()));
  }

  private List<String> foundByNextDaemon() throws IOException {
    return new OperationJournal(directory)
        .interrupted().stream().map(InterruptedOperation::operation).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"start", "stop", "promote", "demote", "migrate_to", "migrate_from"})
  void nextDaemonFindsAnOperationThatDidNotEnd(String operation) throws IOException {
    new OperationJournal(directory).beginning(action(operation));

    assertThat(foundByNextDaemon()).containsExactly(operation);
  }

  @Test
  void interruptedMonitorNeedsNoStop() throws IOException {
    new OperationJournal(directory).beginning(action("monitor"));

    assertThat(foundByNextDaemon()).isEmpty();
  }

  @Test
  void failedStartIsKeptUntilAStopSucceeds() throws IOException {
    run("start", OcfExitCode.GENERIC_ERROR);
    run("notify", OcfExitCode.OK);
    assertThat(foundByNextDaemon()).containsExactly("start");

    run("stop", OcfExitCode.OK);
    assertThat(foundByNextDaemon()).isEmpty();
  }

  @Test
  void refusedMigrationLeavesTheResourceRunning() throws IOException {
    run("migrate_to", OcfExitCode.GENERIC_ERROR);

    assertThat(foundByNextDaemon()).isEmpty();
  }
}
