package ha.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DailyCommandsTest {
  /** If a command exits early, the classes that it needs are missing from the startup cache. */
  @Test
  void eachSucceeds() throws IOException {
    PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
    assertThat(
            DailyCommands.run(
                List.of(),
                words ->
                    Hactl.run(words, InputStream.nullInputStream(), nowhere, System.err, Map.of())))
        .containsOnly(ExitCode.OK);
  }

  /** Jackson is not in the startup cache of these commands, so it would add almost a second. */
  @Test
  void noneStartsJackson() throws IOException, InterruptedException {
    Process java =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-verbose:class",
                "-cp",
                System.getProperty("java.class.path"),
                DailyCommands.class.getName())
            .redirectErrorStream(true)
            .start();
    List<String> lines = java.inputReader(UTF_8).lines().toList();

    assertThat(java.waitFor()).isZero();
    assertThat(lines.stream().filter(line -> line.contains("paused for"))).isNotEmpty();
    assertThat(lines.stream().filter(line -> line.contains(".ObjectMapper "))).isEmpty();
  }
}
