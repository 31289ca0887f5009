package ha.cli;

import static ha.cli.Samples.ALICE;
import static ha.cli.Samples.BOB;
import static ha.cli.Samples.NOW;
import static ha.setup.doctor.OutcomeCause.CANNOT_MIGRATE;
import static ha.setup.doctor.OutcomeCause.CANNOT_RUN_ELSEWHERE;
import static ha.setup.doctor.OutcomeCause.CONTINUES_ALONE;
import static ha.setup.doctor.OutcomeCause.DAEMON_NOT_RESTARTED;
import static ha.setup.doctor.OutcomeCause.DAEMON_RESTARTS;
import static ha.setup.doctor.OutcomeCause.FAILOVER;
import static ha.setup.doctor.OutcomeCause.FENCE_FAILED;
import static ha.setup.doctor.OutcomeCause.FENCE_SHARES_POWER;
import static ha.setup.doctor.OutcomeCause.FENCE_UNCHECKED;
import static ha.setup.doctor.OutcomeCause.FROZEN;
import static ha.setup.doctor.OutcomeCause.HANGING_DISK_FENCED;
import static ha.setup.doctor.OutcomeCause.LAST_LINK;
import static ha.setup.doctor.OutcomeCause.LIVE_MIGRATION;
import static ha.setup.doctor.OutcomeCause.NO_OTHER_UPLINK;
import static ha.setup.doctor.OutcomeCause.NO_RESTART_GRACE;
import static ha.setup.doctor.OutcomeCause.NO_SPARE_SERVER;
import static ha.setup.doctor.OutcomeCause.PEER_DISK_UNMONITORED;
import static ha.setup.doctor.OutcomeCause.QUORUM_LOST;
import static ha.setup.doctor.OutcomeCause.REPLICATION_SHARES_UPLINK;
import static ha.setup.doctor.OutcomeCause.REPLICATION_STOPS;
import static ha.setup.doctor.OutcomeCause.REPLICA_NOT_IN_SYNC;
import static ha.setup.doctor.OutcomeCause.STORAGE_UNKNOWN;
import static ha.setup.doctor.OutcomeCause.UNAFFECTED;
import static ha.setup.doctor.OutcomeCause.UPLINK_FAILOVER_OFF;
import static ha.setup.doctor.OutcomeCause.WATCHDOG_UNARMED;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterProtection;
import ha.api.ClusterStatus;
import ha.api.DoctorFinding;
import ha.api.Endpoints;
import ha.api.FailoverReadiness;
import ha.api.FailoverReadiness.PredictedLoss;
import ha.api.FailoverReadiness.Survival;
import ha.api.LastBackup;
import ha.api.NodeAttributes;
import ha.api.NodeCheckup;
import ha.api.NodeCheckup.LinkInterface;
import ha.api.NodeStatus;
import ha.api.NodeStatus.CheckState;
import ha.api.NodeStatus.FenceDeviceStatus;
import ha.api.NodeStatus.LinkState;
import ha.api.Replica;
import ha.api.VerdictQuestion;
import ha.api.VerdictResult;
import ha.api.VmVerdict;
import ha.model.DeviceId;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.ledger.Revision;
import ha.model.snapshot.Standing;
import ha.model.vm.UplinkReport;
import ha.model.yaml.YamlReader;
import ha.setup.doctor.DoctorCode;
import ha.setup.doctor.FailurePredictor;
import ha.setup.doctor.OutcomeCause;
import ha.setup.doctor.PredictionFacts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each test changes a healthy pair whose VM runs on alice. */
class FailurePredictionTest extends CommandTest {
  private static final NodeName CAROL = new NodeName("carol");
  private static final ResourceId WEB = new ResourceId("web");

