package ha.agents.libvirt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.agents.AgentCall;
import ha.agents.AgentContract;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.NotRunning;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentSettings;
import ha.agents.Calls;
import ha.agents.Needs;
import ha.agents.Observer;
import ha.agents.Operation;
import ha.agents.Watch;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.command.Commands;
import ha.agents.command.MonoClock;
import ha.model.ResourceId;
import ha.model.vm.MigrationProgress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The agent against two real libvirt daemons and an emulated guest. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
final class RealLibvirtTest extends AgentContract {
  private static final Duration LONG = Duration.ofMinutes(2);
  private static final int SIGCONT = 18;
  private static final int SIGSTOP = 19;

  private final String uuid = UUID.randomUUID().toString();
  private final List<LibvirtHost> hosts = new ArrayList<>();
  private Path shared;

  @SuppressWarnings("NullAway.Init") // Set by prepare.
  private GuestDisk disk;

  @SuppressWarnings("NullAway.Init")
  private Node alice;

  @SuppressWarnings("NullAway.Init")
  private Node bob;

  private final CancelingCluster cluster = new CancelingCluster(() -> alice.calls);

  /** One host with its own agent. */
  private record Node(LibvirtHost host, LibvirtAgent agent, Calls calls) {
    AgentResult run(Operation operation) throws InterruptedException {
      return agent.perform(calls.of(operation, LONG));
    }
  }

  @BeforeAll
  void startDaemons(@TempDir Path temporary) throws IOException {
    Needs.file("/usr/sbin/libvirtd", "libvirt-daemon");
    Needs.file("/usr/bin/virsh", "libvirt-clients");
    Needs.file("/usr/bin/qemu-system-x86_64", "qemu-system-x86");
    shared = temporary;
    LibvirtHost.giveToDaemon(shared);
    hosts.add(new LibvirtHost(shared.resolve("alice"), 1));
    hosts.add(new LibvirtHost(shared.resolve("bob"), 2));
    hosts.forEach(LibvirtHost::awaitReady);
  }

  @AfterAll
  void stopDaemons() {
    hosts.forEach(LibvirtHost::close);
  }

  @Override
  protected Calls prepare() throws IOException {
    cluster.shutdown = Optional.empty();
    disk = GuestDisk.create(shared.resolve("disk"), true);
    writeXml(UnaryOperator.identity());
    alice = node("alice", "bob");
    bob = node("bob", "alice");
    return new Calls("libvirt", "web").with(parameters("alice", "bob"));
  }

  @Override
  protected Map<String, String> withoutConfiguration() {
    return Map.of("connection", alice.host.uri());
  }

  @Override
  protected AgentResult perform(Operation operation) throws InterruptedException {
    return agent.perform(calls.of(operation, LONG));
  }

  @AfterEach
  void destroyLeftovers() throws InterruptedException {
    for (LibvirtHost host : hosts) {
      host.virsh("destroy web; undefine web");
    }
  }

  private LibvirtHost host(String name) {
    return name.equals("alice") ? hosts.getFirst() : hosts.getLast();
  }

  private Node node(String name, String peer) {
    LibvirtHost host = host(name);
    Path run = directory.resolve(name);
    return new Node(
        host,
        new LibvirtAgent(AgentSettings.of(run, run).with(cluster), host.system()),
        new Calls("libvirt", "web").with(parameters(name, peer)).running(host.commands()));
  }

  private Map<String, String> parameters(String name, String peer) {
    return Map.of(
        "config", directory.resolve("web.xml").toString(),
        "connection", host(name).uri(),
        "migration-hosts", "bob=" + peer,
        "migration-uri", LibvirtHost.uri(shared.resolve("%n")));
  }

