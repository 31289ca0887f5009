package ha.daemon.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

final class RecentLogTest {
  private static final Logger LOG = LoggerFactory.getLogger(RecentLogTest.class);

  @TempDir private Path directory;

  private List<String> logged(String text) {
    RecentLog log = RecentLog.begin(directory, LOG.getName()); // Other tests log meanwhile.
    try {
      LOG.error(text);
      return log.lines();
    } finally {
      log.end();
    }
  }

  @Test
  void linesOfFormerDaemonsComeFirst() {
    logged("the first daemon's last word");

    assertThat(logged("the second daemon's first"))
        .satisfiesExactly(
            line -> assertThat(line).endsWith("the first daemon's last word"),
            line -> assertThat(line).endsWith("the second daemon's first"));
  }

  @Test
  void whatIsKeptIsBounded() throws Exception {
    Path file = directory.resolve("recent-log");
    Files.writeString(file, "a line of long ago\n".repeat(40_000));

    assertThat(logged("news")).hasSizeLessThan(5000).last().asString().endsWith("news");

    assertThat(Files.readAllLines(file)).hasSize(1);
    assertThat(directory.toFile().list()).containsOnly("recent-log", "recent-log.1");
  }
}
