package ha.agents.filesystem;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentResult;
import ha.agents.Calls;
import ha.agents.Operation;
import ha.agents.ResourceAgent;
import ha.agents.ip.Namespace;
import ha.model.definition.AgentRef;
import ha.testing.Needs;
import ha.testing.NeedsRoot;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Both agents keep the barriers of a real file system on. */
@Tag(Namespace.TAG)
@NeedsRoot
final class Ext4BarrierTest {
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"filesystem", "ocf:heartbeat:Filesystem"})
  void neitherAnOptionNorARemountTurnsThemOff(String name) throws Exception {
    Needs.file("/usr/lib/ocf/resource.d/heartbeat/Filesystem", "resource-agents");
    LoopDevice device = LoopDevice.make(directory, "ext4");
    String point = Files.createDirectory(directory.resolve("images")).toString();
    ResourceAgent agent = Calls.agents(directory).find(AgentRef.parse(name)).orElseThrow();
    Calls calls =
        new Calls(name, "images")
            .every(Duration.ofSeconds(10))
            .with(
                Map.of(
                    "device",
                    device.path(),
                    "directory",
                    point,
                    "fstype",
                    "ext4",
                    "options",
                    "nobarrier,noatime,commit=9"));
    try {
      assertThat(agent.perform(calls.of(Operation.START))).extracting("degraded").isEqualTo(false);
      String started = mount(point);
      assertThat(started).contains("noatime", "commit=9").doesNotContain("nobarrier");
      LoopDevice.run("mount", "-o", "remount,barrier=0", point);
      assertThat(mount(point)).contains("nobarrier");
      assertThat(agent.perform(calls.of(Operation.MONITOR))).isEqualTo(AgentResult.OK);
      assertThat(mount(point)).isEqualTo(started);
    } finally {
      agent.perform(calls.of(Operation.STOP));
      device.remove();
    }
  }

  private static String mount(String point) throws InterruptedException {
    return LoopDevice.run("findmnt", "--noheadings", "--output", "ID,OPTIONS", point);
  }
}
