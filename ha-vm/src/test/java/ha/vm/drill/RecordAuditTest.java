package ha.vm.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.model.MonoTime;
import ha.model.job.DrillDetail;
import ha.vm.drill.DrillGuest.Acknowledgment;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RecordAuditTest {
  private final RecordAudit audit =
      new RecordAudit(Optional.of(new DrillDetail.GuestPosition(1, 100)));

  @ParameterizedTest
  @ValueSource(ints = {102, 103})
  void aRestartMayFindARecordThatWasNotReported(int firstMissing) throws IOException {
    hear(1, 1, 101, 0);
    hear(2, firstMissing, firstMissing, 12);

    assertThat(audit.result(Optional.empty()))
        .returns(true, DrillDetail.DrillResult::restarted)
        .returns(Duration.ofSeconds(12), DrillDetail.DrillResult::interruption);
  }

  @Test
  void theLossOfOnlyTheLastRecordIsFound() {
    hear(2, 100, 100, 0);

    assertThatThrownBy(() -> audit.result(Optional.empty()))
        .hasMessageContaining("record 100 is missing");
  }

  @Test
  void aRestoreMayDropOnlyWhatWasWrittenAfterTheBackupBegan() throws IOException {
    audit.markBackup();
    hear(1, 1, 200, 0);
    hear(2, 101, 101, 1);
    assertThat(audit.result(Optional.empty()).restarted()).isTrue();

    hear(3, 100, 100, 2);
    assertThatThrownBy(() -> audit.result(Optional.empty())).hasMessageContaining("data was lost");
  }

  @Test
  void aGuestThatContinuesAfterItsFailoverIsFound() {
    hear(2, 101, 101, 0);
    hear(1, 1, 101, 1);

    assertThatThrownBy(() -> audit.result(Optional.empty())).hasMessageContaining("two copies");
  }

  private void hear(int boot, int firstMissing, int record, int second) {
    audit.accept(
        new Acknowledgment(boot, firstMissing, record),
        new MonoTime(0).plus(Duration.ofSeconds(second)));
  }
}
