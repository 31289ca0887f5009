package ha.agents.xen;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentSettings;
import ha.agents.Calls;
import ha.agents.Operation;
import ha.agents.command.MonoClock;
import ha.agents.libvirt.CancelingCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShutdownDeadlineTest {
  @Test
  void aClusterShutdownDestroysTheDomainBeforeItsStopTimeout(@TempDir Path root) throws Exception {
    Files.createFile(Files.createDirectories(root.resolve("dev/xen")).resolve("privcmd"));
    XenDouble xen = new XenDouble();
    xen.heedsShutdown = false;
    Calls calls = new Calls("xen", "web").with(Map.of("definition", "name='web'")).running(xen);
    CancelingCluster cluster = new CancelingCluster(() -> calls);
    XenAgent agent =
        new XenAgent(
            AgentSettings.of(root.resolve("run"), root.resolve("log")).with(cluster), root);
    assertThat(agent.perform(calls.of(Operation.START))).isEqualTo(AgentResult.OK);

    cluster.shutdown = Optional.of(MonoClock.SYSTEM.now().plus(Duration.ofSeconds(1)));
    AgentCall stop = calls.of(Operation.STOP, Duration.ofMinutes(4));
    assertThat(agent.perform(stop))
        .isInstanceOfSatisfying(
            AgentResult.Ok.class,
            ok -> assertThat(ok.reason()).contains("deadline of the cluster or host shutdown"));
    assertThat(xen.asked).contains("xl destroy 1");
    assertThat(stop.remaining()).isGreaterThan(Duration.ofMinutes(2));
  }
}