  /**
   * The disk bypasses libvirt, which refuses to migrate a guest with a local file. QEMU's file lock
   * is off, because it would hide a second copy.
   */
  private Path writeXml(UnaryOperator<String> change) throws IOException {
    String xml =
        """
        <domain type='qemu'>
          <name>web</name>
          <uuid>%s</uuid>
          <memory unit='MiB'>16</memory>
          <os><type arch='x86_64' machine='pc'>hvm</type></os>
          <features><acpi/></features>
          <devices>
            <controller type='usb' model='none'/>
            <memballoon model='none'/>
          </devices>
          <commandline xmlns='http://libvirt.org/schemas/domain/qemu/1.0'>
            <arg value='-drive'/><arg value='if=ide,format=raw,file.locking=off,file=%s'/>
          </commandline>
        </domain>
        """
            .formatted(uuid, disk.file());
    return Files.writeString(directory.resolve("web.xml"), change.apply(xml));
  }

  private void boot() throws InterruptedException {
    assertThat(alice.run(Operation.START)).isEqualTo(AgentResult.OK);
    await().atMost(LONG).until(() -> disk.boots() == 1);
  }

  private static void assertDegraded(AgentResult result, String reason) {
    assertThat(result).isEqualTo(new Ok(true, result.reason()));
    assertThat(result.reason()).contains(reason);
  }

  private static void assertFailed(AgentResult result, String reason) {
    assertThat(result).isInstanceOf(Failed.class);
    assertThat(result.reason()).contains(reason);
  }

  private void assertRunsOnlyOn(Node node) throws Exception {
    Node other = node.equals(alice) ? bob : alice;
    assertThat(node.host.virsh("domstate", "web")).isEqualTo("running");
    assertThat(node.run(Operation.MONITOR)).isEqualTo(AgentResult.OK);
    assertThat(other.run(Operation.MONITOR)).isInstanceOf(NotRunning.class);
    assertThat(other.host.qemuProcesses()).isEmpty();
    assertThat(disk.boots()).isEqualTo(1);
  }

  /** Replaces the outcome of one virsh subcommand on alice. */
  private void intercept(String subcommand, Commands replacement) {
    alice.calls.running((command, deadline) ->
        (command.arguments().contains(subcommand) ? replacement : alice.host.commands())
            .run(command, deadline));
  }

  @Test
  void shutsDownWithThePowerButtonAndReportsUtilization() throws Exception {
    boot();
    assertThat(alice.calls.attributes)
        .isEqualTo(Map.of("utilization-memory-web", "16777216", "utilization-vcpus-web", "1"));
    AtomicInteger destroyed = new AtomicInteger();
    intercept(
        "destroy",
        (command, deadline) -> {
          if (alice.host.virsh("domstate", "web").equals("running")) {
            destroyed.incrementAndGet();
          }
          return alice.host.commands().run(command, deadline);
        });
    assertThat(alice.run(Operation.STOP)).isEqualTo(AgentResult.OK);
    assertThat(destroyed).hasValue(0);
    assertThat(alice.host.qemuProcesses()).isEmpty();
  }

  @Test
  void destroysAGuestThatIgnoresThePowerButton() throws Exception {
    GuestDisk.create(disk.file(), false);
    boot();
    // The second call is the executor's forced stop, which an overloaded machine may need.
    if (!(alice.agent.perform(alice.calls.of(Operation.STOP, Duration.ofSeconds(8)))
        instanceof Ok)) {
      assertThat(alice.run(Operation.FORCE_STOP)).isEqualTo(AgentResult.OK);
    }
    assertThat(alice.host.qemuProcesses()).isEmpty();
  }

  @Test
  void aClusterShutdownAbortsTheMigrationAndShortensTheStop() throws Exception {
    GuestDisk.create(disk.file(), false);
    bootWithASlowMigration();
    cluster.shutdown = Optional.of(MonoClock.SYSTEM.now());
    assertFailed(alice.run(Operation.MIGRATE_TO), "canceled on request");
    AgentCall stop = alice.calls.of(Operation.STOP, Duration.ofMinutes(5));
    assertThat(alice.agent.perform(stop)).isEqualTo(AgentResult.OK);
    assertThat(stop.remaining()).isGreaterThan(Duration.ofMinutes(2));
    assertThat(alice.host.qemuProcesses()).isEmpty();
  }

