package ha.agents.drbd;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentContract;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.NotRunning;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentResult.Promoted;
import ha.agents.AgentResult.TimedOut;
import ha.agents.AgentResult.Unknown;
import ha.agents.AgentSettings;
import ha.agents.Agents;
import ha.agents.Calls;
import ha.agents.OcfCodes;
import ha.agents.Operation;
import ha.agents.builtin.BuiltInProvider;
import ha.model.NodeName;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.Standing;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The life cycle of a replica: connect, promote, both promoted, disconnect, split brain, stop. */
class DrbdAgentTest extends AgentContract {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final String SCORE = "promotion-score disk:0";

  private final DrbdCluster cluster = new DrbdCluster();
  private final TreeMap<NodeName, Standing> nodes = cluster.nodes;
  private final Set<NodeName> present = cluster.present;
  private final List<String> noted = cluster.declarations;
  private final DrbdDouble drbd = new DrbdDouble();

  @Override
  protected Calls prepare() {
    drbd.on(directory.resolve("system"));
    nodes.put(ALICE, Standing.MEMBER);
    nodes.put(BOB, Standing.MEMBER);
    return new Calls("drbd", "disk:0")
        .with(Map.of("resource", "r0", "connect-timeout", "600ms"))
        .running(drbd);
  }

  @Override
  protected Agents agents() {
    AgentSettings settings =
        AgentSettings.of(directory.resolve("run"), directory.resolve("log")).with(cluster);
    return Agents.of(List.of(new BuiltInProvider(directory.resolve("system"))), settings);
  }

  @Override
  protected Map<String, String> withoutConfiguration() {
    return Map.of("resource", "r0");
  }

  private String score() {
    return calls.attributes.getOrDefault(SCORE, "none");
  }

  private static void assertDegraded(AgentResult result, boolean promoted) {
    assertThat(result).isInstanceOf(promoted ? Promoted.class : Ok.class);
    assertThat(OcfCodes.exitCode(result))
        .isEqualTo(promoted ? OcfExitCode.DEGRADED_PROMOTED : OcfExitCode.DEGRADED);
    assertThat(result.reason()).isNotEmpty();
  }

  private AgentResult quickly(Operation operation) throws InterruptedException {
    return agent.perform(calls.of(operation, Duration.ofMillis(800)));
  }

