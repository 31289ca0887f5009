package ha.agents.xen;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentSettings;
import ha.agents.Calls;
import ha.agents.Operation;
import ha.agents.command.MonoClock;
import ha.agents.libvirt.CancelingCluster;
import ha.agents.vm.GuestShutdown;
import ha.model.event.GuestEvents.GuestPoweredOff;
import ha.model.plan.SecondCopy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Paused guests, power-offs, forced stops and the wait for the boot. */
final class XenGuestTest {
  private static final String PAUSED = "--p---";
  private static final String CONFIG = "name='web'\nvif=['bridge=br0']";

  private final XenDouble xen = new XenDouble();
  private final Calls calls =
      new Calls("xen", "web").with(Map.of("definition", CONFIG)).running(xen);
  private final CancelingCluster cluster = new CancelingCluster(() -> calls);
  private Path root = Path.of("");

  @BeforeEach
  void prepare(@TempDir Path directory) throws Exception {
    root = directory;
    Files.createDirectories(root.resolve("dev/xen/privcmd"));
  }

  private AgentResult run(Operation operation) throws InterruptedException {
    return new XenAgent(AgentSettings.of(root.resolve("run"), root).with(cluster), root)
        .perform(calls.of(operation, Duration.ofMinutes(3)));
  }

  @Test
  void aPausedGuestMigratesTwiceAndStaysPaused() throws Exception {
    run(Operation.START);
    xen.here.getFirst().marks = PAUSED;
    for (int i = 0; i < 2; i++) {
      assertThat(run(Operation.MIGRATE_TO)).isEqualTo(AgentResult.OK);
      xen.here.add(xen.there.removeFirst());
      assertThat(run(Operation.MIGRATE_FROM)).isEqualTo(AgentResult.OK);
      assertThat(xen.here.getFirst().marks).isEqualTo(PAUSED);
    }
    xen.fate = XenDouble.Fate.TARGET_FAILS;
    assertThat(run(Operation.MIGRATE_TO)).isInstanceOf(AgentResult.Failed.class);
    assertThat(xen.here.getFirst().marks).isEqualTo(PAUSED);
    assertThat(run(Operation.STOP)).isEqualTo(AgentResult.OK);
  }

  @Test
  void aStopNeverResumesTheCopyThatAMigrationLeftBehind() throws Exception {
    run(Operation.START);
    xen.fate = XenDouble.Fate.RUNS_TWICE;
    run(Operation.MIGRATE_TO);
    assertThat(run(Operation.STOP)).isInstanceOf(AgentResult.Ok.class);
    assertThat(xen.asked).contains("xl destroy 1").doesNotContain("xl unpause 1");
  }

  @Test
  void aForcedStopEndsAShutdownThatHangs() throws Exception {
    run(Operation.START);
    xen.heedsShutdown = false;
    calls.running((command, deadline) -> {
      if (command.arguments().contains("shutdown")) {
        cluster.requestPowerOff("web");
      }
      return xen.run(command, deadline);
    });
    assertThat(run(Operation.STOP)).isEqualTo(AgentResult.OK);
    assertThat(xen.asked).contains("xl destroy 1").hasSizeLessThan(15);
  }

  @Test
  void aRequestedStopLeavesASlowGuestRunningButASecondCopyIsDestroyed() throws Exception {
    run(Operation.START);
    xen.heedsShutdown = false;
    cluster.stopRequested = true;
    XenAgent agent = new XenAgent(AgentSettings.of(root.resolve("run"), root).with(cluster), root);
    AgentCall stop = calls.of(Operation.STOP, Duration.ofSeconds(2));
    assertThat(agent.perform(CancelingCluster.planned(stop, Map.of())))
        .isEqualTo(GuestShutdown.PENDING);
    assertThat(xen.asked).doesNotContain("xl destroy 1");

    xen.asked.clear();
    AgentCall copy =
        CancelingCluster.planned(calls.of(Operation.STOP), Map.of(SecondCopy.VARIABLE, "true"));
    assertThat(agent.perform(copy)).isEqualTo(AgentResult.OK);
    assertThat(xen.asked).contains("xl destroy 1").noneMatch(call -> call.contains("shutdown"));
  }

  @Test
  void aSlowXlGetsTheTimeOfTheOperation() throws Exception {
    calls.running((command, deadline) -> {
      assertThat(deadline.since(MonoClock.SYSTEM.now())).isGreaterThan(Duration.ofMinutes(1));
      return xen.run(command, deadline);
    });
    assertThat(run(Operation.START)).isEqualTo(AgentResult.OK);
    assertThat(run(Operation.STOP)).isEqualTo(AgentResult.OK);
  }

  @Test
  void onlyTheLastEventInTheLogProvesAPowerOff() throws Exception {
    run(Operation.START);
    xen.here.clear();
    calls.every(Duration.ofSeconds(10));
    Path log = Files.createDirectories(root.resolve("var/log/xen")).resolve("xl-web.log");
    String waiting = "Waiting for domain web (domid 1) to die [pid 812]\n";
    String off = waiting + "Domain 1 has shut down, reason code 0 0x0\n";
    Files.writeString(log, off + "Done. Exiting now\n");
    assertThat(run(Operation.MONITOR).reason()).isEqualTo(GuestPoweredOff.EXIT_REASON);
    Files.writeString(log, off.replace("0 0x0", "3 0x3"));
    assertThat(run(Operation.MONITOR)).isEqualTo(AgentResult.NOT_RUNNING);
    Files.writeString(log, off + waiting + "Domain 1 has been destroyed.\n");
    assertThat(run(Operation.MONITOR)).isEqualTo(AgentResult.NOT_RUNNING);
  }

  @Test
  void aStartWaitsForThePortButDoesNotFailWithoutIt() throws Exception {
    try (ServerSocket guest = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      String port = "127.0.0.1:" + guest.getLocalPort();
      calls.with(Map.of("definition", CONFIG, "start-wait", "1s", "start-wait-for", port));
      assertThat(run(Operation.START)).isEqualTo(AgentResult.OK);
    }
    xen.here.clear();
    assertThat(run(Operation.START))
        .isInstanceOfSatisfying(
            AgentResult.Ok.class, ok -> assertThat(ok.reason()).contains("has not responded"));
    calls.with(Map.of("definition", CONFIG, "start-wait-for", "127.0.0.1:99999"));
    assertThat(run(Operation.VALIDATE).reason()).contains("expected an IP address and a port");
  }

  @Test
  void reportsANetworkThatWasAttachedWithXl() throws Exception {
    run(Operation.START);
    Path devices = root.resolve("sys/bus/xen-backend/devices");
    Files.createDirectories(devices.resolve("vif-1-0"));
    Files.createDirectories(devices.resolve("vif-11-0"));
    assertThat(run(Operation.MONITOR)).isEqualTo(AgentResult.OK);
    Files.createDirectories(devices.resolve("vif-1-1"));
    assertThat(run(Operation.MONITOR).reason()).contains("networks: 2 instead of 1");
  }
}
