package ha.agents.filesystem;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentResult;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.TimedOut;
import ha.agents.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests a file system that only one host may mount, on a fake kernel. */
class ExclusiveMountTest extends MountContract {
  private static final Duration SHORT = Duration.ofMillis(300);

  /** The mount table of a process in its own mount namespace, such as a container. */
  private static final String CONTAINER = "proc/2000000015/mountinfo";

  @Override
  protected Map<String, String> ready() throws IOException {
    machine.number = "8:16";
    Path disk = Files.writeString(directory.resolve("disk"), "");
    return Map.of("device", disk.toString(), "directory", point().toString(), "type", "ext4");
  }

  private void assertFailedSoon(Operation operation, String words) throws InterruptedException {
    assertThat(within(operation, SHORT))
        .isInstanceOfSatisfying(Failed.class, f -> assertThat(f.reason()).contains(words));
  }

  @Test
  void forcedStopFailsWhileAContainerHasTheMount() throws Exception {
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    machine.write(CONTAINER, "70 1 8:16 / /data rw - ext4 /dev/sdb rw\n");
    String held = "mount namespaces of processes 2000000015";
    assertFailedSoon(Operation.STOP, held);
    assertFailedSoon(Operation.FORCE_STOP, held);
    agent = agents().find(calls.of(Operation.MONITOR).agent()).orElseThrow();
    assertFailedSoon(Operation.MONITOR, held);
    machine.remove(CONTAINER);
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.NOT_RUNNING);
    assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);
  }

  @Test
  void sourceOfABindMountMayStayMounted() throws Exception {
    machine.others = "60 21 8:16 / /whole rw - ext4 /dev/sdb rw\n";
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    assertFailedSoon(Operation.STOP, "the same file system is still mounted");
    Map<String, String> bind = new HashMap<>(ready());
    bind.put("options", "bind,noatime");
    calls.with(bind);
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    assertThat(within(Operation.STOP, SHORT)).isEqualTo(AgentResult.OK);
  }

  @Test
  void pendingMountIsNotReportedAsStopped() throws Exception {
    machine.stuck = true;
    assertThat(perform(Operation.START)).isInstanceOf(TimedOut.class);
    String late = "may still mount the file system";
    assertFailedSoon(Operation.STOP, late);
    assertFailedSoon(Operation.MONITOR, late);
    agent = agents().find(calls.of(Operation.MONITOR).agent()).orElseThrow();
    machine.write("proc/" + MountDouble.STUCK + "/cmdline", "mount\0--\0disk\0" + point() + "\0");
    assertFailedSoon(Operation.MONITOR, late);
    machine.goOn();
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.NOT_RUNNING);
  }

  @Test
  void pendingMountOfASharedFileSystemIsTolerated() throws Exception {
    machine.stuck = true;
    assertThat(perform(Operation.START)).isInstanceOf(TimedOut.class);
    machine.write("proc/" + MountDouble.STUCK + "/cmdline", "mount\0--\0disk\0" + point() + "\0");
    for (String name : List.of("type", "fstype")) {
      Map<String, String> shared = new HashMap<>(ready());
      shared.remove("type");
      shared.put(name, "gfs2");
      calls.with(shared);
      agent = agents().find(calls.of(Operation.MONITOR).agent()).orElseThrow();
      assertThat(perform(Operation.MONITOR)).as(name).isEqualTo(AgentResult.NOT_RUNNING);
    }
  }
}
