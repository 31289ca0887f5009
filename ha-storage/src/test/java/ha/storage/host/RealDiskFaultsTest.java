package ha.storage.host;

import static ha.jobs.TestLeader.ALICE;
import static ha.storage.host.TestVolumes.WEB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentSettings;
import ha.agents.ClusterView;
import ha.agents.Operation;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.drbd.DrbdAgent;
import ha.host.drbd.DrbdDriver;
import ha.jobs.TestLeader;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.definition.AgentRef;
import ha.model.definition.ResyncRates;
import ha.model.ledger.OutdatedCause;
import ha.model.volume.ManagedVolume;
import ha.storage.feature.StorageFeature;
import ha.testing.Needs;
import ha.testing.NeedsRoot;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Hanging disks, bad sectors and changed settings on real DRBD 8.4. The tests run in order on the
 * same two hosts. The agent's clock is virtual.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@NeedsRoot
final class RealDiskFaultsTest {
  private static final ManagedVolume DB = TestVolumes.volume("db", 102);
  private static final List<ManagedVolume> ALL =
      List.of(WEB, TestVolumes.volume("stopped", 101), DB);
  private static final String FILE = "/etc/drbd.d/web.res";
  private static final String HANG = "dmsetup suspend --nolockfs --noudevsync ha-web";
  private static final String RESUME = "dmsetup resume --nolockfs --noudevsync ha-web";

  /** DRBD logs only five errors in five seconds. */
  private static final String AWAIT_LOG = "sleep 5";

  private static final int BAD_BLOCK = 250;
  private static final String GOOD = "0 32768 linear /dev/vdb 2048";
  private static final String BAD_SECTOR =
      "0 2000 linear /dev/vdb 2048\n2000 8 error\n2008 30760 linear /dev/vdb 4056";

  private final TestLeader leader = new TestLeader(StorageFeature.JOBS);
  private final List<EmulatedHost> hosts = new ArrayList<>();
  private final List<OutdatedCause> marks = new ArrayList<>();
  private EmulatedHost alice;
  private EmulatedHost bob;
  private DrbdAgent agent;
  private Path system;
  private MonoTime now = new MonoTime(0);
  private boolean toolsHang;

  @BeforeAll
  void startAVolumeOfAnOlderVersion(@TempDir Path directory) throws IOException {
    Needs.that(
        Files.exists(EmulatedHost.IMAGE.resolve("initrd"))
            && System.getProperty("user.name").equals(Files.getOwner(EmulatedHost.IMAGE).getName()),
        "run lab/drbd/build-host, which needs the packages in .ci/packages");
    system = directory;
    for (String path : List.of("sys/module/drbd", "etc/drbd.d", "proc")) {
      Files.createDirectories(system.resolve(path));
    }
    String file = TestVolumes.file("web-format5.res");
    Files.writeString(system.resolve(FILE.substring(1)), file);
    ClusterView cluster =
        new ClusterView() {
          @Override
          public Facts facts() {
            return Facts.UNKNOWN;
          }

          @Override
          public Optional<String> markOutdated(String device, NodeName node, OutdatedCause cause) {
            marks.add(cause);
            return Optional.empty();
          }
        };
    agent = new DrbdAgent(AgentSettings.nowhere().with(cluster), system);
    try (DatagramSocket one = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        DatagramSocket two = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      alice = new EmulatedHost("alice", 1, directory, one.getLocalPort(), two.getLocalPort());
      bob = new EmulatedHost("bob", 2, directory, two.getLocalPort(), one.getLocalPort());
    }
    hosts.addAll(List.of(alice, bob));
    alice.powerOn();
    bob.powerOn();
    for (EmulatedHost host : hosts) {
      host.awaitBoot();
      host.write(FILE, file);
      host.must("lvm vgcreate ha /dev/vdb; " + create(WEB) + "; drbdadm up web");
    }
    alice.must("drbdadm wait-connect web; drbdadm new-current-uuid --clear-bitmap web/0");
    alice.must("drbdadm primary web");
  }

  @AfterAll
  void powerOff() {
    hosts.forEach(EmulatedHost::close);
  }

  @Test
  @Order(1)
  void updatesARunningVolumeWithoutDisturbingAMigration() throws Exception {
    alice.must("drbdadm net-options --allow-two-primaries=yes web");
    reconcile(WEB, ResyncRates.DEFAULT);
    assertThat(bob.must("drbdsetup show web")).containsPattern("allow-two-primaries\\s+yes");
    alice.must("drbdadm net-options --allow-two-primaries=no web");
    reconcile(WEB, ResyncRates.DEFAULT);
    assertThat(alice.read(FILE)).contains(TestVolumes.file("web.res"));
    assertThat(alice.must("drbdadm --dry-run adjust web")).isEmpty();
    assertThat(monitor(1)).isEmpty();
  }

