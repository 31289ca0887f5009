package ha.daemon.http;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.ledger.ConsoleAccess;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SessionLifetimeTest {
  private Instant now = Instant.parse("2026-01-01T12:00:00Z");

  @Test
  void settingTheClockBackProlongsNeitherLinksNorSessions(@TempDir Path directory) {
    Sessions sessions =
        new Sessions(directory.resolve("sessions"), () -> now, () -> ConsoleAccess.NONE);
    String session = sessions.logIn(sessions.link("ann", false).secret()).orElseThrow().secret();
    String link = sessions.link("ann", false).secret();

    now = now.minusSeconds(5);
    assertThat(sessions.of(session)).isPresent();

    now = now.minus(Duration.ofHours(1));
    assertThat(sessions.of(session)).isEmpty();
    assertThat(sessions.logIn(link)).isEmpty();
  }
}