  @Test
  void reportsPausesAndCrashesAsEvents() throws Exception {
    boot();
    AtomicInteger events = new AtomicInteger();
    Observer observer =
        new Observer() {
          @Override
          public void ended(AgentResult result) {}

          @Override
          public void changed() {
            events.incrementAndGet();
          }
        };
    try (Watch _ = alice.agent.watch(calls.of(Operation.MONITOR), observer)) {
      await()
          .atMost(LONG)
          .until(() -> alice.host.virsh("resume web; suspend web") != null && events.get() > 0);
      assertDegraded(alice.run(Operation.MONITOR), "paused (user)");
      assertFailed(alice.run(Operation.START), "paused (user)");
      assertFailed(alice.run(Operation.MIGRATE_TO), "paused (user)");
      int before = events.get();
      alice.host.qemuProcesses().forEach(ProcessHandle::destroyForcibly);
      await().atMost(LONG).until(() -> events.get() > before);
      assertThat(alice.run(Operation.MONITOR)).isInstanceOf(NotRunning.class);
    }
  }

  @Test
  void anExpiredWatchdogFailsTheGuest() throws Exception {
    disk.armWatchdog();
    writeXml(
        xml -> xml.replace("</devices>", "<watchdog model='ib700' action='pause'/></devices>"));
    assertThat(alice.run(Operation.START)).isEqualTo(AgentResult.OK);
    await().atMost(LONG).until(() -> alice.host.virsh("domstate", "web").equals("paused"));
    assertFailed(alice.run(Operation.MONITOR), "watchdog has expired");
    assertThat(alice.run(Operation.STOP)).isEqualTo(AgentResult.OK);
    assertThat(alice.host.qemuProcesses()).isEmpty();
  }

  @Test
  void monitorsAndStopsWhileLibvirtdIsDown() throws Exception {
    boot();
    alice.host.killDaemon();
    try {
      assertDegraded(alice.run(Operation.MONITOR), "libvirt does not respond");
      assertThat(alice.agent.perform(alice.calls.of(Operation.STOP))).isEqualTo(AgentResult.OK);
      assertThat(alice.host.qemuProcesses()).isEmpty();
      assertThat(alice.run(Operation.MONITOR)).isInstanceOf(NotRunning.class);
      assertFailed(alice.run(Operation.START), "libvirt does not respond");
    } finally {
      alice.host.start();
      alice.host.awaitReady();
    }
  }

  @Test
  void aHungLibvirtdDoesNotFailTheGuest() throws Exception {
    boot();
    alice.host.signalDaemon(SIGSTOP);
    try {
      assertDegraded(alice.run(Operation.MONITOR), "libvirt does not respond");
    } finally {
      alice.host.signalDaemon(SIGCONT);
    }
  }

  @Test
  void aStopFailsWhileAHungLibvirtdMayStillStartTheGuest() throws Exception {
    CommandOutcome expired = new CommandOutcome.Expired("", List.of(), List.of());
    intercept("create", (_, _) -> expired);
    assertThat(alice.run(Operation.START)).isInstanceOf(AgentResult.TimedOut.class);
    alice.calls.running((_, _) -> expired);
    assertThat(alice.run(Operation.MONITOR)).isInstanceOf(AgentResult.Unknown.class);
    assertThat(alice.agent.perform(alice.calls.of(Operation.STOP, Duration.ofSeconds(7))))
        .isInstanceOf(AgentResult.TimedOut.class);
  }

  @Test
  void findsARunningDomainWithoutItsXml() throws Exception {
    alice.host.virsh("create", directory.resolve("web.xml").toString());
    Files.delete(directory.resolve("web.xml"));
    assertThat(alice.run(Operation.MONITOR)).isEqualTo(AgentResult.OK);
    assertThat(alice.run(Operation.STOP)).isEqualTo(AgentResult.OK);
    assertThat(alice.host.qemuProcesses()).isEmpty();
  }

