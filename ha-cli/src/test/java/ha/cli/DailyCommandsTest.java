package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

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
  void eachComesToItsEnd() throws IOException {
    PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
    assertThat(
            DailyCommands.run(
                List.of(),
                words ->
                    Hactl.run(words, InputStream.nullInputStream(), nowhere, System.err, Map.of())))
        .containsOnly(ExitCode.OK);
  }
}
