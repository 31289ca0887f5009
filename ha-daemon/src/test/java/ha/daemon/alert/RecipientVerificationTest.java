package ha.daemon.alert;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RecipientVerificationTest {
  private final AlertScene scene;

  RecipientVerificationTest(@TempDir Path directory) {
    scene = new AlertScene(directory, "{mail: ops@example.test}");
  }

  @AfterEach
  void close() {
    scene.close();
  }

  private void advance(Duration time) throws InterruptedException {
    scene.skip(Math.toIntExact(time.toSeconds()));
    scene.pass(1);
  }

  @Test
  void aRehearsalFindsARefusalOnEveryServerWithoutAMessage() throws InterruptedException {
    scene.pass(1);
    scene.refusesLogin = true;
    scene.rehearsal = scene.wall();
    scene.pass(5);
    assertThat(scene.failing).containsKeys(AlertScene.ALICE, AlertScene.BOB);

    scene.refusesLogin = false;
    advance(Duration.ofHours(1));
    assertThat(scene.failing).isEmpty();
    assertThat(scene.offered).isEmpty();
  }

  @Test
  void theDailyVerificationReportsOnlyARepeatedFailure() throws InterruptedException {
    advance(Duration.ofMinutes(10));
    scene.refusesLogin = true;
    advance(Duration.ofDays(1));
    assertThat(scene.failing).isEmpty();

    advance(Duration.ofMinutes(10));
    assertThat(scene.failing).isNotEmpty();
  }

  @Test
  void aVerificationDoesNotEndTheFailureOfARealMessage() throws InterruptedException {
    scene.errors = (_, _) -> Optional.of(DeliveryException.unreached("mailbox full"));
    scene.fails("web");
    scene.pass(30);
    scene.rehearsal = scene.wall();
    scene.pass(1);

    assertThat(scene.failing.get(AlertScene.ALICE)).contains("mailbox full");
  }
}
