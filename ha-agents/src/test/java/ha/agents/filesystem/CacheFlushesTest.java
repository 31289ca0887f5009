package ha.agents.filesystem;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentResult;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentSettings;
import ha.agents.Calls;
import ha.agents.ClusterView;
import ha.agents.Operation;
import ha.agents.ResourceAgent;
import ha.model.ResourceId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The barriers of OCFS2, which are off unless the mount has the option. */
final class CacheFlushesTest {
  @TempDir Path directory;
  private final MountDouble machine = new MountDouble();
  private final Calls calls = new Calls("filesystem", "images:0").running(machine);
  private final Map<String, String> parameters = new HashMap<>();
  private boolean maintenance;
  private final ClusterView cluster =
      new ClusterView() {
        @Override
        public Facts facts() {
          return Facts.UNKNOWN;
        }

        @Override
        public boolean isUnmanaged(ResourceId resource) {
          return maintenance;
        }
      };
  private ResourceAgent agent;

  @BeforeEach
  void prepare() {
    Path system = directory.resolve("system");
    machine.on(system);
    machine.online("ocfs2", "alice", "bob");
    machine.number = "147:0";
    Path disk = MountDouble.disk(directory.resolve("disk"), "ocfs2-named.txt", 2 * 4096);
    parameters.put("device", disk.toString());
    parameters.put("directory", directory.resolve("images").toString());
    parameters.put("type", "ocfs2");
    AgentSettings settings = AgentSettings.of(directory.resolve("run"), directory.resolve("log"));
    agent = new FilesystemAgent(settings.with(cluster), system);
    calls.every(Duration.ofSeconds(10));
  }

  private AgentResult perform(Operation operation) throws InterruptedException {
    return agent.perform(calls.with(parameters).of(operation));
  }

  private void runWithoutBarriers() throws InterruptedException {
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    machine.setBarriers(false);
    machine.asked.clear();
  }

  private List<String> mounts() {
    return machine.asked.stream().filter(command -> command.matches("u?mount .*")).toList();
  }

  private void assertDegraded(String reason) throws InterruptedException {
    assertThat(perform(Operation.MONITOR))
        .isInstanceOfSatisfying(
            Ok.class,
            ok -> {
              assertThat(ok.degraded()).isTrue();
              assertThat(ok.reason()).contains("a power loss can lose flushed writes", reason);
            });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"''|barrier=1", "noatime|noatime,barrier=1", "barrier=0,noatime|noatime,barrier=1"})
  void theFirstMountHasBarriers(String configured, String expected) throws Exception {
    parameters.put("options", configured);
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    assertThat(mounts()).singleElement().asString().contains(" -o " + expected + " -- ");
  }

  @Test
  void otherTypesKeepTheirSafeDefault() {
    assertThat(CacheFlushes.mountOptions("gfs2", List.of("barrier", "nobarrier", "noatime")))
        .containsExactly("noatime");
  }

  @Test
  void aRunningMountIsRemountedOnce() throws Exception {
    runWithoutBarriers();
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.OK);
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.OK);
    assertThat(mounts()).singleElement().asString().contains("remount,barrier=1");
  }

  @Test
  void maintenanceModeAndProbesOnlyReport() throws Exception {
    runWithoutBarriers();
    maintenance = true;
    assertDegraded("outside maintenance mode");
    maintenance = false;
    calls.every(Duration.ZERO);
    assertDegraded("the next monitor");
    assertThat(mounts()).isEmpty();
  }

  @Test
  void aFailingRemountIsReportedAndRetried() throws Exception {
    runWithoutBarriers();
    machine.remountFails = true;
    assertDegraded("Invalid argument");
    machine.remountFails = false;
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.OK);
  }

  @Test
  void aBlockedRemountIsNotRepeated() throws Exception {
    runWithoutBarriers();
    machine.remountBlocks = true;
    assertDegraded("failed");
    assertDegraded("a remount is blocked");
    assertThat(mounts()).hasSize(1);
  }

  @Test
  void anUnresponsiveMountIsNotRemounted() throws Exception {
    runWithoutBarriers();
    machine.silent = true;
    assertThat(perform(Operation.MONITOR).reason()).contains("did not respond");
    assertThat(mounts()).isEmpty();
  }
}
