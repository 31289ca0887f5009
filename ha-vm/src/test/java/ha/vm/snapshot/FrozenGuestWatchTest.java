package ha.vm.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AttributeSink;
import ha.host.schedule.VirtualTasks;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.FrozenGuest;
import ha.model.ledger.LastingAttributes;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Position;
import ha.model.outage.ServiceChange;
import ha.model.vm.VmRecord;
import ha.model.yaml.YamlReader;
import ha.storage.simulated.SimulatedHost;
import ha.vm.simulated.SimulatedDomain;
import ha.vm.simulated.SimulatedLibvirt;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The agent of a frozen guest on alice has stopped answering. */
final class FrozenGuestWatchTest {
  private static final VmRecord WEB = GuestHoldTest.vm(Map.of());
  private static final Definitions DEFINITIONS =
      YamlReader.definitionsIn(
              "test",
              """
              cluster: {name: test, fencing: false}
              nodes: {alice: {links: [10.0.0.1]}, bob: {links: [10.0.0.2]}}
              vms: {web: {disks: {root: {size: 1G}}}}
              """)
          .orElseThrow();

  private final SimulatedDomain guest = new SimulatedDomain(7, "web");
  private final WatchingServer alice = new WatchingServer("alice");
  private final WatchingServer bob = new WatchingServer("bob");
  private ClusterRecord record = ClusterRecord.EMPTY;
  private boolean requestsAreLost;

  private final class WatchingServer implements AttributeSink {
    final NodeName name;
    final SimulatedHost host = new SimulatedHost();
    final SimulatedLibvirt libvirt = SimulatedLibvirt.installOn(host);
    VirtualTasks daemon = new VirtualTasks();

    WatchingServer(String name) {
      this.name = new NodeName(name);
    }

    void startDaemon() {
      daemon = new VirtualTasks();
      var keeper = new SnapshotKeeper(host, name, daemon.tasks::now);
      var _ = new SnapshotWatch(name, keeper, daemon.tasks, this, _ -> {});
    }

    void receiveGuest() {
      libvirt.domains.add(guest);
      commit(new ServiceChange.Running(WEB.name(), Instant.EPOCH, List.of(name)));
    }

    void freezeGuest() throws Exception {
      new GuestHold(host, WEB.volume(), daemon.tasks::now).hold("a", WEB, false);
    }

    @Override
    public void order(NodeName node, String attribute, Optional<String> value, boolean lasting) {
      if (!requestsAreLost) {
        String stored = lasting ? LastingAttributes.named(attribute) : attribute;
        commit(new LedgerEntry.AttributeChanged(Instant.EPOCH, node, stored, value, "agent"));
      }
    }

    @Override
    public void set(String attribute, Optional<String> value) {
      throw new AssertionError(attribute);
    }

    @Override
    public void promotionScore(ResourceId resource, Optional<Score> score) {
      throw new AssertionError(resource);
    }
  }

  @BeforeEach
  void freeze() throws Exception {
    commit(new LedgerEntry.VmChanged(Instant.EPOCH, WEB.name(), Optional.of(WEB)));
    alice.receiveGuest();
    alice.freezeGuest();
    guest.hasAgent = false;
    alice.startDaemon();
    bob.startDaemon();
  }

  @Test
  void theReportOutlastsARestartAndAMigrationAndEndsWithTheThaw() {
    assertThat(laterReports()).containsExactly(new FrozenGuest(WEB.name(), alice.name));
    alice.startDaemon();
    assertThat(laterReports()).hasSize(1);

    alice.libvirt.domains.clear();
    guest.id = 1;
    bob.receiveGuest();
    assertThat(laterReports()).hasSize(1);

    guest.hasAgent = true;
    assertThat(laterReports()).isEmpty();
    assertThat(guest.frozen).isFalse();
    assertIdle();
  }

  @Test
  void aLostRequestIsRepeated() {
    requestsAreLost = true;
    assertThat(laterReports()).isEmpty();
    requestsAreLost = false;
    assertThat(laterReports()).hasSize(1);
  }

  @Test
  void aStoppedVmIsNotReported() {
    assertThat(laterReports()).hasSize(1);
    commit(new ServiceChange.Stopped(WEB.name(), Instant.EPOCH));
    assertIdle();
  }

  @Test
  void aRetryDoesNotEndTheFreezeOfANewSnapshot() throws Exception {
    assertThat(laterReports()).hasSize(1);
    guest.hasAgent = true;
    guest.frozen = false;
    alice.freezeGuest();

    assertThat(laterReports()).hasSize(1);
    assertThat(guest.frozen).isTrue();
  }

  private void assertIdle() {
    alice.host.clearCommands();
    bob.host.clearCommands();
    assertThat(laterReports()).isEmpty();
    assertThat(alice.host.commands()).isEmpty();
    assertThat(bob.host.commands()).isEmpty();
  }

  private List<FrozenGuest> laterReports() {
    for (int second = 0; second < 30; second++) {
      for (WatchingServer server : List.of(alice, bob)) {
        server.daemon.publish(DEFINITIONS, record);
        server.daemon.pass(Duration.ofSeconds(1));
      }
    }
    return FrozenGuest.running(DEFINITIONS, record);
  }

  private void commit(ServiceChange change) {
    commit(new LedgerEntry.ServicesChanged(Instant.EPOCH, List.of(change)));
  }

  private void commit(LedgerEntry entry) {
    record = record.apply(new Position(Term.NONE, record.position().index() + 1), entry);
  }
}