  @Test
  @Order(2)
  void writesAMissingFileOnlyForTheVolumesOwnDisk() throws Exception {
    assertThatThrownBy(() -> reconcile(DB, ResyncRates.DEFAULT)).hasMessageContaining("/dev/ha/db");
    hosts.forEach(host -> host.must(create(DB)));
    reconcile(DB, ResyncRates.DEFAULT);
    hosts.forEach(host -> host.must("drbdadm up db"));
  }

  @Test
  @Order(3)
  void reportsWhichDiskHangs() throws Exception {
    for (EmulatedHost host : hosts) {
      host.must(HANG);
      startWrite(1, "first");
      awaitState(host.equals(alice) ? "lo:[1-9] pe:0" : "lo:0 pe:1");
      assertThat(monitor(10)).isEmpty();
      assertThat(monitor(20)).contains("hangs");
      assertThat(attribute()).contains(host.equals(alice) ? " stalled=disk" : " stalled=peer");
      host.must(RESUME);
      assertThat(requestSucceeded()).isTrue();
      assertThat(monitor(10)).isEmpty();
      assertThat(attribute()).doesNotContain("stalled");
    }
    Files.writeString(system.resolve("proc/drbd"), alice.must("cat /proc/drbd"));
    toolsHang = true;
    assertThat(monitor(10)).contains("drbdsetup does not respond");
    toolsHang = false;
  }

  @Test
  @Order(4)
  void aRedundantVolumeDetachesItsDiskAndNeverReturnsToItsOldData() throws Exception {
    mapDisk(BAD_SECTOR);
    assertThat(marks).isEmpty();
    startWrite(BAD_BLOCK, "only on bob");
    assertThat(requestSucceeded()).isTrue();
    awaitState("Diskless/UpToDate");
    mapDisk(GOOD);
    monitor(1);
    bob.must("drbdadm disconnect --force web");
    awaitState("Diskless/DUnknown . s");
    monitor(1);
    assertThat(monitor(61)).contains("no up-to-date disk");
    awaitState("Diskless/DUnknown . r");
    bob.must("drbdadm connect web");
    awaitState("Diskless/UpToDate");
    alice.must("drbdadm attach web");
    awaitState("UpToDate/UpToDate");
  }

