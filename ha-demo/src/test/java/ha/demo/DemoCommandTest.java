package ha.demo;

import static org.assertj.core.api.Assertions.assertThat;

import ha.cli.ExitCode;
import ha.cli.Hactl;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DemoCommandTest {
  @ParameterizedTest
  @CsvSource({
    "demo vm, there is no demo named 'vm'",
    "demo vms --nodes 3, --nodes does not apply",
    "demo --fault freeze vms, --fault does not apply",
    "demo vms --report out.json, --report does not apply"
  })
  void aWrongArgumentStartsNothing(String arguments, String message) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(output, true, StandardCharsets.UTF_8);

    int code =
        Hactl.run(
            List.of(arguments.split(" ", -1)),
            InputStream.nullInputStream(),
            stream,
            stream,
            Map.of());

    assertThat(code).isEqualTo(ExitCode.USAGE);
    assertThat(output.toString(StandardCharsets.UTF_8)).contains(message).hasLineCount(1);
  }
}
