package ha.agents.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.agents.AgentResult;
import ha.agents.Agents;
import ha.agents.Calls;
import ha.agents.Operation;
import ha.agents.ResourceAgent;
import ha.agents.Scripts;
import ha.agents.command.ProcFs;
import ha.model.definition.AgentRef;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real daemon, killed with SIGKILL in the middle of its work. */
class DaemonDeathTest {
  @TempDir Path directory;

  @Test
  void processesGoOnAndUnfinishedOperationsEnd() throws Exception {
    Path script = directory.resolve("ocf/resource.d/test/Slow");
    Path pid = directory.resolve("pid");
    Scripts.shell(script, "sleep 3600 & echo $! > %1$s.new; mv %1$s.new %1$s; wait".formatted(pid));
    ProcessBuilder builder =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElseThrow(),
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                DoomedDaemon.class.getName(),
                directory.toString())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().put("OCF_ROOT", directory.resolve("ocf").toString());
    Process daemon = builder.start();
    try {
      await()
          .atMost(Duration.ofMinutes(3))
          .until(() -> Files.exists(pid) && Files.exists(directory.resolve("done-web")));
      // A program is entered in the journal just after it has started.
      await()
          .atMost(Duration.ofMinutes(1))
          .ignoreExceptions()
          .untilAsserted(() -> assertThat(directory.resolve("run/commands")).isNotEmptyDirectory());
    } finally {
      daemon.destroyForcibly().waitFor();
    }

    Agents next = Calls.agents(directory);
    Calls calls = new Calls("process", "web").with(Map.of("command", "sleep 3600"));
    ResourceAgent agent = next.find(AgentRef.builtIn("process")).orElseThrow();
    assertThat(agent.perform(calls.of(Operation.MONITOR))).isEqualTo(AgentResult.OK);
    long grandchild = Long.parseLong(Files.readString(pid).strip());
    assertThat(alive(grandchild)).as("it depends on nobody").isTrue();

    List<String> ended = next.settings().journal().endLeftovers();
    assertThat(ended)
        .hasSize(2)
        .anyMatch(l -> l.contains("Slow"))
        .anyMatch(l -> l.contains("sleep"));
    assertThat(alive(grandchild)).isFalse();
    assertThat(next.settings().journal().endLeftovers()).isEmpty();
    assertThat(agent.perform(calls.of(Operation.MONITOR))).isEqualTo(AgentResult.OK);
    assertThat(agent.perform(calls.of(Operation.STOP))).isEqualTo(AgentResult.OK);
  }

  private static boolean alive(long pid) {
    return ProcFs.system().find(pid) instanceof ProcFs.Found.There there && there.view().alive();
  }
}
