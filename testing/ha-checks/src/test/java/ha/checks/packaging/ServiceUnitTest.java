package ha.checks.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import ha.checks.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class ServiceUnitTest {
  /** systemd 257 logs a warning at each start for a variable that is not set. */
  @Test
  void theCommandLineUsesOnlyVariablesThatHaveADefault() throws IOException {
    List<String> lines =
        Files.readAllLines(Project.thisOne().root().resolve("packaging/etc/had.service"));

    assertThat(
            lines.stream()
                .filter(line -> line.startsWith("Exec"))
                .flatMap(line -> Pattern.compile("\\$\\{?(\\w+)").matcher(line).results())
                .map(variable -> "Environment=" + variable.group(1) + "="))
        .isNotEmpty()
        .isSubsetOf(lines);
  }
}
