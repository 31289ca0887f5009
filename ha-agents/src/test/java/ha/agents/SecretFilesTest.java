package ha.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.builtin.BuiltInProvider;
import ha.model.definition.AgentRef;
import ha.model.system.SecretFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretFilesTest {
  @TempDir private Path directory;

  private final Calls calls = new Calls("dummy", "db");

  private AgentCall read(Operation operation, Map<String, String> parameters)
      throws SecretFile.Unusable {
    ResourceAgent dummy =
        Agents.of(List.of(new BuiltInProvider()), AgentSettings.nowhere())
            .find(AgentRef.parse("dummy"))
            .orElseThrow();
    return SecretFiles.read(calls.with(parameters).of(operation), dummy, directory);
  }

  @Test
  void agentIsGivenWhatTheFileHolds() throws IOException, SecretFile.Unusable {
    Path file = Files.writeString(directory.resolve("db"), "hidden7\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));

    AgentCall call = read(Operation.START, Map.of("monpassword-file", "db", "config-file", "x"));

    assertThat(call.parameters())
        .containsExactly(Map.entry("config-file", "x"), Map.entry("monpassword", "hidden7"));
    assertThat(SecretParameters.masked("login with hidden7", call.parameters()))
        .isEqualTo("login with <masked>");
  }

  @Test
  void nothingIsStartedWithoutItsSecretButWhatRunsCanBeStopped() throws SecretFile.Unusable {
    Map<String, String> parameters = Map.of("password-file", "none");
    assertThatThrownBy(() -> read(Operation.START, parameters))
        .hasMessage("secret file " + directory.resolve("none") + " does not exist");
    assertThat(read(Operation.STOP, parameters).parameters()).isEmpty();
    assertThat(read(Operation.MONITOR, parameters).parameters()).isEmpty();
  }
}
