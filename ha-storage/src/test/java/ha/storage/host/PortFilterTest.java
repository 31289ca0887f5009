package ha.storage.host;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static ha.storage.host.TestVolumes.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.host.nft.NftDriver;
import ha.host.schedule.VirtualTasks;
import ha.jobs.TestLeader;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Position;
import ha.storage.feature.StorageFeature;
import ha.storage.simulated.SimulatedHost;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The choice and the upkeep of the rules. {@link RealPortFilterTest} tests their effect. */
final class PortFilterTest {
  private static final String REPLICA = "ip daddr 192.168.9.1 tcp dport 7900";
  private static final String UNLESS_BOB = " ip saddr != { 192.168.9.2 } drop";

  private final TestLeader leader = new TestLeader(StorageFeature.JOBS);
  private final SimulatedHost host = new SimulatedHost();
  private final VirtualTasks daemon = new VirtualTasks();
  private String table = "";
  private int changes;
  private Optional<String> problem = Optional.empty();

  @BeforeEach
  void start() {
    host.addresses.add("192.168.9.1");
    host.install(
        call -> {
          if (!call.words().equals(NftDriver.table().words())) {
            table = call.last();
            changes++;
          }
          return table;
        },
        NftDriver.PROGRAM);
    SecretPair.beginTerm(leader, ALICE, BOB);
    new PortFilter(ALICE, host, daemon.tasks, cause -> problem = cause).schedule();
  }

  private void pass(int seconds) {
    Position next = new Position(leader.record.term(), leader.record.position().index() + 1);
    leader.record =
        leader.record.apply(
            next,
            new LedgerEntry.AttributeChanged(leader.now, ALICE, "tick", Optional.empty(), "agent"));
    daemon.tasks.publish(SecretPair.state(leader));
    daemon.pass(Duration.ofSeconds(seconds));
  }

  @Test
  void followsTheVolumesAndThePeer() {
    pass(120);
    assertThat(host.commands()).isEmpty();

    SecretPair.addVolume(leader);
    pass(3);
    assertThat(table).contains(REPLICA + UNLESS_BOB);

    SecretPair.beginTerm(leader, ALICE);
    pass(3);
    assertThat(table).contains(REPLICA + " drop");

    SecretPair.beginMaintenance(leader, BOB);
    pass(3);
    assertThat(table).contains(REPLICA + UNLESS_BOB);

    leader.commit(List.of(new LedgerEntry.VolumeChanged(leader.now, WEB.name(), Optional.empty())));
    pass(3);
    assertThat(table).endsWith("delete table inet had");
  }

  @Test
  void restoresOnlyATableThatHasChanged() {
    SecretPair.addVolume(leader);
    pass(300);
    assertThat(changes).isOne();

    table = "";
    pass(61);
    assertThat(table).contains(REPLICA);
  }

  @Test
  void reportsAFailureUntilItEnds() {
    Runnable repair = host.answer(NftDriver.PROGRAM, 1, "Operation not supported");
    SecretPair.addVolume(leader);
    pass(120);
    assertThat(problem).get().asString().contains("Operation not supported");

    repair.run();
    pass(61);
    assertThat(problem).isEmpty();
    assertThat(table).contains(REPLICA);
  }

  @Test
  void needsNoRulesForLoopbackOrForeignAddresses() {
    host.addresses.clear();
    SecretPair.addVolume(leader);
    pass(120);
    host.addresses.add("127.0.0.1");
    host.write(DrbdConfigFile.path(WEB), file().replace("192.168.9.", "127.0.0."));
    pass(120);

    assertThat(host.commands()).isEmpty();
  }

  @Test
  void guardsMigrationsOcfs2AndManualVolumes() {
    leader.configure(
        TestLeader.YAML.replace(
                "{name: test}", "{name: test, private-migration-network: 192.168.9.0/24}")
            + "  locks: {agent: o2cb, clone: {}}\n");
    host.write(Ocfs2Files.CLUSTER_CONF, Ocfs2Files.clusterConf(WEB));
    host.write("/etc/drbd.d/own.res", file().replace("web", "own").replace(":7900", ":7788"));
    leader.setAttribute(ALICE, "drbd-data", Optional.of("resource=own role=Secondary"));
    pass(3);

    assertThat(table)
        .contains(
            "192.168.9.1 tcp dport 49152-49215" + UNLESS_BOB,
            "192.168.9.1 tcp dport 7777" + UNLESS_BOB,
            "192.168.9.1 tcp dport 7788" + UNLESS_BOB);
  }

  @Test
  void closesTheScreensOnlyOnAXenHostWithVms() {
    host.write("/sys/hypervisor/type", "xen\n");
    leader.configure(TestLeader.YAML + "  web: {agent: xen, with: {config: /etc/xen/web.cfg}}\n");
    pass(120);
    assertThat(table).isEmpty();
    host.write("/proc/xen/capabilities", "control_d\n");
    pass(61);
    assertThat(table).contains("tcp dport 5900-5999", "meta skuid != 0 drop");
    leader.configure(TestLeader.YAML);
    pass(3);
    assertThat(table).endsWith("delete table inet had");
  }

  private static String file() {
    return new DrbdConfigFile(WEB, false).withFencing("/sbin/had-fence-peer");
  }
}
