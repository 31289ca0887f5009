package ha.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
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

  /** The progress of a migration has its own JSON, whose classes the cache must contain too. */
  @Test
  void theMigrationReportsItsPause() throws IOException {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(output, true, UTF_8);

    DailyCommands.run(
        List.of(), words -> Hactl.run(words, InputStream.nullInputStream(), out, out, Map.of()));

    assertThat(output.toString(UTF_8)).contains("paused for");
  }
}
