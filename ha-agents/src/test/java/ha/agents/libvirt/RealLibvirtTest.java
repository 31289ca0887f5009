package ha.agents.libvirt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentResult.NotRunning;
import ha.agents.AgentResult.Ok;
import ha.agents.Calls;
import ha.agents.Observer;
import ha.agents.Operation;
import ha.agents.Watch;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.command.MonoClock;
import ha.agents.vm.GuestShutdown;
import ha.host.libvirt.LibvirtDriver;
import ha.model.ResourceId;
import ha.model.definition.MigrationSettings;
import ha.model.ledger.DiskOverlay;
import ha.model.vm.MigrationProgress;
import ha.testing.NeedsPackages;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The agent against two real libvirt daemons and an emulated guest. */
@Timeout(300)
@NeedsPackages
final class RealLibvirtTest extends TwoLibvirtHosts {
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
      assertThat(alice.run(Operation.FORCE_STOP)).isInstanceOf(Ok.class);
    }
    assertThat(alice.host.qemuProcesses()).isEmpty();
  }

  @Test
  void aRequestedStopLeavesASlowGuestRunningUntilItIsForced() throws Exception {
    GuestDisk.create(disk.file(), false);
    boot();
    cluster.stopRequested = true;
    AgentCall brief = alice.calls.of(Operation.STOP, Duration.ofSeconds(8));
    assertThat(alice.agent.perform(CancelingCluster.planned(brief, Map.of())))
        .isEqualTo(GuestShutdown.PENDING);
    assertThat(alice.host.virsh("domstate", "web")).isEqualTo("running");

    cluster.requestPowerOff("web");
    AgentCall again = CancelingCluster.planned(alice.calls.of(Operation.STOP, LONG), Map.of());
    assertThat(alice.agent.perform(again)).isEqualTo(AgentResult.OK);
    assertThat(alice.host.qemuProcesses()).isEmpty();
  }

  @Test
  void aClusterShutdownAbortsTheMigrationAndShortensTheStop() throws Exception {
    GuestDisk.create(disk.file(), false);
    bootWithASlowMigration();
    intercept(
        "domjobinfo",
        (command, deadline) -> {
          if (MigrationProgress.of(
                  alice.calls.attributes, alice.calls.of(Operation.STOP).resource())
              .isPresent()) {
            cluster.shutdown = Optional.of(MonoClock.SYSTEM.now());
          }
          return alice.host.commands().run(command, deadline);
        });
    assertFailed(alice.run(Operation.MIGRATE_TO), "canceled, because the guests must shut down");
    assertFailed(alice.run(Operation.MIGRATE_TO), "not migrated, because the guests must shut");
    AgentCall stop = alice.calls.of(Operation.STOP, Duration.ofMinutes(5));
    assertDegraded(alice.agent.perform(stop), "deadline of the cluster or host shutdown");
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
      assertDegraded(alice.agent.perform(alice.calls.of(Operation.STOP)), "does not respond");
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
      AgentCall monitor = alice.calls.of(Operation.MONITOR, Duration.ofSeconds(9));
      assertDegraded(alice.agent.perform(monitor), "libvirt does not respond");
    } finally {
      alice.host.signalDaemon(SIGCONT);
    }
  }

  @Test
  void aStopThatIsTooShortToDetectAHangSignalsNoProcess() throws Exception {
    boot();
    alice.calls.running((_, _) -> new CommandOutcome.Expired("", List.of(), List.of()));
    assertThat(alice.agent.perform(alice.calls.of(Operation.STOP, Duration.ofMillis(900))))
        .isInstanceOf(AgentResult.TimedOut.class);
    assertThat(alice.host.virsh("domstate", "web")).isEqualTo("running");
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
  void aPausedGuestMigratesTwiceAndIsResumedForItsShutdown() throws Exception {
    boot();
    alice.host.virsh("suspend", "web");
    for (List<Node> way : List.of(List.of(alice, bob), List.of(bob, alice))) {
      assertThat(way.getFirst().run(Operation.MIGRATE_TO)).isEqualTo(AgentResult.OK);
      assertDegraded(way.getLast().run(Operation.MIGRATE_FROM), "paused");
    }
    intercept("migrate", (_, _) -> new CommandOutcome.Exited(1, "error", Duration.ZERO));
    assertFailed(alice.run(Operation.MIGRATE_TO), "keeps running on this node");
    assertDegraded(alice.run(Operation.MONITOR), "paused");
    assertThat(alice.run(Operation.STOP)).isEqualTo(AgentResult.OK);
    assertThat(disk.boots()).isEqualTo(1);
  }

  /** QEMU 7.2 aborts if a guest migrates again without having run in between. */
  @Test
  void aPausedGuestSurvivesConsecutiveNativeMigrations() throws Exception {
    cluster.migration = new MigrationSettings(Optional.of("127.0.0.0/8"), Optional.empty());
    useAddressForBob("127.0.0.2");
    boot();
    alice.host.virsh("suspend", "web");
    for (Node source : List.of(alice, bob, alice)) {
      assertThat(source.run(Operation.MIGRATE_TO)).isEqualTo(AgentResult.OK);
      assertDegraded((source.equals(alice) ? bob : alice).run(Operation.MIGRATE_FROM), "paused");
    }
    bob.host.virsh("resume", "web");
    assertRunsOnlyOn(bob);
  }

  @Test
  void tunnelsUnlessBothAddressesAreInThePrivateNetwork() throws Exception {
    useAddressForBob("127.0.0.3");
    boot();
    LoggedLines log = new LoggedLines(LiveMigration.class, "to 127.0.0.3,");
    List<String> arguments = new CopyOnWriteArrayList<>();
    intercept(
        "migrate",
        (command, _) -> {
          arguments.addAll(command.arguments());
          return new CommandOutcome.Exited(1, "error", Duration.ZERO);
        });
    // The route to 127.0.0.3 has the source address 127.0.0.1.
    for (String network : List.of("127.0.0.1/32", "127.0.0.3/32")) {
      cluster.migration = new MigrationSettings(Optional.of(network), Optional.empty());
      assertThat(log.during(() -> alice.run(Operation.MIGRATE_TO)))
          .endsWith("transport: tunnel through the libvirt connection");
      assertThat(arguments).contains("--tunnelled");
      arguments.clear();
    }
    cluster.migration = new MigrationSettings(Optional.of("127.0.0.0/30"), Optional.empty());
    assertThat(log.during(() -> alice.run(Operation.MIGRATE_TO)))
        .endsWith("transport: unencrypted TCP in the private network");
    assertThat(arguments).contains("--listen-address=127.0.0.3").doesNotContain("--tunnelled");
  }

  @Test
  void aNativeMigrationListensOnOneAddressAndCanBeCanceled() throws Exception {
    useAddressForBob("127.0.0.2");
    bootWithASlowMigration();
    cluster.migration = new MigrationSettings(Optional.of("127.0.0.0/8"), Optional.of(1));
    cluster.cancelOnProgress = true;
    List<String> listeners = new CopyOnWriteArrayList<>();
    intercept(
        "domjobabort",
        (command, deadline) -> {
          listeners.addAll(bob.host.listeningAddresses());
          return alice.host.commands().run(command, deadline);
        });
    assertFailed(alice.run(Operation.MIGRATE_TO), "canceled on request");
    cluster.cancelOnProgress = false;
    assertThat(listeners).containsOnly("0200007F");
    assertRunsOnlyOn(alice);
  }

  @Test
  void blockedPortsLeaveTheGuestRunning() throws Exception {
    useAddressForBob("127.0.0.3");
    cluster.migration = new MigrationSettings(Optional.of("127.0.0.0/8"), Optional.empty());
    boot();
    // Like a firewall, Linux drops connection requests while a listener's queue is full.
    InetAddress address = InetAddress.ofLiteral("127.0.0.3");
    try (ServerSocket full = new ServerSocket(NativeTransport.LAST_PORT, 1, address);
        Socket _ = new Socket(address, full.getLocalPort());
        Socket _ = new Socket(address, full.getLocalPort())) {
      assertFailed(alice.run(Operation.MIGRATE_TO), "allow the firewall service had-migration");
    }
    assertRunsOnlyOn(alice);
  }

  @Test
  void aSlowVirshFailsNoOperationAndKillsNoGuest() throws Exception {
    for (Node node : List.of(alice, bob)) {
      node.calls.running((command, deadline) ->
          deadline.since(MonoClock.SYSTEM.now()).toSeconds() < 12
              ? new CommandOutcome.Expired("", List.of("virsh"), List.of())
              : node.host.commands().run(command, deadline));
    }
    boot();
    assertThat(alice.run(Operation.MIGRATE_TO)).isEqualTo(AgentResult.OK);
    assertThat(bob.run(Operation.MIGRATE_FROM)).isEqualTo(AgentResult.OK);
    assertThat(bob.run(Operation.STOP)).isEqualTo(AgentResult.OK);
  }

  @Test
  void noNodeStartsFromADiskThatIsOlderThanItsOverlay() throws Exception {
    Path data = GuestDisk.create(shared.resolve("data"), true).file();
    String device =
        "<disk type='file'><source file='%s'/><target dev='vda'/></disk></devices>".formatted(data);
    writeXml(xml -> xml.replace("</devices>", device));
    alice.calls.reportingTo(cluster.lastingAttributes());
    cluster.requestPowerOff("web");
    String snapshot = "snapshot-create-as web --disk-only --no-metadata --diskspec vda,file=";
    assertThat(alice.run(Operation.START)).isEqualTo(AgentResult.OK);

    alice.host.virsh(snapshot + data + ".1");
    alice.run(Operation.MONITOR);
    assertFailed(bob.run(Operation.START), "lacks the writes that went to " + data + ".1");
    alice.host.virsh("blockcommit", uuid, data + ".1", "--active", "--pivot");
    assertThat(alice.run(Operation.MONITOR)).isEqualTo(AgentResult.OK);
    assertThat(DiskOverlay.of(cluster.state, new ResourceId("web"))).isEmpty();

    alice.host.virsh("attach-disk", "web", data + ".1", "vdb");
    assertDegraded(alice.run(Operation.MONITOR), "disks: vda vdb instead of vda");

    alice.host.virsh(snapshot + data + ".2");
    assertThat(alice.run(Operation.STOP)).isEqualTo(AgentResult.OK);
    assertFailed(alice.run(Operation.START), data + ".2");

    Map<String, String> parameters = new TreeMap<>(alice.calls.of(Operation.START).parameters());
    parameters.put("name", "web");
    Calls renamed =
        new Calls("libvirt", "www").with(parameters).reportingTo(cluster.lastingAttributes());
    assertFailed(alice.agent.perform(renamed.of(Operation.START)), data + ".2");
    assertThat(DiskOverlay.resources(cluster.state)).containsExactly(new ResourceId("www"));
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
  void runsNoQueryBetweenTheTransferAndTheResume() throws Exception {
    boot();
    List<List<String>> commands = new CopyOnWriteArrayList<>();
    alice.calls.running((command, deadline) -> {
      // The progress is queried on another thread.
      if (!command.arguments().contains("domjobinfo") && !command.arguments().contains("sh")) {
        commands.add(command.arguments());
      }
      return alice.host.commands().run(command, deadline);
    });
    assertThat(alice.run(Operation.MIGRATE_TO)).isEqualTo(AgentResult.OK);
    assertThat(commands.getLast()).contains("migrate");
  }

  @Test
  void aSourceThatSurvivesTheTransferKeepsTheTargetPaused() throws Exception {
    boot();
    intercept("migrate", (_, _) -> new CommandOutcome.Exited(0, "", Duration.ZERO));
    assertFailed(alice.run(Operation.MIGRATE_TO), "the domain keeps running on this node");
    assertRunsOnlyOn(alice);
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

  @Test
  void abortsAMigrationThatIsCanceledOrTimesOut() throws Exception {
    bootWithASlowMigration();
    cluster.cancelOnProgress = true;
    assertFailed(alice.run(Operation.MIGRATE_TO), "canceled on request");
    assertRunsOnlyOn(alice);
    assertThat(alice.host.virsh("migrate-getspeed", "web")).isNotEqualTo("1");
    assertThat(alice.host.virsh("migrate-getmaxdowntime", "web")).isEqualTo("300");
    cluster.cancelOnProgress = false;
    cluster.cutOffOnProgress = true;
    assertFailed(alice.run(Operation.MIGRATE_TO), "the replication link has failed");
    cluster.cutOffOnProgress = false;
    assertRunsOnlyOn(alice);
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
    assertDegraded(bob.run(Operation.STOP), "cannot be resumed safely");
    assertRunsOnlyOn(alice);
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
            new Virsh(
                calls.of(Operation.MIGRATE_TO, LONG), new LibvirtDriver(alice.host.uri()), LONG),
            new Virsh(
                calls.of(Operation.MIGRATE_TO, LONG), new LibvirtDriver(bob.host.uri()), LONG),
            xml,
            directory.resolve("cpu.xml"))
        .problems(xml.domain("web"), true);
  }
}
