package ha.daemon.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import ha.membership.ledger.LastMan;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BootMarkerTest {
  private static final Optional<LastMan> RECORD =
      Optional.of(
          new LastMan(
              Instant.EPOCH, new NodeName("bob"), new Incarnation(1), true, "", "", "", Term.NONE));

  @TempDir Path run;

  @Test
  void aRecordIsCurrentForTheNextDaemonOfTheSameBoot() {
    new BootMarker(run.resolve("last-man"), Optional.empty()).update(RECORD);
    assertThat(new BootMarker(run.resolve("last-man"), RECORD).isCurrent()).isTrue();
  }

  @Test
  void clearedAndRestoredRecordIsNotCurrent() {
    BootMarker marker = new BootMarker(run.resolve("last-man"), Optional.empty());
    marker.update(RECORD);
    marker.update(Optional.empty());
    assertThat(new BootMarker(run.resolve("last-man"), RECORD).isCurrent()).isFalse();
  }

  @Test
  void aRecordFromBeforeTheBootDoesNotBecomeCurrentByRestartingTheDaemon() {
    new BootMarker(run.resolve("last-man"), RECORD).update(RECORD);
    assertThat(new BootMarker(run.resolve("last-man"), RECORD).isCurrent()).isFalse();
  }
}
