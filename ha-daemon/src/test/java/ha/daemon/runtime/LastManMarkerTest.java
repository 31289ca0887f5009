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

final class LastManMarkerTest {
  private static final Optional<LastMan> RECORD =
      Optional.of(
          new LastMan(
              Instant.EPOCH, new NodeName("bob"), new Incarnation(1), true, "", "", "", Term.NONE));

  @TempDir Path run;

  @Test
  void aRecordIsCurrentForTheNextDaemonOfTheSameBoot() {
    new LastManMarker(run, Optional.empty()).update(RECORD);
    assertThat(new LastManMarker(run, RECORD).isCurrent()).isTrue();
  }

  @Test
  void clearedAndRestoredRecordIsNotCurrent() {
    LastManMarker marker = new LastManMarker(run, Optional.empty());
    marker.update(RECORD);
    marker.update(Optional.empty());
    assertThat(new LastManMarker(run, RECORD).isCurrent()).isFalse();
  }

  @Test
  void aRecordFromBeforeTheBootDoesNotBecomeCurrentByRestartingTheDaemon() {
    new LastManMarker(run, RECORD).update(RECORD);
    assertThat(new LastManMarker(run, RECORD).isCurrent()).isFalse();
  }
}
