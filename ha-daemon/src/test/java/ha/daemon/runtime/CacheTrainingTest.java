package ha.daemon.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** The training for the startup cache runs a whole daemon life cycle and leaves nothing behind. */
class CacheTrainingTest {
  @Test
  void succeedsAndLeavesNothing() throws Exception {
    List<Path> before = stages();
    assertThat(CacheTraining.run()).isZero();
    // Another process may be training its own cache meanwhile.
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() -> assertThat(stages()).isSubsetOf(before));
    assertThat(((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).getAppender("recent"))
        .as("what keeps the newest lines of the log")
        .isNull();
  }

  private static List<Path> stages() throws IOException {
    try (Stream<Path> all = Files.list(Path.of(System.getProperty("java.io.tmpdir")))) {
      return all.filter(p -> p.getFileName().toString().startsWith("had-rehearsal-"))
          .sorted()
          .toList();
    }
  }
}
