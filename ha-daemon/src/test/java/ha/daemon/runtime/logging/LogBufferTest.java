package ha.daemon.runtime.logging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Isolated("replaces System.out")
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class LogBufferTest {
  private static final Duration SOON = Duration.ofSeconds(30);

  private final PrintStream standardOutput = System.out;
  private final ByteArrayOutputStream received = new ByteArrayOutputStream();
  private final CompletableFuture<Boolean> stalled = new CompletableFuture<>();
  private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();
  private final PrintStream stalledReader =
      new PrintStream(
          new OutputStream() {
            @Override
            public void write(int value) {
              write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
              stalled.complete(true);
              resumed.join();
              received.write(bytes, offset, length);
            }
          },
          false,
          UTF_8);

  @AfterEach
  void restore() {
    resumed.complete(true);
    System.setOut(standardOutput);
  }

  @Test
  void aFullBufferDropsWholeLinesAndCountsThem() {
    List<Long> dropped = new CopyOnWriteArrayList<>();
    LogBuffer buffer = LogBuffer.start(stalledReader, 10, dropped::add);
    PrintStream log = new PrintStream(buffer, false, UTF_8);
    log.print("first\n");
    stalled.join();

    List.of("second\n", "two\nlines\n", "x\n").forEach(log::print);
    resumed.complete(true);
    await().atMost(SOON).until(() -> !dropped.isEmpty());
    log.print("last\n");

    await().atMost(SOON).until(() -> received.toString(UTF_8).endsWith("last\n"));
    assertThat(received.toString(UTF_8)).isEqualTo("first\nsecond\nlast\n");
    assertThat(dropped).containsExactly(3L);
  }

  @Test
  void loggingAndExitDoNotWaitForAStalledReader() {
    System.setOut(stalledReader);
    LogBuffer buffer = LogBuffer.replaceStandardOutput();

    for (int i = 0; i < 300; i++) {
      LoggerFactory.getLogger("had").info("x".repeat(10_000));
    }
    buffer.drain();
    assertThat(received.size()).isZero();

    resumed.complete(true);
    await().atMost(SOON).until(() -> received.toString(UTF_8).contains("log lines were dropped"));
    assertThat(received.size()).isLessThan(300 * 10_000);
  }
}