  private String yaml =
      """
      cluster: {name: shop}
      nodes:
        alice: {links: [10.0.0.1, 192.168.9.1], fence: [alice-bmc]}
        bob: {links: [10.0.0.2, 192.168.9.2], fence: [bob-bmc]}
      fence-devices:
        alice-bmc: {agent: ipmi, address: 10.0.2.1, user: ha, password-file: secrets/a}
        bob-bmc: {agent: ipmi, address: 10.0.2.2, user: ha, password-file: secrets/b}
      vms:
        web: {memory: 1G, cpus: 1, disks: {root: {size: 10G}}}
      """;
  private CheckState bmc = CheckState.OK;
  private boolean armed = true;
  private LinkState cable = LinkState.UP;
  private Standing bob = Standing.MEMBER;
  private Optional<Standing> witness = Optional.empty();
  private VerdictResult failover = VerdictResult.YES;
  private VerdictResult migration = VerdictResult.YES;
  private boolean olderLeader;
  private String primary = "role=Primary disk=UpToDate peer=bob,Connected,Secondary,UpToDate";
  private String secondary = "role=Secondary disk=UpToDate peer=alice,Connected,Primary,UpToDate";
  private Set<String> replication = Set.of("192.168.9.1", "192.168.9.2");
  private UplinkReport bobsUplink = uplink();
  private List<DoctorFinding> findings = List.of();

  private static UplinkReport uplink() {
    return UplinkReport.EMPTY.withUp("br0").withVm(WEB, List.of("br0"));
  }

  private void configure(String from, String to) {
    assertThat(yaml).contains(from);
    yaml = yaml.replace(from, to);
  }

  private void addWitness() {
    configure("-bmc]", "-bmc, watchdog]");
    configure("nodes:", "nodes:\n  carol: {kind: witness, links: [10.0.0.3, 192.168.9.3]}");
    configure("fence-devices:", "fence-devices:\n  watchdog: {agent: watchdog}");
    witness = Optional.of(Standing.MEMBER);
  }

  private NodeStatus node(NodeName name, Standing standing) {
    List<FenceDeviceStatus> devices = new ArrayList<>(SampleNodes.device(name, bmc));
    witness.ifPresent(_ ->
        devices.add(
            new FenceDeviceStatus(
                new DeviceId("watchdog"),
                "watchdog",
                CheckState.OK,
                Optional.of(NOW),
                "",
                Optional.empty())));
    return new NodeStatus(
        name,
        standing,
        Optional.of(standing == Standing.MEMBER ? NOW.minusSeconds(60) : NOW),
        new Incarnation(1),
        "",
        false,
        false,
        SampleNodes.links(1, LinkState.UP, cable),
        devices,
        Optional.empty(),
        List.of(),
        Optional.of("1.0"),
        Optional.empty(),
        new TreeMap<>(),
        Optional.empty(),
        Optional.empty());
  }

  private ClusterStatus status() {
    List<NodeStatus> nodes = new ArrayList<>(List.of(node(ALICE, Standing.MEMBER), node(BOB, bob)));
    witness.ifPresent(standing -> nodes.add(node(CAROL, standing)));
    List<PredictedLoss> losses =
        Stream.of(ALICE, BOB)
            .map(name -> new PredictedLoss(name, Survival.READY, List.of(WEB), List.of(), ""))
            .toList();
    VmVerdict web =
        SampleVerdicts.vm(
            "web",
            ALICE,
            SampleVerdicts.answer(VerdictQuestion.FAILOVER, failover),
            SampleVerdicts.answer(VerdictQuestion.MIGRATION, migration));
    return new ClusterStatus(
        NOW,
        "shop",
        ALICE,
        Optional.of(ALICE),
        new Term(7),
        Samples.quorum(2),
        12,
        Optional.empty(),
        false,
        true,
        nodes,
        witness.map(_ -> CAROL).stream().toList(),
        List.of(),
        List.of(),
        List.of(),
        Optional.empty(),
        List.of(),
        Optional.of(FailoverReadiness.of(losses)),
        List.of(),
        Optional.of(new ClusterProtection(List.of(web), List.of())).filter(_ -> !olderLeader));
  }

  private NodeAttributes attributes() {
    SortedMap<String, String> first = new TreeMap<>(uplink().attributes());
    SortedMap<String, String> second = new TreeMap<>(bobsUplink.attributes());
    if (armed) {
      first.put(NodeAttributes.WATCHDOG_TIMEOUT, "PT15S");
    }
    first.put("drbd-web-disk", primary);
    second.put("drbd-web-disk", secondary);
    return new NodeAttributes(new TreeMap<>(Map.of(ALICE, first, BOB, second)));
  }

