package ha.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.testing.Needs;
import ha.testing.NeedsRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunAsTest {
  @TempDir private Path directory;

  private AgentResult perform(String agent, Operation operation, Map<String, String> parameters)
      throws InterruptedException {
    Calls calls = new Calls(agent, "it").with(new HashMap<>(parameters));
    return Calls.agents(directory)
        .find(calls.of(operation).agent())
        .orElseThrow()
        .perform(calls.of(operation));
  }

  private Path writableByAll() throws IOException {
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    Path file = Files.createFile(directory.resolve("who"));
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-rw-"));
  }

  @Test
  @NeedsRoot
  void programRunsAsTheUserWithItsGroupsAndHome() throws Exception {
    Needs.root();
    Path who = writableByAll();
    String command = "sh -c 'echo $(id -un) $(id -gn) $HOME >" + who + "; exec sleep 100'";
    Map<String, String> parameters = Map.of("command", command, "user", "daemon");

    assertThat(perform("process", Operation.START, parameters)).isEqualTo(AgentResult.OK);
    assertThat(perform("process", Operation.MONITOR, parameters)).isEqualTo(AgentResult.OK);
    await().untilAsserted(() -> assertThat(who).hasContent("daemon daemon /usr/sbin"));
    assertThat(perform("process", Operation.STOP, parameters)).isEqualTo(AgentResult.OK);
  }

  @Test
  @NeedsRoot
  void commandsRunAsTheUser() throws Exception {
    Needs.root();
    Path who = writableByAll();
    Map<String, String> parameters =
        Map.of(
            "start", "sh -c 'id -un >" + who + "'",
            "stop", "truncate -s 0 " + who,
            "monitor", "sh -c 'test -s " + who + " || exit 7'",
            "user", "daemon");
    assertThat(perform("exec", Operation.START, parameters)).isEqualTo(AgentResult.OK);
    assertThat(who).hasContent("daemon");
  }

  @Test
  @NeedsRoot
  void stopNeedsNobodyWhoKnowsTheUser() throws Exception {
    Needs.root();
    Path who = writableByAll();
    Map<String, String> parameters =
        new HashMap<>(
            Map.of(
                "start", "sh -c 'id -u >" + who + "'",
                "stop", "sh -c 'id -u >&2; truncate -s 0 " + who + "'",
                "monitor",
                    "sh -c 'test $(id -u) = 1 && test $(id -G) = 1 && test -s "
                        + who
                        + " || exit 7'",
                "user", "daemon"));
    assertThat(perform("exec", Operation.START, parameters)).isEqualTo(AgentResult.OK);

    parameters.put("user", "who-is-gone");
    assertThat(perform("exec", Operation.MONITOR, parameters)).isEqualTo(AgentResult.OK);
    assertThat(perform("exec", Operation.STOP, parameters)).isEqualTo(AgentResult.OK);
    assertThat(who).isEmptyFile();
  }

  @Test
  void unknownUserIsNamed() throws Exception {
    Map<String, String> parameters = Map.of("command", "sleep 1", "user", "no-such-user");
    assertThat(perform("process", Operation.START, parameters).reason())
        .isEqualTo("parameter 'user': this node has no user 'no-such-user'");
  }
}
