package ha.agents.libvirt;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.Calls;
import ha.agents.Operation;
import ha.agents.command.CommandOutcome;
import ha.agents.command.MonoClock;
import ha.agents.command.ProcessView;
import ha.model.MonoTime;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobPlan;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.job.SnapshotDetail;
import ha.model.ledger.LedgerEntry;
import ha.model.vm.VmOperation;
import ha.model.volume.SnapshotSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The decision about a hung guest, in virtual time. The outputs are those of libvirt 9.0. */
final class HungGuestsTest {
  private static final String ID = "5d1c7a40-0000-4000-8000-0000000000aa";
  private static final List<ProcessView> QEMU =
      List.of(new ProcessView(700, "qemu-system-x86", 'S', 1, 699, 699, 5));

  private final Calls calls =
      new Calls("libvirt", "web")
          .with(Map.of("hang-timeout", "1min"))
          .every(Duration.ofSeconds(10))
          .running((command, _) -> answer(command.arguments()));
  private MonoTime now = MonoClock.SYSTEM.now();
  private Path system = Path.of("");
  private final CancelingCluster cluster = new CancelingCluster(() -> calls);
  private HungGuests guests = new HungGuests(new StorageStall(system), cluster);
  private boolean responds;
  private String channel = "connected";
  private String suspended = "no";
  private int writes;

  @BeforeEach
  void prepare(@TempDir Path root) throws IOException {
    system = root;
    guests = new HungGuests(new StorageStall(root), cluster);
    Files.createDirectories(root.resolve("sys/module/drbd"));
    threadState('S');
  }

  private void threadState(char state) throws IOException {
    Files.writeString(
        Files.createDirectories(system.resolve("proc/700/task/701")).resolve("stat"),
        "701 (worker) " + state + " 1 699 699 0 -1 138412096 0 0 0 0 0 0 0 0 20 0 4 0 5 0 0\n");
  }

  private CommandOutcome answer(List<String> words) {
    if (words.contains("qemu-agent-command")) {
      return new CommandOutcome.Exited(
          responds ? 0 : 1, responds ? "{\"return\":{}}\n" : "", Duration.ZERO);
    }
    String output;
    if (words.contains("dumpxml")) {
      output =
          """
          <domain type='qemu' id='1'><devices><channel type='unix'>
            <target type='virtio' name='org.qemu.guest_agent.0' state='%s'/>
          </channel></devices></domain>
          """
              .formatted(channel);
    } else if (words.contains("domstats")) {
      output = "Domain: 'web'\n  block.count=1\n  block.0.name=vda\n  block.0.wr.reqs=" + writes;
    } else {
      assertThat(words).startsWith("drbdsetup");
      output = "exists resource name:r0 role:Primary suspended:" + suspended + "\nexists -\n";
    }
    return new CommandOutcome.Exited(0, output, Duration.ZERO);
  }

  private AgentCall call() {
    AgentCall call = calls.of(Operation.MONITOR);
    return new AgentCall(
        call.resource(),
        call.agent(),
        call.operation(),
        call.interval(),
        call.parameters(),
        call.environment(),
        call.timeout(),
        now.plus(call.timeout()),
        call.term(),
        call.node(),
        call.migrationSource(),
        call.migrationTarget(),
        call.attributes(),
        call.commands(),
        () -> now);
  }

  private AgentResult monitorAfter(int seconds) throws InterruptedException {
    now = now.plus(Duration.ofSeconds(seconds));
    return guests.checkRunning(call(), ID, QEMU);
  }

  private static void assertDegraded(AgentResult result, String reason) {
    assertThat(result).isEqualTo(new AgentResult.Ok(true, result.reason()));
    assertThat(result.reason()).contains(reason);
  }

  private void assertFailsAfterTheWholeTimeout() throws InterruptedException {
    assertDegraded(monitorAfter(10), "does not respond");
    assertDegraded(monitorAfter(59), "does not respond");
    assertThat(monitorAfter(1)).isInstanceOf(AgentResult.Failed.class);
  }