  private NodeCheckup checkup() {
    return new NodeCheckup(
        NOW,
        findings,
        List.of(new LinkInterface(0, "br0", "", 1500), new LinkInterface(1, "eth1", "", 1500)),
        new TreeMap<>(),
        List.of(),
        Optional.of(new LastBackup(NOW, 12)));
  }

  private void expect(String part, NodeName node, OutcomeCause own, OutcomeCause others) {
    var facts =
        new PredictionFacts(
            status(),
            YamlReader.definitionsIn("test", yaml).orElseThrow(),
            attributes(),
            replication,
            Set.of(),
            new TreeMap<>(Map.of(ALICE, checkup(), BOB, checkup())));
    assertThat(FailurePredictor.predict(facts))
        .filteredOn(one -> one.label().startsWith(part) && one.node().equals(node))
        .map(one -> List.of(one.cause(), one.causeOnOtherNodes()))
        .containsExactly(List.of(own, others));
  }

  @Test
  void onlyTheVmsOfAServerWithoutPowerWait() {
    expect("server", ALICE, FAILOVER, UNAFFECTED);
    expect("mains", BOB, FENCE_SHARES_POWER, CONTINUES_ALONE);
    expect("BMC", ALICE, UNAFFECTED, UNAFFECTED);
    expect("disk", ALICE, PEER_DISK_UNMONITORED, UNAFFECTED);
    expect("hanging disk", BOB, HANGING_DISK_FENCED, UNAFFECTED);
    expect("link 0", ALICE, LIVE_MIGRATION, UNAFFECTED);
    expect("link 1", ALICE, REPLICATION_STOPS, REPLICATION_STOPS);
    expect("daemon", ALICE, DAEMON_RESTARTS, UNAFFECTED);
  }

  @Test
  void suggestsTheTakeoverWindowWithoutChangingTheExitCode() throws IOException {
    configure("{name: shop}", "{name: shop, takeover-window: 0s, hanging-disk-timeout: 0s}");
    daemon().on(Endpoints.STATUS, _ -> status());
    daemon().on(Endpoints.CONFIG, _ -> new Revision(12, NOW, yaml, "ann", "", Optional.of(true)));
    daemon().on(Endpoints.NODE_CHECKUP, _ -> checkup());
    daemon().on(Endpoints.ATTRIBUTES, _ -> attributes());
    var result = run().hactl("doctor", "--ignore", "fence-shares-power");
    Golden.check("doctor-what-if", result.out());
    assertThat(result.code()).isZero();
    assertThat(run().hactl("doctor", "-o", "json").out())
        .containsPattern("\"vmsOnOtherNodes\" ?: \"WAIT_FOR_PERSON\"");
  }

  @Test
  void aFailoverNeedsCapacityAndACheckedBmc() {
    bmc = CheckState.FAILED;
    expect("server", ALICE, FENCE_FAILED, CONTINUES_ALONE);
    bmc = CheckState.UNCHECKED;
    expect("server", ALICE, FENCE_UNCHECKED, CONTINUES_ALONE);
    bmc = CheckState.OK;
    failover = VerdictResult.NO;
    expect("server", ALICE, CANNOT_RUN_ELSEWHERE, UNAFFECTED);
  }

  @Test
  void aWitnessHelpsOnlyWhileItIsOnlineAndTheWatchdogIsArmed() {
    addWitness();
    expect("mains", ALICE, FAILOVER, UNAFFECTED);
    expect("witness", CAROL, UNAFFECTED, UNAFFECTED);
    armed = false;
    expect("mains", ALICE, WATCHDOG_UNARMED, UNAFFECTED);
    String unpromoted = secondary;
    secondary = primary;
    expect("mains", ALICE, WATCHDOG_UNARMED, FROZEN);
    secondary = unpromoted;
    expect("server", ALICE, FAILOVER, UNAFFECTED);
    witness = Optional.of(Standing.LOST);
    expect("server", BOB, QUORUM_LOST, QUORUM_LOST);
  }

