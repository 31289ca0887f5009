package ha.model.yaml;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.model.NodeName;
import ha.model.yaml.NodeConfigReader.InvalidNodeConfig;
import ha.model.yaml.syntax.Finding;
import java.net.InetSocketAddress;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NodeConfigReaderTest {
  @TempDir private Path directory;

  private final List<Finding> warnings = new ArrayList<>();

  private NodeConfig read(String text) throws Exception {
    return NodeConfigReader.read(
        Files.writeString(directory.resolve("had.yaml"), text), warnings::add);
  }

  @Test
  void nameIsEnough() throws Exception {
    NodeConfig config = read("node: alice\n");

    assertThat(config.node()).isEqualTo(new NodeName("alice"));
    assertThat(config.stateDirectory()).isEqualTo(Path.of("/var/lib/had"));
    assertThat(config.socket()).isEqualTo(Path.of("/run/had/api.sock"));
    assertThat(config.previousKeyFile()).isEmpty();
  }

  @Test
  void isReadAsEditorsSaveIt() throws Exception {
    Path file = directory.resolve("had.yaml");
    Files.write(file, "\uFEFF# B\u00fcro\r\n\r\nnode: alice \r\n".getBytes(UTF_16LE));
    assertThat(NodeConfigReader.read(file, warnings::add).node()).isEqualTo(new NodeName("alice"));
    Files.write(file, "node: alice\r# B\u00fcro\r".getBytes(ISO_8859_1));
    assertThatThrownBy(() -> NodeConfigReader.read(file, warnings::add))
        .hasMessage(
            file
                + ":1:1: error: the file has a byte that is not valid UTF-8; expected text in"
                + " UTF-8; fix: save the file as UTF-8 [config-encoding]");
  }

  @Test
  void relativePathsStartAtTheFile() throws Exception {
    NodeConfig config = read("node: alice\nrun-directory: run\nkey-file: ../key\n");

    assertThat(config.runDirectory()).isEqualTo(directory.resolve("run"));
    assertThat(config.socket()).isEqualTo(directory.resolve("run/api.sock"));
    assertThat(config.keyFile()).isEqualTo(directory.resolveSibling("key"));
  }

  @Test
  void watchdogResetsAfterTenSecondsUnlessSaidOtherwise() throws Exception {
    assertThat(read("node: alice\nwatchdog: /dev/watchdog\n").watchdog())
        .contains(new NodeConfig.Watchdog(Path.of("/dev/watchdog"), Duration.ofSeconds(10)));
    assertThat(read("node: alice\nwatchdog: w\nwatchdog-timeout: 30s\n").watchdog())
        .contains(new NodeConfig.Watchdog(directory.resolve("w"), Duration.ofSeconds(30)));
  }

  @Test
  void metricsAreServedWhereSaidOnly() throws Exception {
    assertThat(read("node: alice\n").metrics()).isEmpty();
    assertThat(read("node: alice\nmetrics: 10.0.0.1:9664\n").metrics())
        .contains(new InetSocketAddress("10.0.0.1", 9664));
    assertThat(read("node: alice\nmetrics: '[fd00::1]:9664'\n").metrics())
        .contains(new InetSocketAddress("fd00::1", 9664));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "node: alice\\nmetrics: 9664|metrics is '9664'; expected an IP address and a port",
        "node: alice\\nmetrics: alice:9664|fix: use a value such as 10.0.0.1:9664",
        "node: alice\\nmetrics: 10.0.0.1:99999|metrics is '10.0.0.1:99999'",
        "node: alice\\nmetrics: 10.0.0.999:9664|metrics is '10.0.0.999:9664'",
        "node: alice\\nsokcet: /x|:2:1: error: unknown key 'sokcet' in the file; expected one of"
            + " node,",
        "node: alice\\nsocket: [a]|:2:9: error: socket is a list; expected a single value",
        "node:|:1:1: error: node has no value",
        "key-file: /k|:1:1: error: the file is missing the required key 'node'",
        "- alice|: error: the file is a list; expected a mapping; fix: use the form node: alice",
        "node: a\\nwatchdog: /w\\nwatchdog-timeout: 1s|watchdog-timeout is '1s'; expected a whole"
            + " number and a unit",
        "node: a\\nwatchdog-timeout: 9s|:2:19: error: watchdog-timeout is '9s'; expected the key"
            + " 'watchdog' to be set as well",
        "node: a\\nwatchdog: yes|:2:11: error: watchdog is 'yes'; expected the path of a device;"
            + " fix: set 'watchdog: /dev/watchdog",
        "node: a\\nwatchdog: Off|:2:11: error: watchdog is 'Off'; expected the path of a device",
        "node: a\\nwatchdog: /w\\nwatchdog-timeout: 2500ms|expected whole seconds",
        "node: 'Not A Name!'|:1:7: error: node is 'Not A Name!'; expected 1 to 63 characters:"
            + " letters",
        "node: 'alice|had.yaml:",
      })
  void mistakesAreNamedWithPlaceAndWayOut(String text, String expected) {
    assertThatThrownBy(() -> read(text.replace("\\n", "\n")))
        .isInstanceOf(InvalidNodeConfig.class)
        .hasMessageContaining(expected)
        .hasMessageContaining("had.yaml");
  }

  @Test
  void aKeyThatIsThereTwiceIsAnErrorToCheckAndAWarningToTheDaemon() throws Exception {
    String text = "node: alice\nkey-file: /a\n\nkey-file: /b\n";
    assertThat(NodeConfigReader.findings("had.yaml", text, Optional.empty()))
        .singleElement()
        .asString()
        .startsWith("had.yaml:4:1: error: duplicate key 'key-file', first used on line 2");
    assertThat(read(text).keyFile()).isEqualTo(Path.of("/b"));
    assertThat(warnings).hasSize(1);
  }

  @Test
  void theNameOfAnotherMachineIsAWarning() {
    Optional<HostName> bob = Optional.of(new HostName("bob.example.org"));
    assertThat(NodeConfigReader.findings("had.yaml", "node: bob\n", bob)).isEmpty();
    assertThat(NodeConfigReader.findings("had.yaml", "node: alice\n", bob))
        .singleElement()
        .hasToString(
            "had.yaml:1:7: warning: the key 'node' is set to alice, but this host is named"
                + " bob.example.org; fix: if the file was copied from another node, set the key"
                + " 'node' to bob.example.org [hostname-mismatch]");
  }

  @Test
  void allMistakesAreToldAtOnce() {
    assertThatThrownBy(() -> read("nod: alice\nsokcet: x\n"))
        .hasMessageContaining(":1:1")
        .hasMessageContaining(":2:1")
        .hasMessageContaining("the file is missing the required key 'node'");
  }

  @Test
  void forbiddenFileAsksForRoot() {
    assertThat(NodeConfigReader.unreadable(Path.of("had.yaml"), new AccessDeniedException("")))
        .isEqualTo("cannot read had.yaml (permission denied); run this as root");
  }

  @Test
  void missingFileSaysHowToNameIt() {
    assertThatThrownBy(() -> NodeConfigReader.read(directory.resolve("none.yaml"), warnings::add))
        .isInstanceOf(InvalidNodeConfig.class)
        .hasMessageContaining("none.yaml")
        .hasMessageContaining("--config");
  }
}