  @Test
  void aGuestThatIsFrozenForASnapshotIsNotHung() throws InterruptedException {
    ResourceId vm = new ResourceId("web");
    SnapshotSpec snapshot =
        new SnapshotSpec("id", Optional.empty(), vm, List.of(), Optional.empty());
    JobPlan plan =
        new JobPlan(
                JobPlan.JobKind.CREATE_SNAPSHOT,
                List.of(),
                List.of(),
                List.of(),
                0,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty())
            .with(new SnapshotDetail("", Optional.of(snapshot)));
    Instant at = Instant.EPOCH;
    Job job =
        new Job(
            1,
            plan,
            "root",
            at,
            at,
            JobState.RUNNING,
            0,
            List.of(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            JobResult.NONE);
    VmOperation lock = new VmOperation.JobLock(vm, 1);
    cluster.commit(new LedgerEntry.JobChanged(at, job, ""));
    cluster.commit(new LedgerEntry.VmOperationChanged(at, lock));
    assertThat(monitorAfter(10)).isEqualTo(AgentResult.OK);
    assertThat(monitorAfter(120)).isEqualTo(AgentResult.OK);

    cluster.commit(new LedgerEntry.VmOperationEnded(at, lock));
    assertFailsAfterTheWholeTimeout();
  }

  @Test
  void aGuestThatRespondsAgainIsShutDownNormally() throws Exception {
    assertFailsAfterTheWholeTimeout();
    responds = true;
    assertThat(monitorAfter(10)).isEqualTo(AgentResult.OK);
    assertThat(guests.stopping(call())).isFalse();
  }

  @Test
  void aGuestWithoutARunningAgentIsNeverHung() throws Exception {
    channel = "disconnected";
    assertThat(List.of(monitorAfter(0), monitorAfter(600))).containsOnly(AgentResult.OK);
  }

  @Test
  void theCheckIsOffByDefault() throws Exception {
    calls.with(Map.of());
    assertThat(List.of(monitorAfter(0), monitorAfter(600))).containsOnly(AgentResult.OK);
  }

  @Test
  void diskActivityRestartsTheTimeout() throws Exception {
    monitorAfter(0);
    monitorAfter(55);
    writes++;
    assertFailsAfterTheWholeTimeout();
  }

  @Test
  void suspendedDrbdPreventsARestartAndRestartsTheTimeout() throws Exception {
    monitorAfter(0);
    suspended = "fencing";
    assertDegraded(monitorAfter(600), "has suspended its I/O");
    assertDegraded(guests.checkWatchdog(call(), QEMU), "has suspended its I/O");
    assertThat(guests.stopping(call())).isFalse();
    suspended = "no";
    assertFailsAfterTheWholeTimeout();
  }

  @Test
  void aBlockedQemuThreadPreventsARestart() throws Exception {
    monitorAfter(0);
    threadState('D');
    assertDegraded(monitorAfter(600), "QEMU is waiting for the storage");
    threadState('S');
    assertFailsAfterTheWholeTimeout();
  }

  @Test
  void restartsAtMostThreeTimesPerHour() throws Exception {
    for (int i = 0; i < 3; i++) {
      assertFailsAfterTheWholeTimeout();
      assertThat(guests.stopping(call())).isTrue();
    }
    assertDegraded(guests.checkWatchdog(call(), QEMU), "3 times in the last hour");
    monitorAfter(0);
    assertDegraded(monitorAfter(600), "3 times in the last hour");
    assertThat(monitorAfter(3000)).isInstanceOf(AgentResult.Failed.class);
  }

  @Test
  void refusesAShortTimeout() {
    assertThat(HungGuests.problem(call())).isEmpty();
    calls.with(Map.of("hang-timeout", "5s"));
    assertThat(HungGuests.problem(call()).orElseThrow()).contains("at least 30s");
  }
}