  @Test
  void aSurvivorNeedsTheWitnessUntilItsPeerIsFenced() {
    addWitness();
    bob = Standing.LOST;
    expect("witness", CAROL, QUORUM_LOST, QUORUM_LOST);
    bob = Standing.FENCED;
    expect("witness", CAROL, UNAFFECTED, UNAFFECTED);
    expect("server", ALICE, NO_SPARE_SERVER, UNAFFECTED);
    configure("shop", "shop, last-man-standing: false");
    expect("witness", CAROL, QUORUM_LOST, QUORUM_LOST);
  }

  @Test
  void aReplicaThatMayBeStaleIsNoProtection() {
    failover = VerdictResult.NOT_VERIFIED;
    migration = VerdictResult.NO;
    String healthy = secondary;
    for (String state :
        List.of(
            healthy.replace("disk=UpToDate", "disk=Inconsistent"),
            healthy.replace("Connected", "Connecting"),
            Replica.asMarked(healthy))) {
      secondary = state;
      for (String part : List.of("server", "disk", "link 0")) {
        expect(part, ALICE, REPLICA_NOT_IN_SYNC, UNAFFECTED);
      }
    }
    secondary = Replica.asStale(healthy, Replica.Staleness.MONITOR_FAILED);
    expect("disk", ALICE, STORAGE_UNKNOWN, UNAFFECTED);
  }

  @Test
  void aPrimaryWithoutADiskDependsOnTheIdleServer() {
    primary = primary.replace("disk=UpToDate", "disk=Diskless");
    expect("server", BOB, REPLICA_NOT_IN_SYNC, REPLICA_NOT_IN_SYNC);
    expect("link 1", BOB, REPLICATION_STOPS, REPLICA_NOT_IN_SYNC);
    expect("daemon", BOB, DAEMON_RESTARTS, REPLICA_NOT_IN_SYNC);
    addWitness();
    expect("daemon", BOB, DAEMON_RESTARTS, UNAFFECTED);
  }

  @Test
  void promisesNoMoreThanTheVerdict() {
    migration = VerdictResult.NO;
    expect("link 0", ALICE, CANNOT_MIGRATE, UNAFFECTED);
    expect("server", ALICE, FAILOVER, UNAFFECTED);
    failover = VerdictResult.NOT_VERIFIED;
    migration = VerdictResult.NOT_VERIFIED;
    expect("server", ALICE, OutcomeCause.FAILOVER_UNCHECKED, UNAFFECTED);
    expect("link 0", ALICE, OutcomeCause.FAILOVER_UNCHECKED, UNAFFECTED);
    replication = Set.of("10.0.0.1");
    expect("link 0", ALICE, REPLICATION_SHARES_UPLINK, REPLICATION_STOPS);
    olderLeader = true;
    expect("server", ALICE, OutcomeCause.UPGRADE_INCOMPLETE, UNAFFECTED);
  }

  @Test
  void twoPrimariesCannotContinueAlone() {
    secondary = primary;
    expect("mains", BOB, FENCE_SHARES_POWER, FROZEN);
  }

  @Test
  void eachObstacleKeepsAVmFromFollowingTheNetwork() {
    replication = Set.of("10.0.0.1");
    expect("link 0", ALICE, REPLICATION_SHARES_UPLINK, REPLICATION_STOPS);
    replication = Set.of("192.168.9.1");
    configure("cpus: 1", "cpus: 1, prefers: {alice: always}");
    expect("link 0", ALICE, CANNOT_MIGRATE, UNAFFECTED);
    bobsUplink = uplink().withLost("br0", NOW);
    expect("link 0", ALICE, NO_OTHER_UPLINK, UNAFFECTED);
    configure("shop", "shop, uplink-failover: false");
    expect("link 0", ALICE, UPLINK_FAILOVER_OFF, UNAFFECTED);
    cable = LinkState.DOWN;
    expect("link 0", ALICE, LAST_LINK, LAST_LINK);
  }

  @Test
  void aDaemonNeedsTheGracePeriodAndItsService() {
    configure("shop", "shop, restart-grace: 0s");
    expect("daemon", ALICE, NO_RESTART_GRACE, UNAFFECTED);
    configure(", restart-grace: 0s", "");
    findings = List.of(DoctorFinding.warning(DoctorCode.DAEMON_NOT_A_SERVICE, ""));
    expect("daemon", ALICE, DAEMON_NOT_RESTARTED, UNAFFECTED);
  }
}
