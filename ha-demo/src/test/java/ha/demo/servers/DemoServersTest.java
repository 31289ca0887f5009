package ha.demo.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentSettings;
import ha.agents.Agents;
import ha.agents.AttributeSink;
import ha.agents.Operation;
import ha.agents.command.MonoClock;
import ha.agents.vm.VmParameters;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.job.VolumeRequest;
import ha.host.drbd.DrbdAction;
import ha.host.drbd.DrbdDriver;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.AgentRef;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the real agents and tool drivers on the simulated servers, without daemons. */
final class DemoServersTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final List<NodeName> NODES = List.of(ALICE, BOB);
  private static final String DISK = "web-disk";
  private static final String BACKING = "/dev/vg0/web-disk";
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private static final String DRBD_FILE =
      """
      resource web-disk {
        handlers {
          fence-peer "/opt/ha/drbd/had-fence-peer";
        }
        on alice { device /dev/drbd100; disk /dev/vg0/web-disk; }
        on bob { device /dev/drbd100; disk /dev/vg0/web-disk; }
      }
      """;

  private static final String DOMAIN =
      """
      <domain type='kvm'>
        <name>web</name><uuid>5c5ee3a0-6b0e-4f3b-9a51-0d1f0e6a7b11</uuid>
        <memory unit='MiB'>512</memory><vcpu>1</vcpu>
        <os><type arch='x86_64' machine='pc-q35-7.2'>hvm</type></os>
        <cpu mode='custom'><model>EPYC-Milan</model></cpu>
        <devices>
          <disk type='block' device='disk'>
            <driver name='qemu' type='raw' cache='none'/>
            <source dev='/dev/drbd100'/><target dev='vda' bus='virtio'/>
          </disk>
          <interface type='bridge'><source bridge='br0'/><mac address='52:54:00:00:00:01'/></interface>
        </devices>
      </domain>
      """;

  private final Path directory;
  private final DemoServers servers;

  DemoServersTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    servers =
        new DemoServers(
            NODES, this::home, node -> home(node).resolve("no-daemon"), directory.resolve("log"));
  }

  @BeforeEach
  void startAVmOnAlice() throws Exception {
    for (NodeName node : NODES) {
      servers.setPower(node, true);
      tools(node).run("lvm", "lvcreate", "--name", DISK, "--size=64m", "vg0");
      tools(node).run(DrbdDriver.createMetadata("100", BACKING, false, false));
      tools(node).host().write("/etc/drbd.d/web-disk.res", DRBD_FILE);
      tools(node).run(DrbdAction.UP.on(DISK));
    }
    tools(ALICE).run(DrbdAction.SKIP_INITIAL_SYNC.on(DISK + "/0"));
    succeed(ALICE, "drbd", Operation.PROMOTE);
    succeed(ALICE, "libvirt", Operation.START);
    write(5);
  }

  @AfterEach
  void stop() throws IOException {
    servers.close();
  }

  @Test
  void aMigratedGuestKeepsWritingToBothReplicas() throws Exception {
    promoteBoth();
    succeed(ALICE, "libvirt", Operation.MIGRATE_TO);
    succeed(BOB, "libvirt", Operation.MIGRATE_FROM);
    succeed(ALICE, "drbd", Operation.DEMOTE);
    write(2);

    assertThat(perform(ALICE, "libvirt", Operation.MONITOR)).isEqualTo(AgentResult.NOT_RUNNING);
    assertThat(servers.audit()).containsExactly(new RecordAuditResult("web", 7, List.of()));
  }

  @Test
  void aPrimaryWritesAloneOnlyWithPermissionAndItsPeerCatchesUp() throws Exception {
    servers.setPower(BOB, false);
    write(3);
    assertThat(servers.written("web")).isEqualTo(5);

    tools(ALICE).run(DrbdAction.RESUME_IO.on(DISK));
    write(3);
    servers.setPower(BOB, true);
    tools(BOB).run(DrbdAction.UP.on(DISK));

    assertThat(servers.audit()).containsExactly(new RecordAuditResult("web", 8, List.of()));
  }

  @Test
  void aPromotionWithoutThePeerNeedsTheHandlersPermission() {
    servers.setPower(ALICE, false);

    assertThatThrownBy(() -> tools(BOB).run(Duration.ofMillis(1), DrbdAction.PRIMARY.on(DISK)))
        .hasMessageContaining("peer is not outdated");
  }

  @Test
  void aGuestNeedsAPromotedDiskAndKeepsItOpen() throws Exception {
    assertThat(perform(BOB, "libvirt", Operation.START).reason()).contains("Read-only file system");
    assertThat(tools(ALICE).succeeds(DrbdAction.SECONDARY.on(DISK))).isFalse();

    succeed(ALICE, "libvirt", Operation.STOP);
    assertThat(tools(ALICE).succeeds(DrbdAction.SECONDARY.on(DISK))).isTrue();
  }

  @Test
  void aLostRecordIsReported() throws Exception {
    tools(BOB).zero(BACKING, DemoGuest.START + 2 * Long.BYTES, Long.BYTES);

    assertThat(problems())
        .containsExactly("the disk of web on bob lacks 1 of 5 records, first record 3");
  }

  @Test
  void recordsThatWereNotReplicatedAreReported() throws Exception {
    tools(BOB).run(DrbdAction.DISCONNECT.on(DISK));
    write(2);

    assertThat(problems())
        .containsExactly("the disk of web on bob lacks 2 of 7 records, first record 6");
  }

  @Test
  void aGuestThatRunsTwiceIsReported() throws Exception {
    promoteBoth();
    succeed(BOB, "libvirt", Operation.START);
    write(1);

    assertThat(problems()).containsExactly("web ran on both servers at the same time");
  }

  @Test
  void noCommandFileOrAgentReachesTheRealHost() throws Exception {
    Path outside = directory.resolve("outside");
    StorageHost host = tools(ALICE).host();

    assertThatThrownBy(() -> tools(ALICE).run("touch", outside.toString()))
        .hasMessageContaining("does not simulate");
    host.write(outside.toString(), "text");
    host.write("/../../outside", "text");

    assertThat(outside).doesNotExist();
    assertThat(host.read("/etc/passwd")).isEmpty();
    assertThat(agents(ALICE).names())
        .map(AgentRef::type)
        .containsExactly("drbd", "dummy", "libvirt", "stateful");
    assertThatThrownBy(() ->
            new DemoNodeHost(home(ALICE))
                .requireSupported(new VolumeRequest.RemoveImage("debian.qcow2")))
        .isInstanceOfSatisfying(
            Refusal.class,
            refusal -> assertThat(refusal.error().is(RequestError.NOT_IN_DEMO)).isTrue());
  }

  private List<String> problems() {
    return servers.audit().getFirst().problems();
  }

  private void promoteBoth() throws IOException, InterruptedException {
    tools(BOB).run(DrbdAction.ALLOW_TWO_PRIMARIES.on(DISK));
    tools(BOB).run(DrbdAction.PRIMARY.on(DISK));
  }

  private void write(int records) {
    IntStream.range(0, records).forEach(_ -> servers.tick());
  }

  private Path home(NodeName node) {
    return directory.resolve(node.value());
  }

  private StorageTools tools(NodeName node) {
    return new StorageTools(new DemoNodeHost(home(node)).tools());
  }

  private Agents agents(NodeName node) {
    DemoNodeHost host = new DemoNodeHost(home(node));
    AgentSettings settings = AgentSettings.of(home(node).resolve("run"), home(node).resolve("log"));
    return host.agents(settings.withCommands(host.commands(settings.journal())), Optional.empty());
  }

  private void succeed(NodeName node, String agent, Operation operation)
      throws InterruptedException {
    assertThat(perform(node, agent, operation)).isEqualTo(AgentResult.OK);
  }

  private AgentResult perform(NodeName node, String agent, Operation operation)
      throws InterruptedException {
    boolean isVm = agent.equals("libvirt");
    Agents agents = agents(node);
    AgentCall call =
        new AgentCall(
            new ResourceId(isVm ? "web" : DISK),
            AgentRef.builtIn(agent),
            operation,
            Duration.ZERO,
            new TreeMap<>(
                isVm ? Map.of(VmParameters.DEFINITION, DOMAIN) : Map.of("resource", DISK)),
            new TreeMap<>(),
            TIMEOUT,
            MonoClock.SYSTEM.now().plus(TIMEOUT),
            Term.NONE,
            node,
            Optional.of(ALICE),
            Optional.of(BOB),
            AttributeSink.NONE,
            agents.settings().commands(),
            MonoClock.SYSTEM);
    return agents.find(call.agent()).orElseThrow().perform(call);
  }
}