  @Test
  @Order(5)
  void aWriteWaitsUntilTheOnlyDiskReturns() throws Exception {
    bob.must("drbdadm detach web");
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> !alice.must("drbdadm get-gi web").startsWith("0".repeat(16), 17));
    mapDisk("0 32768 error");
    startWrite(1, "second");
    recover();
    assertThat(requestSucceeded()).isTrue();
    assertThat(read(1)).startsWith("second");
    monitor(300);
  }

  @Test
  @Order(6)
  void readingABadSectorFailsButTheVolumeContinues() throws Exception {
    mapDisk(BAD_SECTOR);
    start("dd if=/dev/drbd100 bs=4k count=1 iflag=direct skip=" + BAD_BLOCK);
    recover();
    recover();
    assertThat(requestSucceeded()).isFalse();
    assertThat(read(1)).startsWith("second");
    monitor(300);
  }

  @Test
  @Order(7)
  void aResyncThatHitsABadSectorFailsNoWrite() throws Exception {
    alice.must(AWAIT_LOG);
    bob.must("drbdmeta --force 100 v08 /dev/ha/web internal create-md; drbdadm attach web");
    recoverDuringResync();
    awaitState("Diskless/Inconsistent");
    startWrite(1, "third");
    recoverDuringResync();
    assertThat(requestSucceeded()).isTrue();
    awaitState("PausedSyncS");
    assertThat(monitor(1)).contains("bad sectors");
    assertThat(attribute()).contains(" fault=RESYNC_PAUSED");
  }

  @Test
  @Order(8)
  void aDiskThatMissedAWriteDuringAResyncStaysDetached() throws Exception {
    startWrite(BAD_BLOCK, "only on bob");
    recover();
    assertThat(monitor(1)).contains("may lack the last writes", "disk Diskless");
    assertThat(marks).containsOnly(OutdatedCause.WRITES_LOST);
    mapDisk(GOOD);
    alice.must("drbdadm attach web");
    awaitState("PausedSyncS");
  }

  @Test
  @Order(9)
  void redundancyReturnsForOneVolumeAfterTheOther() throws Exception {
    ResyncRates slow = new ResyncRates(1, 1);
    reconcile(WEB, slow);
    alice.must("drbdadm pause-sync db; drbdadm primary --force db");
    awaitState("102: cs:PausedSyncS");
    reconcile(DB, slow);
    hosts.forEach(
        host -> assertThat(host.must("drbdsetup show db")).doesNotContain("resync-after"));

    monitor(601);
    awaitState("100: cs:SyncSource");
    new DrbdSettings(alice, ALICE, ResyncRates.DEFAULT).updateKernel(DB, ALL);
    assertThat(alice.must("drbdadm resume-sync db; drbdadm cstate db")).isEqualTo("PausedSyncS");
    reconcile(WEB, ResyncRates.DEFAULT);
    awaitState("(?s)UpToDate/UpToDate.*UpToDate/UpToDate");
    assertThat(bob.must("dd if=/dev/ha/web bs=4k skip=1 count=1 iflag=direct")).startsWith("third");
  }

  @Test
  @Order(10)
  void startsWithoutItsAddressAndConnectsWhenThatReturns() throws Exception {
    String address = alice.address() + "/24 dev eth1";
    alice.must("drbdadm down web; ip address del " + address);
    alice.must("sed -i 's/ping-int 3/ping-int 7/; s/c-plan-ahead 5/c-plan-ahead 9/' " + FILE);
    assertThat(agent.start(call(Operation.START))).isInstanceOf(AgentResult.Ok.class);
    assertThat(alice.must("drbdsetup show web")).containsPattern("c-plan-ahead\\s+9;");
    assertThat(new StorageTools(alice).query(DrbdDriver.dumpAll()).resources()).contains("web");

    awaitState("100: cs:StandAlone");
    alice.must("drbdadm primary web");
    startWrite(1, "alone");
    assertThat(requestSucceeded()).isTrue();

    alice.must("ip address add " + address);
    monitor(10);
    awaitState("100: cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate");
    assertThat(alice.must("drbdsetup show web")).containsPattern("ping-int\\s+7;");
    assertThat(bob.must("dd if=/dev/ha/web bs=4k skip=1 count=1 iflag=direct")).startsWith("alone");
  }

  private static String create(ManagedVolume volume) {
    return "lvm lvcreate -n %1$s -L 16M --addtag ha.volume=%2$s ha; drbdmeta --force %3$d v08 /dev/ha/%1$s internal create-md"
        .formatted(volume.name(), volume.id(), volume.minor());
  }

  private void reconcile(ManagedVolume volume, ResyncRates rates) throws Exception {
    for (EmulatedHost host : hosts) {
      DrbdSettings settings = new DrbdSettings(host, host.name, rates);
      settings.updateFile(volume, () -> true);
      settings.updateKernel(volume, ALL);
    }
  }

  private void mapDisk(String table) {
    alice.must("echo '" + table + "' | dmsetup reload ha-web; " + RESUME);
  }

  private void startWrite(int block, String text) {
    start("echo " + text + " | dd of=/dev/drbd100 bs=4k conv=sync oflag=direct seek=" + block);
  }

  private void start(String request) {
    alice.must("rm -f /tmp/exit; (set +e; " + request + "; echo $? >/tmp/exit) >/dev/null 2>&1 &");
  }

  private boolean requestSucceeded() {
    return alice.must("until [ -s /tmp/exit ]; do sleep 0.1; done; cat /tmp/exit").equals("0");
  }

  private String read(int block) {
    return alice.must("dd if=/dev/drbd100 bs=4k count=1 iflag=direct skip=" + block);
  }

  private void awaitState(String pattern) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(alice.must("cat /proc/drbd")).containsPattern(pattern));
  }

  /** Runs the monitor that follows a detach. */
  private void recover() throws InterruptedException {
    awaitState("ds:Diskless/");
    monitor(1);
  }

  private void recoverDuringResync() throws InterruptedException {
    recover();
    alice.must(AWAIT_LOG);
    monitor(5);
  }

  private String attribute() {
    return String.valueOf(leader.record.attributes().get(ALICE));
  }

  /** Advances the clock and monitors alice, which must never fail. Returns the reported problem. */
  private String monitor(int secondsLater) throws InterruptedException {
    now = now.plus(Duration.ofSeconds(secondsLater));
    AgentResult result = agent.monitor(call(Operation.MONITOR));
    assertThat(result).isInstanceOf(AgentResult.Promoted.class);
    return result.reason();
  }

  private AgentCall call(Operation operation) {
    Duration timeout = Duration.ofMinutes(1);
    return new AgentCall(
        WEB.name(),
        AgentRef.builtIn("drbd"),
        operation,
        Duration.ofSeconds(operation == Operation.MONITOR ? 10 : 0),
        new TreeMap<>(Map.of("resource", "web")),
        new TreeMap<>(),
        timeout,
        now.plus(timeout),
        new Term(1),
        ALICE,
        Optional.empty(),
        Optional.empty(),
        HostedDrbdAgent.attributes(leader, ALICE),
        (Command command, MonoTime _) ->
            toolsHang
                ? new CommandOutcome.Expired("", List.of(), List.of())
                : alice.run(command, timeout),
        () -> now);
  }
}
