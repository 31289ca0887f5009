package ha.agents.xen;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentResult;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.NotRunning;
import ha.agents.AgentResult.TimedOut;
import ha.agents.AgentSettings;
import ha.agents.Calls;
import ha.agents.Operation;
import ha.agents.ResourceAgent;
import ha.agents.xen.XenDouble.Guest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A dying domain without a configured UUID counts as active until it cannot write. */
class XenLeftoversTest {
  private static final String OTHER = "59e1cf6c-6ab9-4879-90e7-adc8d1c63bf5";

  @TempDir Path directory;
  private final XenDouble xen = new XenDouble();
  private final Calls calls =
      new Calls("xen", "web").with(Map.of("definition", "name='web'")).running(xen);

  @BeforeEach
  void isXen() throws IOException {
    Files.createDirectories(directory.resolve("system/dev/xen"));
    Files.writeString(directory.resolve("system/dev/xen/privcmd"), "");
  }

  /** Returns a new agent on each call, as after a restart of the daemon. */
  private ResourceAgent agent() {
    AgentSettings settings = AgentSettings.of(directory.resolve("run"), directory.resolve("log"));
    return new XenAgent(settings, directory.resolve("system"));
  }

  private AgentResult perform(Operation operation) throws InterruptedException {
    return perform(operation, Duration.ofSeconds(30));
  }

  private AgentResult perform(Operation operation, Duration time) throws InterruptedException {
    return agent().perform(calls.of(operation, time));
  }

  private static void assertFailed(AgentResult result, String... words) {
    assertThat(result)
        .isInstanceOfSatisfying(Failed.class, f -> assertThat(f.reason()).contains(words));
  }

  private Guest started() throws InterruptedException {
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    return xen.here.getFirst();
  }

  /** Its disk requests may still be in progress. */
  @Test
  void namelessDomainIsNotReportedAsStopped() throws Exception {
    Guest guest = started();
    xen.heedsShutdown = false;
    xen.canDie = false;
    for (Duration time : List.of(Duration.ofSeconds(2), Duration.ofSeconds(1))) {
      assertThat(perform(Operation.STOP, time))
          .isInstanceOfSatisfying(
              TimedOut.class, t -> assertThat(t.reason()).contains("without a name", "dying"));
    }
    assertFailed(perform(Operation.MONITOR, Duration.ofSeconds(1)), "without a name", "dying");
    guest.marks = "--p---"; // The hypervisor marks the domain as dying only late in its teardown.
    assertFailed(perform(Operation.MONITOR, Duration.ofSeconds(1)), "without a name");
    assertThat(perform(Operation.START, Duration.ofSeconds(1))).isInstanceOf(TimedOut.class);
    xen.here.clear();
    assertThat(perform(Operation.MONITOR)).isInstanceOf(NotRunning.class);
    Guest other = xen.add(xen.here, "mail", OTHER);
    other.lingers("--p--d");
    assertThat(perform(Operation.MONITOR)).as("somebody else's").isInstanceOf(NotRunning.class);
  }

  /** This happens if the daemon dies during a stop, or the domain is destroyed manually. */
  @Test
  void namelessDomainIsRecognizedByUuid() throws Exception {
    started().lingers("--ps-d");
    assertFailed(perform(Operation.MONITOR, Duration.ofSeconds(1)), "without a name");
  }

  @Test
  void deviceModelThatStillWritesIsNotStopped() throws Exception {
    int id = started().id;
    Process model = new ProcessBuilder("sleep", "60").start();
    Path shown = Files.createDirectories(directory.resolve("system/proc/" + model.pid()));
    Files.writeString(
        shown.resolve("cmdline"), "qemu\0-xen-domid\0" + id + "\0-xen-attach\0-name\0web\0");
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.OK);
    xen.here.clear();
    assertThat(perform(Operation.MONITOR, Duration.ofSeconds(1)))
        .isInstanceOfSatisfying(
            TimedOut.class, t -> assertThat(t.reason()).contains("device model"));
    assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);
    assertThat(model.isAlive()).isFalse();
  }

  @Test
  void helpersOfAnotherDomainWithTheSameNameAreNotKilled() throws Exception {
    calls.with(Map.of("definition", "name='web'\nuuid='" + XenDouble.UUID + "'"));
    xen.add(xen.here, "web", OTHER);
    Process watcher = new ProcessBuilder("sleep", "60").start();
    Path shown = Files.createDirectories(directory.resolve("system/proc/" + watcher.pid() + "/fd"));
    Files.writeString(shown.resolveSibling("comm"), "xl\n");
    Files.createSymbolicLink(shown.resolve("1"), Path.of("/var/log/xen/xl-web.log"));
    assertThat(perform(Operation.MONITOR, Duration.ofSeconds(2))).isInstanceOf(Failed.class);
    assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);
    assertThat(watcher.isAlive()).isTrue();
    watcher.destroyForcibly().waitFor();
  }
}