  @Test
  void leavesAnotherDomainWithTheSameNameAlone() throws Exception {
    bob.host.virsh("create", "" + writeXml(xml -> xml.replace(uuid, "" + UUID.randomUUID())));
    writeXml(UnaryOperator.identity());
    assertFailed(bob.run(Operation.MONITOR), "name clash");
    assertFailed(bob.run(Operation.START), "name clash");
    assertThat(bob.run(Operation.STOP)).isEqualTo(AgentResult.OK);
    assertThat(bob.host.virsh("domstate", "web")).isEqualTo("running");
    assertThat(alice.run(Operation.START)).isEqualTo(AgentResult.OK);
    assertFailed(alice.run(Operation.MIGRATE_TO), "another domain has the same name");
  }

  @Test
  void migratesThereAndBackWithoutAReboot() throws Exception {
    boot();
    for (List<Node> way : List.of(List.of(alice, bob), List.of(bob, alice))) {
      assertThat(way.getFirst().run(Operation.MIGRATE_TO)).isEqualTo(AgentResult.OK);
      assertThat(way.getLast().host.virsh("domstate", "web")).isEqualTo("running");
      assertThat(
              MigrationProgress.of(way.getFirst().calls.attributes, new ResourceId("web"))
                  .flatMap(MigrationProgress::pause))
          .isPresent();
      assertThat(way.getLast().run(Operation.MIGRATE_FROM)).isEqualTo(AgentResult.OK);
      assertThat(way.getFirst().run(Operation.STOP)).isEqualTo(AgentResult.OK);
      assertRunsOnlyOn(way.getLast());
    }
    alice.host.virsh("suspend", "web");
    assertDegraded(alice.run(Operation.MONITOR), "paused (user)");
  }

  @Test
  void connectsOnceForTheChecksAndNotDuringThePause() throws Exception {
    boot();
    List<String> clients = new CopyOnWriteArrayList<>();
    alice.calls.running((command, deadline) -> {
      if (command.arguments().contains("--connect=" + bob.host.uri())) {
        clients.add(command.arguments().getFirst());
      }
      return alice.host.commands().run(command, deadline);
    });
    assertThat(alice.run(Operation.MIGRATE_TO)).isEqualTo(AgentResult.OK);
    assertThat(bob.host.virsh("domstate", "web")).isEqualTo("running");
    assertThat(clients).containsExactly("virsh", "sh");
  }

  @Test
  void theTargetResumesTheGuestIfTheSourceCouldNot() throws Exception {
    boot();
    alice.calls.running((command, deadline) ->
        command.arguments().contains("sh") || command.arguments().contains("resume")
            ? new CommandOutcome.Exited(1, "error", Duration.ZERO)
            : alice.host.commands().run(command, deadline));
    assertThat(alice.run(Operation.MIGRATE_TO)).isEqualTo(AgentResult.OK);
    assertThat(bob.host.virsh("domstate", "web")).isEqualTo("paused");
    // If the source is lost now, a probe must not mistake the copy for a working VM.
    assertFailed(bob.run(Operation.MONITOR), "incomplete migration");
    assertThat(bob.run(Operation.MIGRATE_FROM)).isEqualTo(AgentResult.OK);
    assertRunsOnlyOn(bob);
  }

  @Test
  void aRunningCopyOnTheTargetMakesTheOutcomeUnknown() throws Exception {
    boot();
    intercept(
        "migrate",
        (_, _) -> {
          bob.host.virsh("create", directory.resolve("web.xml").toString());
          return new CommandOutcome.Exited(1, "error", Duration.ZERO);
        });
    AgentResult result = alice.run(Operation.MIGRATE_TO);
    assertThat(result).isInstanceOf(AgentResult.Unknown.class);
    assertThat(result.reason()).contains("the domain is running on bob");
  }

