package ha.daemon.runtime.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.daemon.http.HttpCaller;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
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
  void logSizeIsBounded() throws Exception {
    Path file = directory.resolve("recent-log");
    Files.writeString(file, "a line of long ago\n".repeat(40_000));

    assertThat(logged("news")).hasSizeLessThan(5000).last().asString().endsWith("news");

    assertThat(Files.readAllLines(file)).hasSize(1);
    assertThat(directory.toFile().list()).containsOnly("recent-log", "recent-log.1");
  }

  @Test
  void aMessageCannotControlTheTerminalOrForgeAnEntry() {
    assertThat(logged("red\033[31m\r\007!\n2026-01-01T00:00:00.000Z INFO  had: forged"))
        .satisfiesExactly(
            line -> assertThat(line).endsWith("red [31m  !"),
            line -> assertThat(line).startsWith(" 2026"));
  }

  @Test
  void onlyRootReadsAuditEntriesInTheLog() {
    String name = RecentLogTest.class.getName();
    RecentLog log = RecentLog.begin(directory, name);
    try {
      LoggerFactory.getLogger(name + ".audit").error("{\"user\":\"ada\"}");
      LOG.error("other");
      HttpCaller root = new HttpCaller("root@alice", Optional.empty(), Optional.empty());
      HttpCaller operator =
          new HttpCaller("olga@alice", Optional.of(List.of("ops")), Optional.empty());

      assertThat(log.linesFor(root.call(Endpoints.NODE_FACTS))).hasSize(2);
      assertThat(log.linesFor(operator.call(Endpoints.NODE_FACTS)))
          .singleElement()
          .asString()
          .endsWith("other");
    } finally {
      log.end();
    }
  }
}
