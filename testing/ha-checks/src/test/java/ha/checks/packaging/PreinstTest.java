package ha.checks.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import ha.membership.agreement.Build;
import ha.model.json.Json;
import ha.model.ledger.LedgerEntry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The script that dpkg and rpm run before they unpack the package. */
class PreinstTest {
  private static final Path SCRIPT = Path.of("../../packaging/packages/ha/control/preinst");
  private static final String INSTALLS = "exit 0\n";

  @TempDir private Path root;
  private boolean daemonRuns = true;

  @ParameterizedTest
  @ValueSource(strings = {"upgrade", "2"})
  void aRunningDaemonNeedsAFormatForTheRollingUpgrade(String argument) throws IOException {
    store("var/lib/had", Build.OLDEST - 1);
    assertThat(run(argument))
        .contains("format " + (Build.OLDEST - 1), "hactl upgrade", "ALL nodes", "exit 1");

    daemonRuns = false;
    assertThat(run(argument)).isEqualTo(INSTALLS);
  }

  @Test
  void theLatestFormatInTheLogCounts() throws IOException {
    store("var/lib/had", 5, Build.OLDEST);
    assertThat(run("upgrade")).isEqualTo(INSTALLS);
    store("var/lib/had", 5, Build.NEWEST);
    assertThat(run("upgrade")).isEqualTo(INSTALLS);
  }

  @Test
  void aDowngradeIsRefusedWithoutADaemonToo() throws IOException {
    daemonRuns = false;
    store("var/lib/had", Build.NEWEST + 1);
    assertThat(run("upgrade")).contains("A downgrade is no longer possible", "exit 1");
    assertThat(run("abort-upgrade")).isEqualTo(INSTALLS);
  }

  @Test
  void aNewServerHasNoFormat() throws IOException {
    assertThat(run("install")).isEqualTo(INSTALLS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/etc/had/s t", "s t # moved", "'s t'\r", "\"/etc/had/s t\"  "})
  void theStateDirectoryIsReadAsPeopleWriteIt(String value) throws IOException {
    store("etc/had/s t", Build.OLDEST - 1);
    Files.writeString(
        root.resolve("etc/had/had.yaml"), "node: a\nstate-directory: " + value + "\n");
    assertThat(run("upgrade")).contains("exit 1");
  }

  private void store(String directory, int... formats) throws IOException {
    StringBuilder log = new StringBuilder();
    for (int format : formats) {
      log.append("\0\0").append(Json.text(new LedgerEntry.FormatRaised(Instant.EPOCH, format)));
    }
    Path ledger = Files.createDirectories(root.resolve(directory).resolve("ledger"));
    Files.writeString(ledger.resolve("log-1"), log);
  }

  private String run(String argument) throws IOException {
    String script = "systemctl() { %s; }; (. \"$0\"); echo \"exit $?\"".formatted(daemonRuns);
    var shell = new ProcessBuilder("/bin/sh", "-c", script, SCRIPT.toString(), argument);
    shell.environment().put("DPKG_ROOT", root.toString());
    byte[] output = shell.redirectErrorStream(true).start().getInputStream().readAllBytes();
    return new String(output, StandardCharsets.UTF_8);
  }
}
