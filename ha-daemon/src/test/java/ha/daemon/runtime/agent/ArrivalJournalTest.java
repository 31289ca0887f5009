package ha.daemon.runtime.agent;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.plan.PlannedAction;
import ha.model.snapshot.OperationRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ArrivalJournalTest {
  @ParameterizedTest
  @CsvSource({
    "monitor, true",
    "notify, true",
    "start, false",
    "stop, false",
    "migrate_from, false"
  })
  void nextDaemonExpectsTheResourceUntilAnOperationHasChangedIt(
      String operation, boolean expected, @TempDir Path directory) throws IOException {
    PlannedAction.Operation action = StartParametersTest.action(operation, Map.of(), Map.of());
    ArrivalJournal journal = new ArrivalJournal(directory);

    journal.expect(action.resource());
    journal.ended(
        OperationRecord.of(
            action, OperationRecord.Status.DONE, 0, "", Optional.empty(), Optional.empty()));

    assertThat(new ArrivalJournal(directory).expected().contains(action.resource()))
        .isEqualTo(expected);
  }
}
