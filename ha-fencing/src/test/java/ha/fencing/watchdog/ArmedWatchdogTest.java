package ha.fencing.watchdog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ArmedWatchdogTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  @TempDir private Path directory;

  private Path pipe() throws IOException, InterruptedException {
    Path pipe = directory.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    return pipe;
  }

  @Test
  void pipeCarriesEachFeedAndTheEnd() throws Exception {
    Path pipe = pipe();
    CompletableFuture<String> read =
        CompletableFuture.supplyAsync(() -> {
          try (InputStream in = Files.newInputStream(pipe)) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII);
          } catch (IOException e) {
            return e.toString();
          }
        });
    ArmedWatchdog watchdog = begunOnceItIsRead(pipe);
    watchdog.feed();
    watchdog.feed();

    assertThat(watchdog.disarm()).isTrue();
    assertThat(read.get(30, TimeUnit.SECONDS)).isEqualTo("...V");
  }

  /** The other end is opened by another thread; until then nobody reads. */
  private static ArmedWatchdog begunOnceItIsRead(Path pipe) {
    return org.awaitility.Awaitility.await()
        .ignoreExceptions()
        .until(() -> ArmedWatchdog.begin(pipe, TIMEOUT), c -> true);
  }

  @Test
  void pipeThatNobodyReadsIsRefusedAtOnce() throws Exception {
    Path pipe = pipe();
    assertThatThrownBy(() -> ArmedWatchdog.begin(pipe, TIMEOUT))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("the pipe has no reader");
  }

  @Test
  void missingOrInvalidDeviceIsRefusedWithAdvice() {
    assertThatThrownBy(() -> ArmedWatchdog.begin(directory.resolve("watchdog"), TIMEOUT))
        .hasMessageContaining("does not exist; load the driver");
    assertThatThrownBy(() -> ArmedWatchdog.begin(Path.of("/dev/null"), TIMEOUT))
        .hasMessageContaining("not a watchdog device");
  }
}