  private void bootWithASlowMigration() throws Exception {
    // Zero pages migrate in no time. This filler takes a minute at 1 MiB/s.
    byte[] filler = new byte[60 << 20];
    Arrays.fill(filler, (byte) 1);
    String loader =
        """
        <commandline xmlns='http://libvirt.org/schemas/domain/qemu/1.0'>
          <arg value='-device'/><arg value='loader,force-raw=on,addr=0x200000,file=%s'/>
        </commandline>
        """
            .formatted(Files.write(shared.resolve("filler"), filler));
    writeXml(xml -> xml.replace(">16<", ">80<").replace("</domain>", loader + "</domain>"));
    boot();
    alice.host.virsh("migrate-setspeed", "web", "1");
  }

  @Test
  void abortsAMigrationThatIsCanceledOrTimesOut() throws Exception {
    bootWithASlowMigration();
    cluster.cancelOnProgress = true;
    assertFailed(alice.run(Operation.MIGRATE_TO), "canceled on request");
    assertRunsOnlyOn(alice);
    cluster.cancelOnProgress = false;
    intercept("migrate", (command, _) -> killOnceActive(command));
    assertFailed(alice.run(Operation.MIGRATE_TO), "the domain keeps running on this node");
    assertThat(alice.host.virsh("domjobinfo", "web")).contains("None");
    assertRunsOnlyOn(alice);
  }

  private CommandOutcome killOnceActive(Command command) {
    try {
      Process virsh = new ProcessBuilder(command.arguments()).start();
      await().atMost(LONG).until(() -> alice.host.virsh("domjobinfo", "web").contains("Memory"));
      virsh.destroyForcibly().onExit().join();
      return new CommandOutcome.Expired("", List.of("virsh"), List.of());
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void refusesATargetThatIsDownOrRunsACopy() throws Exception {
    boot();
    bob.host.killDaemon();
    try {
      assertFailed(alice.run(Operation.MIGRATE_TO), "on bob: libvirt does not respond");
    } finally {
      bob.host.start();
      bob.host.awaitReady();
    }
    assertRunsOnlyOn(alice);
    bob.host.virsh("create", "--paused", directory.resolve("web.xml").toString());
    assertFailed(alice.run(Operation.MIGRATE_TO), "on bob: libvirt reports the domain as paused");
    assertDegraded(bob.run(Operation.MONITOR), "paused");
  }

  @Test
  void checksTheTargetsMemoryNetworksMachineTypeAndCpu() throws Exception {
    String xml = Files.readString(directory.resolve("web.xml"));
    assertThat(targetProblems(xml)).isEmpty();
    assertThat(targetProblems(xml.replace("unit='MiB'", "unit='PiB'")))
        .singleElement()
        .asString()
        .contains("MiB of memory are available");
    assertThat(targetProblems(xml.replace("machine='pc'", "machine='pc-i440fx-99.0'")))
        .singleElement()
        .asString()
        .contains("machine type is not available", "pc-i440fx-99.0");
    // QEMU cannot emulate AVX-512.
    assertThat(targetProblems(xml.replace("<os>", "<cpu><model>Icelake-Server</model></cpu><os>")))
        .singleElement()
        .asString()
        .contains("the CPU is not compatible");
    assertThat(targetProblems(xml.replace("<os>", "<cpu mode='maximum'/><os>"))).isEmpty();
    String interfaces =
        "<interface type='bridge'><source bridge='br-missing'/></interface>"
            + "<interface type='network'><source network='lan'/></interface></devices>";
    assertThat(targetProblems(xml.replace("</devices>", interfaces)))
        .containsExactly(
            "the bridge br-missing does not exist", "the libvirt network lan is not active");
  }

  private List<String> targetProblems(String text) throws Exception {
    DomainXml xml = DomainXml.parse(text);
    return new TargetCheck(
            new Virsh(calls.of(Operation.MIGRATE_TO, LONG), alice.host.uri(), LONG),
            new Virsh(calls.of(Operation.MIGRATE_TO, LONG), bob.host.uri(), LONG),
            xml,
            directory.resolve("cpu.xml"))
        .problems(xml.domain("web"), true);
  }
}
