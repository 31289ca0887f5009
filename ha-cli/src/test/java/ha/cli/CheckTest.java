package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.json.Json;
import ha.model.yaml.syntax.Finding;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code hactl check}, which needs no daemon. */
class CheckTest {
  @TempDir private Path directory;

  static Stream<Path> examples() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("..", "config-examples"))) {
      return files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList().stream();
    }
  }

  @ParameterizedTest
  @MethodSource("examples")
  void examplesAreFine(Path example) {
    Run run = check(example.toString());

    assertThat(run.code()).as(run.out()).isEqualTo(ExitCode.OK);
    List<String> warnings = run.out().lines().filter(line -> line.contains(": warning: ")).toList();
    assertThat(warnings).allMatch(line -> line.contains("every fencing level of node"));
    assertThat(run.out())
        .containsPattern(
            "✔ \\Q" + example + "\\E: (no problems found|" + warnings.size() + " warnings?)\n$");
  }

  @Test
  void aMistakeIsShownInItsPlace() throws IOException {
    Path file = broken();

    Run run = check(file.toString());

    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
    assertThat(run.out())
        .contains(file + ":3:23: error: ")
        .contains("    3 │   web: {agent: dummy, optoins: {}}\n")
        .contains("✖ " + file + ": ");
  }

  private static final String TWO_NODES =
      """
      cluster: {name: x, fence-delay: 1s}
      nodes:
        alice: {links: [10.0.0.1, 10.1.0.1], fence: [alice-bmc]}
        bob: {links: [10.0.0.2, 10.1.0.2], fence: [bob-bmc, slots]}
      fence-devices:
        slots: {agent: disk, device: /dev/disk/by-id/x}
        bob-bmc: {agent: ipmi, address: 10.0.9.2, user: ha, password-file: bob}
      """;

  private Run checkWith(String device) throws IOException {
    Path file = directory.resolve("ha.yaml");
    Files.writeString(file, TWO_NODES + "  alice-bmc: " + device + "\n");
    return check(file.toString());
  }

  @Test
  void aRedfishDeviceSharesThePowerAndNeedsACertificate() throws IOException {
    Run run = checkWith("{agent: redfish, address: 10.0.9.1, user: ha, password-file: alice}");

    assertThat(run.out())
        .containsIgnoringWhitespaces(
            "every fencing level of node 'alice' loses power",
            "error: fence device 'alice-bmc': 'certificate'");
  }

  @Test
  void aNodeThatOnlyItsOwnControllerCanFenceIsWarnedOf() throws IOException {
    Run run = checkWith("{agent: ipmi, address: 10.0.9.1, user: ha, password-file: alice}");

    assertThat(run.out())
        .containsIgnoringWhitespaces("warning: every fencing level of node 'alice' loses power")
        .doesNotContain("fence device of node 'bob'");
    assertThat(run.code()).isEqualTo(ExitCode.OK);
  }

  @Test
  void aSecretFileThatOthersCanReadIsWarnedOf() throws IOException {
    Path secret = Files.writeString(directory.resolve("alice"), "secret");
    Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-r-----"));
    String device = "{agent: ipmi, address: 10.0.9.1, user: ha, password-file: alice}";

    assertThat(checkWith(device).out())
        .contains("is readable by other users")
        .contains("chmod 600");
    Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-------"));
    assertThat(checkWith(device).out()).doesNotContain("is readable by other users");
  }

  @Test
  void fenceMethodCycleCausesAWarning() throws IOException {
    assertThat(checkWith("{agent: fence_nowhere, method: cycle}").out())
        .contains("warning: 'method: cycle' is ignored");
  }

  @Test
  void aMistypedFenceAgentIsCaught() throws IOException {
    Run run = checkWith("{agent: impi, address: 10.0.9.1, user: ha, password-file: alice}");

    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
    assertThat(checkWith("{agent: ipmmi, address: 10.0.9.1}").out()).contains("ipmi");
  }

  @Test
  void aMistypedParameterOfADeviceIsCaught() throws IOException {
    Run run = checkWith("{agent: ipmi, adress: 10.0.9.1, user: ha, password-file: alice}");

    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
    assertThat(run.out()).contains("did you mean 'address'?");
  }

  @Test
  void theFileOfANodeIsCheckedAsItsDaemonWould() throws IOException {
    Path file = directory.resolve("had.yaml");
    Files.writeString(file, "\uFEFFnode: alice\r\nwatchdog: /dev/watchdog\r\n");
    assertThat(check(file.toString()).out()).isEqualTo("✔ " + file + ": no problems found\n");

    Files.writeString(file, "node: alice\nkey-flie: /etc/had/key\nnode: bob\n");
    Run run = check(file.toString());

    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
    assertThat(run.out())
        .contains(file + ":2:1: error: ", "write key-file")
        .contains(file + ":3:1: error: ", "duplicate key 'node', first used on line 1");
  }

  @Test
  void misspelledNodesKeyIsNotMistakenForANodeFile() throws IOException {
    Path file = directory.resolve("ha.yaml");
    Files.writeString(file, "cluster: {name: x}\nnode: {alice: {links: [10.0.0.1]}}\n");

    assertThat(check(file.toString()).out()).contains("unknown key 'node'", "'nodes'");
  }

  @Test
  void itTakesOneFile() {
    Run run = check("a.yaml", "b.yaml");

    assertThat(run.code()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err())
        .contains("hactl check takes one FILE, and 'b.yaml' is one argument too many")
        .contains("do:       run the command separately for each argument: hactl check b.yaml");
  }

  @Test
  void findingsAsJson() throws IOException {
    Run run = check(broken().toString(), "-o", "json");

    assertThat(Json.readList(run.out().getBytes(StandardCharsets.UTF_8), Finding.class))
        .isNotEmpty();
    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
  }

  @Test
  void rejectsInvalidUtf8() throws IOException {
    Path file = directory.resolve("ha.yaml");
    Files.write(file, "cluster:\n  name: b\u00fcro\n".getBytes(StandardCharsets.ISO_8859_1));

    Run run = check(file.toString());

    assertThat(run.code()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err())
        .contains("a byte that is not valid UTF-8", file.toString(), "save the file as UTF-8");
  }

  private Path broken() throws IOException {
    Path file = directory.resolve("ha.yaml");
    Files.writeString(file, "cluster: {name: x}\nresources:\n  web: {agent: dummy, optoins: {}}\n");
    return file;
  }

  private Run check(String... arguments) {
    String[] all = new String[arguments.length + 1];
    all[0] = "check";
    System.arraycopy(arguments, 0, all, 1, arguments.length);
    return new Run.How(directory.resolve("no.sock")).hactl(all);
  }
}
