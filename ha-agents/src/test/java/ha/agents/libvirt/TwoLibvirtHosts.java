package ha.agents.libvirt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.agents.AgentContract;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.NotRunning;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentSettings;
import ha.agents.Calls;
import ha.agents.Operation;
import ha.agents.command.Commands;
import ha.model.definition.MigrationSettings;
import ha.model.ledger.ClusterRecord;
import ha.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Two real libvirt daemons, each with its own agent, and an emulated guest. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class TwoLibvirtHosts extends AgentContract {
  static final Duration LONG = Duration.ofMinutes(2);
  static final int SIGCONT = 18;
  static final int SIGSTOP = 19;

  final String uuid = UUID.randomUUID().toString();
  private final List<LibvirtHost> hosts = new ArrayList<>();
  Path shared;

  @SuppressWarnings("NullAway.Init") // Set by prepare.
  GuestDisk disk;

  @SuppressWarnings("NullAway.Init")
  Node alice;

  @SuppressWarnings("NullAway.Init")
  Node bob;

  final CancelingCluster cluster = new CancelingCluster(() -> alice.calls);

  /** One host with its own agent. */
  static final class Node {
    final LibvirtHost host;
    final LibvirtAgent agent;
    final Calls calls;

    Node(LibvirtHost host, LibvirtAgent agent, Calls calls) {
      this.host = host;
      this.agent = agent;
      this.calls = calls;
    }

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
    cluster.state = ClusterRecord.EMPTY;
    cluster.cutOffOnProgress = false;
    cluster.migration = MigrationSettings.DEFAULT;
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

  /** Makes alice reach bob at a loopback address. */
  void useAddressForBob(String address) {
    Map<String, String> parameters = new TreeMap<>(parameters("alice", address));
    parameters.put("migration-uri", bob.host.uri());
    alice.calls.with(parameters);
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
  Path writeXml(UnaryOperator<String> change) throws IOException {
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

  void boot() throws InterruptedException {
    assertThat(alice.run(Operation.START)).isEqualTo(AgentResult.OK);
    await().atMost(LONG).until(() -> disk.boots() == 1);
  }

  void bootWithASlowMigration() throws Exception {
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
    cluster.migration = new MigrationSettings(Optional.empty(), Optional.of(1));
  }

  static void assertDegraded(AgentResult result, String reason) {
    assertThat(result).isEqualTo(new Ok(true, result.reason()));
    assertThat(result.reason()).contains(reason);
  }

  static void assertFailed(AgentResult result, String reason) {
    assertThat(result).isInstanceOf(Failed.class);
    assertThat(result.reason()).contains(reason);
  }

  void assertRunsOnlyOn(Node node) throws Exception {
    Node other = node.equals(alice) ? bob : alice;
    assertThat(node.host.virsh("domstate", "web")).isEqualTo("running");
    assertThat(node.run(Operation.MONITOR)).isEqualTo(AgentResult.OK);
    assertThat(other.run(Operation.MONITOR)).isInstanceOf(NotRunning.class);
    assertThat(other.host.qemuProcesses()).isEmpty();
    assertThat(disk.boots()).isEqualTo(1);
  }

  /** Replaces the outcome of one virsh subcommand on alice. */
  void intercept(String subcommand, Commands replacement) {
    alice.calls.running((command, deadline) ->
        (command.arguments().contains(subcommand) ? replacement : alice.host.commands())
            .run(command, deadline));
  }
}