  @Test
  void singlePrimaryLifecycle() throws Exception {
    assertThat(perform(Operation.START)).isEqualTo(new Ok(false));
    assertThat(score()).isEqualTo("10000");
    assertThat(perform(Operation.PROMOTE)).isEqualTo(AgentResult.OK);
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.PROMOTED);
    assertThat(perform(Operation.PROMOTE)).as("again").isEqualTo(AgentResult.OK);
    assertThat(perform(Operation.START)).as("start of promoted").isInstanceOf(Failed.class);
    assertThat(perform(Operation.DEMOTE)).isEqualTo(AgentResult.OK);
    assertThat(perform(Operation.DEMOTE)).as("again").isEqualTo(AgentResult.OK);
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.OK);
    assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);
    assertThat(calls.attributes).isEmpty();
    assertThat(perform(Operation.PROMOTE)).isEqualTo(AgentResult.NOT_RUNNING);
  }

  @Test
  void stopsAPromotedReplica() throws Exception {
    perform(Operation.START);
    perform(Operation.PROMOTE);
    assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);
    assertThat(perform(Operation.MONITOR)).isInstanceOf(NotRunning.class);
  }

  @Test
  void dualPrimaryWorksOnlyIfDrbdAllowsIt() throws Exception {
    perform(Operation.START);
    drbd.connected("Primary", "UpToDate");
    assertThat(perform(Operation.PROMOTE))
        .isInstanceOfSatisfying(
            Failed.class, f -> assertThat(f.reason()).contains("Multiple primaries not allowed"));
    drbd.dualAllowed = true;
    assertThat(perform(Operation.PROMOTE)).isEqualTo(AgentResult.OK);
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.PROMOTED);
  }

  /** The handler timed out before bob was confirmed off, and DRBD does not call it again. */
  @Test
  void suspendedIoResumesOnceThePeerIsMarkedOutdated() throws Exception {
    perform(Operation.START);
    perform(Operation.PROMOTE);
    drbd.cut("Connecting");
    drbd.suspended = "fencing";
    cluster.hasLeader = false;
    perform(Operation.MONITOR);
    assertThat(drbd.suspended).isEqualTo("fencing");

    cluster.hasLeader = true;
    nodes.put(BOB, Standing.FENCED);
    perform(Operation.MONITOR);
    assertThat(drbd.suspended).isEqualTo("no");
    assertThat(noted).contains("r0 on bob", "r0 on bob 7");
  }

  /** Two simultaneous resumptions start two data generations, and DRBD reports a split brain. */
  @Test
  void leavesTheResumptionToAHandlerThatIsAboutToReturn() throws Exception {
    perform(Operation.START);
    perform(Operation.PROMOTE);
    drbd.cut("Connecting");
    drbd.suspended = "fencing";
    drbd.queriesUntilResumed = 2;
    nodes.put(BOB, Standing.FENCED);
    perform(Operation.MONITOR);
    assertThat(drbd.asked).doesNotContain("drbdadm resume-io r0");
    assertThat(drbd.suspended).isEqualTo("no");
  }

  @Test
  void afterTheTakeoverWindowTheHandlerAlsoResumesFirst() throws Exception {
    perform(Operation.START);
    perform(Operation.PROMOTE);
    drbd.cut("Connecting");
    drbd.suspended = "fencing";
    drbd.queriesUntilResumed = 2;
    nodes.clear();
    cluster.alone = true;
    perform(Operation.MONITOR);
    assertThat(drbd.asked).doesNotContain("drbdadm resume-io r0");

    drbd.suspended = "fencing";
    perform(Operation.MONITOR);
    assertThat(drbd.asked).contains("drbdadm resume-io r0");
  }

  /** Otherwise, old data could be promoted after the node with the latest data is lost. */
  @Test
  void peerIsMarkedOutdatedEvenWithoutAFencePeerHandler() throws Exception {
    drbd.asksCluster = false;
    perform(Operation.START);
    perform(Operation.PROMOTE);
    noted.clear();
    drbd.cut("Connecting");
    perform(Operation.MONITOR);
    perform(Operation.MONITOR);

    assertThat(noted).as("declared once").containsOnlyOnce("r0 on bob");
  }

  @Test
  void syncTargetIsNotPromotedUntilTheResyncFinishes() throws Exception {
    drbd.diskWhenUp = "Inconsistent";
    assertThat(perform(Operation.START)).satisfies(r -> assertDegraded(r, false));
    assertThat(score()).isEqualTo("none");
    assertThat(perform(Operation.PROMOTE))
        .isInstanceOfSatisfying(
            Failed.class, f -> assertThat(f.reason()).contains("is Inconsistent on this node"));
    assertThat(drbd.asked).doesNotContain("drbdadm primary r0");
    drbd.disk = "UpToDate";
    perform(Operation.MONITOR);
    assertThat(score()).isEqualTo("10000");
    assertThat(perform(Operation.PROMOTE)).isEqualTo(AgentResult.OK);
  }

  @Test
  void notPromotedWhileThePeerMayWrite() throws Exception {
    drbd.connectsWhenUp = false;
    assertThat(perform(Operation.START)).satisfies(r -> assertDegraded(r, false));
    assertThat(score()).as("bob lives").isEqualTo("none");
    assertThat(perform(Operation.PROMOTE))
        .isInstanceOfSatisfying(
            Failed.class,
            f -> assertThat(f.reason()).contains("bob (member) is neither connected nor"));
    nodes.put(BOB, Standing.LOST);
    perform(Operation.MONITOR);
    assertThat(score()).as("bob is being fenced").isEqualTo("1000");
    assertThat(perform(Operation.PROMOTE))
        .isInstanceOfSatisfying(Failed.class, f -> assertThat(f.reason()).contains("bob (lost)"));
    assertThat(drbd.asked).doesNotContain("drbdadm primary r0");
    nodes.put(BOB, Standing.FENCED);
    assertThat(perform(Operation.PROMOTE)).isEqualTo(AgentResult.OK);
    assertThat(perform(Operation.MONITOR)).satisfies(r -> assertDegraded(r, true));
  }

  /** Reproduces the state after {@code hactl standby} of the Primary's node. */
  @Test
  void promotionFirstMarksAStoppedPeerReplicaAsOutdated() throws Exception {
    perform(Operation.START);
    drbd.cut("Connecting");
    perform(Operation.MONITOR);
    assertThat(score()).as("bob has it, too").isEqualTo("none");
    present.remove(BOB);
    perform(Operation.NOTIFY);
    assertThat(score()).isEqualTo("1000");
    cluster.hasLeader = false;
    assertThat(perform(Operation.PROMOTE))
        .isInstanceOfSatisfying(
            Failed.class,
            f ->
                assertThat(f.reason())
                    .contains(
                        "the replica on bob is stopped, and could not be marked as outdated: no"
                            + " leader"));
    assertThat(drbd.asked).doesNotContain("drbdadm primary r0");
    cluster.hasLeader = true;
    assertThat(perform(Operation.PROMOTE)).isEqualTo(AgentResult.OK);
    assertThat(noted).containsExactly("r0 on bob", "r0 on bob 7");
  }

  /** In these cases no replica is marked as outdated, so the peer may have the newer data. */
  @Test
  void stoppedPeerBlocksPromotionWithoutAHandlerOrAfterASplitBrain() throws Exception {
    perform(Operation.START);
    present.remove(BOB);
    drbd.asksCluster = false;
    drbd.cut("Connecting");
    perform(Operation.MONITOR);
    assertThat(score()).isEqualTo("none");
    assertThat(perform(Operation.PROMOTE))
        .isInstanceOfSatisfying(
            Failed.class, f -> assertThat(f.reason()).contains("fence-peer had-fence-peer"));
    drbd.asksCluster = true;
    drbd.cut("StandAlone");
    perform(Operation.MONITOR);
    assertThat(score()).isEqualTo("none");
    assertThat(perform(Operation.PROMOTE))
        .isInstanceOfSatisfying(Failed.class, f -> assertThat(f.reason()).contains("split brain"));
    assertThat(noted).isEmpty();
  }

  /** DRBD 8.4 does not name its peer, and a witness never has a replica. */
  @Test
  void nodesWithoutAReplicaAreNotWaitedFor() throws Exception {
    drbd.version84 = true;
    nodes.put(new NodeName("witness"), Standing.MEMBER);
    perform(Operation.START);
    drbd.cut("WFConnection");
    nodes.put(BOB, Standing.FENCED);
    assertThat(perform(Operation.PROMOTE)).isEqualTo(AgentResult.OK);
    assertThat(noted).isEmpty();
  }

  @Test
  void notPromotedWhileThePeerStateIsUnknown() throws Exception {
    drbd.connectsWhenUp = false;
    perform(Operation.START);
    nodes.clear();
    assertThat(perform(Operation.PROMOTE))
        .isInstanceOfSatisfying(
            Failed.class,
            f -> assertThat(f.reason()).contains("the state of the peer nodes is unknown"));
  }

  @Test
  void consistentDataIsEnoughOnlyWithThePeerOff() throws Exception {
    drbd.connectsWhenUp = false;
    drbd.diskWhenUp = "Consistent";
    perform(Operation.START);
    assertThat(perform(Operation.PROMOTE)).isInstanceOf(Failed.class);
    nodes.put(BOB, Standing.LEFT);
    perform(Operation.MONITOR);
    assertThat(score()).isEqualTo("1000");
    assertThat(perform(Operation.PROMOTE)).isEqualTo(AgentResult.OK);
  }

  /** drbdadm waits for the fence-peer handler, which can outlast the timeout. */
  @Test
  void promotionThatTookLongIsNoFailure() throws Exception {
    drbd.connectsWhenUp = false;
    nodes.put(BOB, Standing.FENCED);
    perform(Operation.START);
    calls.with(Map.of("resource", "r0", "connect-timeout", "1ms"));
    assertThat(perform(Operation.PROMOTE)).isEqualTo(AgentResult.OK);
  }

  @Test
  void outdatedDataIsNeverPromoted() throws Exception {
    drbd.connectsWhenUp = false;
    drbd.diskWhenUp = "Outdated";
    nodes.put(BOB, Standing.FENCED);
    perform(Operation.START);
    assertThat(score()).isEqualTo("none");
    assertThat(perform(Operation.PROMOTE)).isInstanceOf(Failed.class);
    assertThat(drbd.asked).doesNotContain("drbdadm primary r0");
  }

  @Test
  void promotionWaitsForThePeerToBeOff() throws Exception {
    drbd.connectsWhenUp = false;
    nodes.put(BOB, Standing.LOST);
    perform(Operation.START);
    calls.with(Map.of("resource", "r0", "connect-timeout", "20s"));
    Thread promotion =
        Thread.ofVirtual()
            .start(() -> {
              try {
                perform(Operation.PROMOTE);
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            });
    assertThat(promotion.join(Duration.ofMillis(300))).isFalse();
    assertThat(drbd.isPrimary()).isFalse();
    nodes.put(BOB, Standing.FENCED);
    assertThat(promotion.join(Duration.ofSeconds(20))).isTrue();
    assertThat(perform(Operation.MONITOR)).satisfies(r -> assertDegraded(r, true));
  }

  @Test
  void splitBrainIsShownAndNothingIsDiscarded() throws Exception {
    drbd.dualAllowed = true;
    perform(Operation.START);
    perform(Operation.PROMOTE);
    drbd.cut("StandAlone");
    drbd.bitmap = "1111111111111111";
    assertThat(perform(Operation.MONITOR)).satisfies(r -> assertDegraded(r, true));
    assertThat(calls.attributes)
        .containsEntry(
            "drbd-disk",
            "resource=r0 role=Primary disk=UpToDate peer=bob,StandAlone,Unknown,DUnknown"
                + " generation=9AD1E3B2E0B5A0D6,1111111111111110");
    perform(Operation.DEMOTE);
    assertThat(perform(Operation.PROMOTE))
        .isInstanceOfSatisfying(
            Failed.class, f -> assertThat(f.reason()).contains("hactl drbd status"));
    assertThat(drbd.asked).noneMatch(c -> c.contains("discard") || c.contains("invalidate"));
  }

  @Test
  void completedResyncIsReportedWithTheEpochOfTheOutdatedMark() throws Exception {
    perform(Operation.START);
    assertThat(calls.attributes).doesNotContainKey("replica-disk");
    cluster.marks.put(ALICE, 42L);
    drbd.disk = "Inconsistent";
    perform(Operation.MONITOR);
    assertThat(calls.attributes).as("still resynchronizing").doesNotContainKey("replica-disk");
    drbd.disk = "UpToDate";
    drbd.cut("Connecting");
    perform(Operation.MONITOR);
    assertThat(calls.attributes).as("cut off again").doesNotContainKey("replica-disk");
    drbd.connected("Primary", "UpToDate");
    perform(Operation.MONITOR);
    assertThat(calls.attributes).containsEntry("replica-disk", "42");
  }

  @Test
  void startReconnectsAStandAloneReplica() throws Exception {
    perform(Operation.START);
    drbd.cut("StandAlone");
    drbd.connectsWhenUp = true;
    assertThat(perform(Operation.START)).isEqualTo(new Ok(false));
    assertThat(drbd.asked).contains("drbdadm adjust r0");
  }

  @Test
  void blockedDemotionReportsWhereTheDeviceIsMounted() throws Exception {
    perform(Operation.START);
    perform(Operation.PROMOTE);
    drbd.heldOpen = true;
    Path mounts = directory.resolve("system/proc/self/mountinfo");
    Files.createDirectories(mounts.getParent());
    Files.writeString(
        mounts, "36 35 147:0 / /srv/xen rw,relatime shared:1 - ocfs2 /dev/drbd0 rw\n");
    for (Operation operation : List.of(Operation.DEMOTE, Operation.STOP)) {
      assertThat(quickly(operation))
          .isInstanceOfSatisfying(
              TimedOut.class,
              t -> assertThat(t.reason()).contains("held open").contains("the mount /srv/xen"));
    }
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.PROMOTED);
    drbd.heldOpen = false;
  }

  @Test
  void supportsVersion84() throws Exception {
    drbd.version84 = true;
    assertThat(perform(Operation.START)).isEqualTo(new Ok(false));
    assertThat(perform(Operation.PROMOTE)).isEqualTo(AgentResult.OK);
    drbd.cut("WFConnection");
    assertThat(perform(Operation.MONITOR)).satisfies(r -> assertDegraded(r, true));
    perform(Operation.DEMOTE);
    assertThat(perform(Operation.PROMOTE))
        .as("whoever is not named may be any other node")
        .isInstanceOfSatisfying(Failed.class, f -> assertThat(f.reason()).contains("bob (member)"));
    nodes.put(BOB, Standing.FENCED);
    assertThat(perform(Operation.PROMOTE)).isEqualTo(AgentResult.OK);
  }

  @Test
  void suspendedIoIsDegraded() throws Exception {
    perform(Operation.START);
    perform(Operation.PROMOTE);
    drbd.suspended = "fencing";
    assertThat(perform(Operation.MONITOR)).satisfies(r -> assertDegraded(r, true));
    assertThat(perform(Operation.MONITOR).reason()).isEqualTo("I/O is suspended: fencing");
    assertThat(calls.attributes.get("drbd-disk")).contains("suspended=fencing");
  }

  @Test
  void monitorReportsNotRunningWithoutLoadingTheKernelModule() throws Exception {
    drbd.loaded = false;
    drbd.showModule();
    assertThat(perform(Operation.MONITOR)).isInstanceOf(NotRunning.class);
    assertThat(drbd.asked).isEmpty();
    assertThat(perform(Operation.START)).isEqualTo(new Ok(false));
    assertThat(drbd.asked).contains("modprobe drbd");
  }

  /** Versions of 8.4 before Debian 12 number their events and omit the connection name. */
  @Test
  void parsesNumberedEvents() {
    String events =
        """
        1* exists resource name:r0 role:Primary suspended:no
        1* exists connection name:r0 local:ipv4:10.77.0.1:7788 peer:ipv4:10.77.0.2:7788 connection:Connected role:Secondary
        1* exists device name:r0 volume:0 minor:0 disk:UpToDate
        1 exists -
        """;
    assertThat(Drbd.Found.in("r0", events, _ -> true))
        .isInstanceOfSatisfying(
            Drbd.Found.There.class, c -> assertThat(c.state().isPrimary()).isTrue());
  }

  @Test
  void truncatedStatusOutputIsUnknown() throws Exception {
    assertThat(Drbd.Found.in("r0", "exists resource name:r0 role:Primary\n", _ -> true))
        .isInstanceOf(Drbd.Found.Unclear.class);
    assertThat(
            Drbd.Found.in(
                "r0", "exists device name:r0 volume:0 minor:x disk:UpToDate\nexists -", _ -> true))
        .isInstanceOf(Drbd.Found.Unclear.class);
    drbd.configured = true;
    drbd.role = "Primary";
    calls.running((command, deadline) ->
        new ha.agents.command.CommandOutcome.Exited(0, "exists reso", Duration.ZERO));
    assertThat(perform(Operation.MONITOR)).isInstanceOf(Unknown.class);
    assertThat(perform(Operation.STOP)).isInstanceOf(Unknown.class);
    calls.running(drbd);
  }

  @Test
  void demotesAResourceThatIsMissingFromTheDrbdConfiguration() throws Exception {
    perform(Operation.START);
    perform(Operation.PROMOTE);
    drbd.inConfiguration = false;
    assertThat(perform(Operation.DEMOTE)).isEqualTo(AgentResult.OK);
    assertThat(drbd.asked).contains("drbdsetup secondary r0");
    drbd.inConfiguration = true;
  }

  @Test
  void badNameIsRefused() throws Exception {
    calls.with(Map.of("resource", "--all"));
    assertThat(perform(Operation.VALIDATE)).isInstanceOf(Failed.class);
    assertThat(perform(Operation.START)).isInstanceOf(Failed.class);
    assertThat(perform(Operation.MONITOR)).isInstanceOf(Failed.class);
    calls.with(Map.of());
    assertThat(perform(Operation.MONITOR)).as("no name").isInstanceOf(Failed.class);
    calls.with(Map.of("resource", "r7"));
    assertThat(perform(Operation.VALIDATE))
        .isInstanceOfSatisfying(
            Failed.class, f -> assertThat(f.reason()).contains("not defined in your config"));
  }
}
