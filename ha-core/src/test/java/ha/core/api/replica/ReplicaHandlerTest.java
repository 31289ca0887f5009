package ha.core.api.replica;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.FencePeerAnswer;
import ha.api.FencePeerAnswer.Word;
import ha.api.FencePeerRequest;
import ha.api.Order;
import ha.api.Refusal;
import ha.core.api.FencePeerScene;
import ha.core.call.CallResult;
import ha.core.controller.plan.EffectiveConfig;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.OperatorOverride.ReplicaBehind;
import ha.model.ledger.OutdatedCause;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Two replicas are disconnected, and both ask whether they may continue. */
final class ReplicaHandlerTest extends FencePeerScene {
  private static final ResourceId DISK = new ResourceId("disk");

  /** How long the handler has been retrying. */
  private Duration asking = Duration.ofMinutes(1);

  ReplicaHandlerTest() {
    super("drbd", "disk: {agent: drbd, with: {resource: r0}, promotable: {promoted-max: 2}}");
  }

  private OperationRecord done(String resource, String operation) {
    return done(resource, operation, OcfExitCode.OK);
  }

  private CallResult ask(NodeName node, NodeName peer) {
    return ask("r0", node, peer, Optional.empty());
  }

  private CallResult ask(String device, NodeName node, NodeName peer, Optional<Long> epoch) {
    return ask(
        node, new FencePeerRequest(Optional.of(device), peer, epoch, Optional.of(asking)), AT);
  }

  private static List<LedgerEntry> entries(CallResult outcome) {
    assertThat(outcome).isInstanceOf(CallResult.ToCommit.class);
    return ((CallResult.ToCommit) outcome).entries();
  }

  private static List<OperatorOverride> set(CallResult outcome) {
    return entries(outcome).stream().map(e -> ((LedgerEntry.OverrideSet) e).override()).toList();
  }

  private void commit(CallResult outcome) {
    entries(outcome).forEach(this::commit);
  }

  private static String refusal(CallResult outcome) {
    assertThat(outcome).isInstanceOf(CallResult.Refused.class);
    return ((CallResult.Refused) outcome).error().message();
  }

  /** Marks bob's replica as outdated, and returns the next response. */
  private Word wordOnBob() {
    CallResult declared = ask(ALICE, BOB);
    commit(declared);
    long epoch = answer(declared).epoch();
    assertThat(answer(declared).word()).isEqualTo(Word.WAIT);
    return word(epoch);
  }

  private Word word(long epoch) {
    CallResult known = ask("r0", ALICE, BOB, Optional.of(epoch));
    assertThat(known).isInstanceOf(CallResult.Answered.class);
    return answer(known).word();
  }

  /** During a migration, the VM may be running on the replica that would be marked. */
  @Test
  void noReplicaIsMarkedWhileItsDaemonRestarts() {
    reports(ALICE, done("disk:0", "start"), done("disk:0", "promote"));
    restarting = Set.of(BOB);
    assertThat(refusal(ask(ALICE, BOB))).contains("not yet checked");

    reports(BOB, done("disk:1", "start"));
    assertThat(wordOnBob()).isEqualTo(Word.OUTDATED);
  }

  @Test
  void unpromotedPeerIsOutdatedOnceTheMarkIsCommitted() {
    reports(ALICE, done("disk:0", "start"), done("disk:0", "promote"));
    reports(BOB, done("disk:1", "start"));

    assertThat(word(1)).as("not declared").isEqualTo(Word.WAIT);
    assertThat(wordOnBob()).isEqualTo(Word.OUTDATED);
    assertThat(word(2)).as("a declaration that never came to be").isEqualTo(Word.WAIT);

    reports(BOB, done("disk:1", "start"), done("disk:1", "promote"));
    assertThat(word(1)).as("promoted meanwhile").isEqualTo(Word.WAIT);
  }

  @Test
  void lostPeerIsWaitedForUntilItIsOff() {
    reports(ALICE, done("disk:0", "start"), done("disk:0", "promote"));
    commit(new LedgerEntry.NodeLost(AT, BOB, new Incarnation(1), "not heard"));

    assertThat(wordOnBob()).isEqualTo(Word.WAIT);

    commit(new LedgerEntry.FenceConfirmed(AT, BOB, new Incarnation(1), "pdu", "alice", "read off"));
    assertThat(word(record.position().index() - 1)).isEqualTo(Word.OFF);
  }

  @Test
  void aFencedPeerIsReportedOffWithTheCommitUnlessItHasReturned() {
    reports(ALICE, done("disk:0", "start"));
    commit(new LedgerEntry.NodeLost(AT, BOB, new Incarnation(1), "not heard"));
    CallResult whileLost = ask(ALICE, BOB);
    commit(whileLost);
    assertThat(wordAfterCommit(whileLost)).isEqualTo(Word.WAIT);

    commit(new LedgerEntry.FenceConfirmed(AT, BOB, new Incarnation(1), "pdu", "alice", "read off"));
    CallResult whileOff = ask(ALICE, BOB);
    assertThat(wordAfterCommit(whileOff)).as("an older mark").isEqualTo(Word.WAIT);
    commit(whileOff);
    assertThat(wordAfterCommit(whileOff)).isEqualTo(Word.OFF);

    TreeMap<NodeName, Incarnation> both = new TreeMap<>();
    both.put(ALICE, new Incarnation(1));
    both.put(BOB, new Incarnation(2));
    commit(new LedgerEntry.TermBegan(AT, new Term(2), ALICE, both));
    assertThat(wordAfterCommit(whileOff)).as("rejoined").isEqualTo(Word.WAIT);
  }

  private Word wordAfterCommit(CallResult considered) {
    return ((FencePeerAnswer) ((CallResult.ToCommit) considered).answer().apply("0.0", record))
        .word();
  }

  @Test
  void peerThatIsBeingFencedMayStillWrite() {
    reports(ALICE, done("disk:0", "start"), done("disk:0", "promote"));
    reports(BOB, done("disk:1", "start"), done("disk:1", "promote"));
    assertThat(wordOnBob()).isEqualTo(Word.WAIT);

    reports(BOB, done("disk:1", "start"));
    assertThat(word(1)).as("fence wanted").isEqualTo(Word.WAIT);
  }

  /** For example, its daemon is being upgraded while the promoted replica is in use. */
  @Test
  void peerThatLeftAndKeepsItsReplicaPromotedMayWrite() {
    reports(ALICE, done("disk:0", "start"), done("disk:0", "promote"));
    TreeMap<NodeName, Incarnation> both = new TreeMap<>();
    both.put(ALICE, new Incarnation(1));
    both.put(BOB, new Incarnation(1));
    commit(new LedgerEntry.TermBegan(AT, new Term(1), ALICE, both));
    commit(new LedgerEntry.NodeKeeps(AT, BOB, new Incarnation(1), new TreeSet<>(Set.of(DISK))));
    commit(new LedgerEntry.NodeLeft(AT, BOB, new Incarnation(1)));

    assertThat(set(ask(ALICE, BOB))).anyMatch(o -> o.key().equals("fence/bob"));
    assertThat(wordOnBob()).isEqualTo(Word.WAIT);
  }

  /** Its daemon has restarted, and a replica that the previous one promoted is still in use. */
  @Test
  void unprobedPeerIsNotMarkedOutdated() {
    reports(ALICE, done("disk:0", "start"), done("disk:0", "promote"));
    TreeMap<NodeName, Incarnation> both = new TreeMap<>();
    both.put(ALICE, new Incarnation(1));
    both.put(BOB, new Incarnation(1));
    commit(new LedgerEntry.TermBegan(AT, new Term(1), ALICE, both));
    reports(BOB);

    assertThat(refusal(ask(ALICE, BOB))).contains("has not yet checked");
  }

  @Test
  void memberThatHasNotReportedMayWrite() {
    reports(ALICE, done("disk:0", "start"), done("disk:0", "promote"));
    TreeMap<NodeName, Incarnation> both = new TreeMap<>();
    both.put(ALICE, new Incarnation(1));
    both.put(BOB, new Incarnation(1));
    commit(new LedgerEntry.TermBegan(AT, new Term(1), ALICE, both));

    assertThat(wordOnBob()).isEqualTo(Word.WAIT);
  }

  @Test
  void unpromotedPeerIsMarkedOutdated() {
    reports(ALICE, done("disk:0", "start"), done("disk:0", "promote"));
    reports(BOB, done("disk:1", "start"));

    assertThat(set(ask(ALICE, BOB))).containsExactly(new ReplicaBehind(DISK, BOB, 1));
  }

  @Test
  void lostPeerIsMarkedOutdatedBeforeItIsOff() {
    reports(ALICE, done("disk:0", "start"), done("disk:0", "promote"));

    assertThat(set(ask(ALICE, BOB))).containsExactly(new ReplicaBehind(DISK, BOB, 1));
  }

  @Test
  void oneOfTwoPrimariesContinuesInEitherRequestOrder() {
    reports(ALICE, done("disk:0", "start"), done("disk:0", "promote"));
    reports(BOB, done("disk:1", "start"), done("disk:1", "promote"));

    assertThat(refusal(ask(BOB, ALICE))).contains("alice has priority");
    CallResult won = ask(ALICE, BOB);

    assertThat(set(won))
        .hasSize(2)
        .contains(new ReplicaBehind(DISK, BOB, 1))
        .anyMatch(o -> o.key().equals("fence/bob"));
    commit(won);
    assertThat(refusal(ask(BOB, ALICE))).contains("is outdated, so it must not continue");
  }

  /** A briefly unplugged cable must not get a host with all its VMs fenced. */
  @Test
  void disconnectedPrimariesGetTimeToReconnectBeforeAFence() {
    reports(ALICE, done("disk:0", "start"), done("disk:0", "promote"));
    reports(BOB, done("disk:1", "start"), done("disk:1", "promote"));
    TreeMap<NodeName, Incarnation> both = new TreeMap<>();
    both.put(ALICE, new Incarnation(1));
    both.put(BOB, new Incarnation(1));
    commit(new LedgerEntry.TermBegan(AT, new Term(1), ALICE, both));
    asking = Duration.ofSeconds(5);
    assertThat(refusal(ask(ALICE, BOB))).contains("may still reconnect");
    asking = Duration.ofSeconds(15);
    assertThat(set(ask(ALICE, BOB))).anyMatch(o -> o.key().equals("fence/bob"));
    asking = Duration.ofSeconds(1);
    assertThat(refusal(ask(ALICE, BOB))).as("the next loss").contains("may still reconnect");
  }

  /** For example, an administrator is working on the replication link. */
  @Test
  void peerInMaintenanceIsNotFenced() {
    reports(ALICE, done("disk:0", "start"), done("disk:0", "promote"));
    reports(BOB, done("disk:1", "start"), done("disk:1", "promote"));
    for (OperatorOverride order :
        List.of(
            new OperatorOverride.NodeMaintenance(BOB, Optional.empty()),
            new OperatorOverride.ClusterMaintenance(Optional.empty()))) {
      commit(new LedgerEntry.OverrideSet(AT, order, "root@alice", "a new cable"));
      assertThat(refusal(ask(ALICE, BOB))).contains("bob is in maintenance");
      commit(new LedgerEntry.OverrideLifted(AT, order.key(), "root@alice", "done"));
    }
    assertThat(set(ask(ALICE, BOB))).anyMatch(o -> o.key().equals("fence/bob"));
  }

  @Test
  void runningResourcesOutweighNodePreference() {
    reports(ALICE, done("disk:0", "start"), done("disk:0", "promote"));
    reports(BOB, done("disk:1", "start"), done("disk:1", "promote"), done("web", "start"));

    assertThat(set(ask(BOB, ALICE))).anyMatch(o -> o.key().equals("fence/alice"));
    assertThat(refusal(ask(ALICE, BOB))).contains("bob has priority");
  }

  @Test
  void outdatedReplicaDoesNotContinueAlone() {
    reports(ALICE, done("disk:0", "start"));
    reports(BOB, done("disk:1", "start"));
    commit(ask(ALICE, BOB));
    reports.remove(ALICE);

    assertThat(refusal(ask(BOB, ALICE))).contains("is outdated, so it must not continue");
  }

  @Test
  void laterMarksHaveGreaterEpochs() {
    reports(ALICE, done("disk:0", "start"));
    reports(BOB, done("disk:1", "start"));
    commit(ask(ALICE, BOB));

    assertThat(set(ask(ALICE, BOB))).containsExactly(new ReplicaBehind(DISK, BOB, 2));
  }

  @Test
  void unknownDeviceIsNamed() {
    assertThat(refusal(ask("r7", ALICE, BOB, Optional.empty()))).contains("'r7'");
  }

  @Test
  void ownOrUnknownNodeIsRefusedAsAPeer() {
    assertThat(refusal(ask(ALICE, ALICE))).contains("is not a peer of this node");
    assertThat(refusal(ask(ALICE, new NodeName("bobby")))).contains("is not a peer of this node");
  }

  /** The cluster promotes nothing on an outside peer, so its loss must not block writes. */
  @Test
  void peerOutsideTheClusterDoesNotBlockWrites() {
    reports(ALICE, done("disk:0", "start"), done("disk:0", "promote"));
    reports(BOB, done("disk:1", "start"));
    NodeName far = new NodeName("far-away");
    assertThat(wordOn(far)).isEqualTo(Word.OUTDATED);

    connectedTo("bob", "far-away");
    assertThat(wordOn(far)).isEqualTo(Word.OUTDATED);
    reports.remove(BOB);
    assertThat(wordOn(far)).as("bob is lost, but it is not bob").isEqualTo(Word.OUTDATED);

    commit(new LedgerEntry.OverrideSet(AT, new ReplicaBehind(DISK, ALICE, 1), "disk@bob", "cut"));
    assertThat(refusal(ask(ALICE, far))).contains("is outdated, so it must not continue");
  }

  /** This applies even if the witness is online, because DRBD may be stopped there. */
  @Test
  void witnessDoesNotBlockWrites() {
    NodeName carol = new NodeName("carol");
    String witness = "nodes:\n  carol: {links: [127.0.0.3], kind: witness}\n";
    FencePeerScene scene =
        new FencePeerScene("drbd", "disk: {agent: drbd, with: {resource: r0}, promotable: {}}") {
          @Override
          public String yaml() {
            return super.yaml().replace("nodes:\n", witness);
          }
        };
    scene.reports(ALICE, scene.done("disk:0", "promote", OcfExitCode.OK));
    FencePeerRequest request =
        new FencePeerRequest(Optional.of("r0"), carol, Optional.empty(), Optional.empty());
    for (int i = 0; i < 2; i++) {
      assertThat(scene.ask(ALICE, request, AT))
          .isInstanceOfSatisfying(
              CallResult.Answered.class,
              known -> assertThat(FencePeerScene.answer(known).word()).isEqualTo(Word.OUTDATED));
      scene.reports(carol);
    }
  }

  private Word wordOn(NodeName peer) {
    CallResult known = ask(ALICE, peer);
    assertThat(known).isInstanceOf(CallResult.Answered.class);
    return answer(known).word();
  }

  private void connectedTo(String... peers) {
    String words =
        Stream.of(peers)
            .map(p -> " peer=" + p + ",Connected,Secondary,UpToDate")
            .collect(joining());
    commit(
        new LedgerEntry.AttributeChanged(
            AT, ALICE, "drbd-disk", Optional.of("resource=r0 role=Primary" + words), "alice"));
  }

  /** A cluster node may have another name in drbd.conf, and its replica may be promoted. */
  @Test
  void peerWithAnUnknownNameIsNotAssumedToBeOutsideTheCluster() {
    reports(ALICE, done("disk:0", "start"), done("disk:0", "promote"));
    reports(BOB, done("disk:1", "start"));
    connectedTo("second");
    assertThat(refusal(ask(ALICE, new NodeName("second")))).contains("is not a peer of this node");
    connectedTo("bob", "Bob.example");
    assertThat(refusal(ask(ALICE, new NodeName("Bob.example"))))
        .contains("is not a peer of this node");
  }

  /** After a split brain, the discarded data must not be used while the link is still down. */
  @Test
  void manualResolutionMarksTheOtherReplicaOutdated() {
    commit(new LedgerEntry.OverrideSet(AT, new ReplicaBehind(DISK, BOB, 1), "disk@alice", "cut"));
    says(ALICE, "role=Secondary disk=UpToDate peer=bob,StandAlone,Unknown,DUnknown");
    says(BOB, "role=Secondary disk=UpToDate peer=alice,StandAlone,Unknown,DUnknown");
    new OutdatedReplicas(situation(AT), definitions())
        .current(new Order.ReplicaCurrentOrder(DISK, BOB, "newer"), "root@bob")
        .forEach(this::commit);

    assertThat(record.overrides())
        .singleElement()
        .satisfies(o -> assertThat(o.override().key()).isEqualTo(ReplicaBehind.key(DISK, ALICE)));
  }

  private void says(NodeName node, String state) {
    commit(
        new LedgerEntry.AttributeChanged(
            AT, node, "drbd-disk", Optional.of(state), "disk@" + node));
  }

  @Test
  void resourceWithAnOutdatedReplicaCannotBeRenamed() throws Refusal {
    commit(new LedgerEntry.OverrideSet(AT, new ReplicaBehind(DISK, BOB, 1), "disk@alice", "cut"));
    OutdatedReplicas notes = new OutdatedReplicas(situation(AT), definitions());

    notes.requireRememberedBy(definitions());
    notes.requireRememberedBy(with("spare: {agent: dummy}"));
    Definitions renamed = with("volume: {agent: drbd, with: {resource: r0}, promotable: true}");
    assertThatThrownBy(() -> notes.requireRememberedBy(renamed))
        .isInstanceOf(Refusal.class)
        .hasMessageContaining("cannot rename disk: its replica on bob is outdated");
  }

  private static Definitions with(String resource) {
    return new FencePeerScene("drbd", resource) {}.definitions();
  }

  private CallResult mark(NodeName by, NodeName node, OutdatedCause cause) {
    return ask(
        by,
        new FencePeerRequest(
            Optional.of("r0"), node, Optional.empty(), Optional.empty(), Optional.of(cause)),
        AT);
  }

  @Test
  void failedDiskOfAPrimaryIsMarkedWithoutFencing() {
    reports(ALICE, done("disk:0", "start"), done("disk:0", "promote"));
    reports(BOB, done("disk:1", "start"), done("disk:1", "promote"));
    assertThat(refusal(mark(ALICE, BOB, OutdatedCause.DISCONNECTED))).contains("may be promoted");
    CallResult marked = mark(ALICE, BOB, OutdatedCause.DISK_NOT_CURRENT);
    assertThat(set(marked)).containsExactly(new ReplicaBehind(DISK, BOB, 1));
    commit(marked);
    assertThat(refusal(mark(BOB, ALICE, OutdatedCause.DISK_NOT_CURRENT))).contains("is outdated");

    says(BOB, "role=Primary disk=Diskless peer=?,Connected,Primary,UpToDate");
    assertThat(EffectiveConfig.apply(definitions(), record, AT).constraints())
        .as("it stays promoted")
        .isEmpty();
    says(BOB, "role=Secondary disk=UpToDate peer=?,Connected,Primary,UpToDate");
    assertThat(EffectiveConfig.apply(definitions(), record, AT).constraints()).hasSize(1);
  }

  @Test
  void renewedMarkKeepsItsTimeAndSurvivesAPendingRemoval() {
    String key = ReplicaBehind.key(DISK, BOB);
    commit(
        new LedgerEntry.OverrideSet(
            AT.minusSeconds(60), new ReplicaBehind(DISK, BOB, 1), "disk@alice", "cut"));
    commit(mark(BOB, BOB, OutdatedCause.UNCLEAN_STOP));
    commit(new LedgerEntry.OverrideLifted(AT, key, "cluster", "in sync", Optional.of(1L)));
    assertThat(record.override(key).map(fact -> fact.since())).contains(AT.minusSeconds(60));
    commit(new LedgerEntry.OverrideLifted(AT, key, "cluster", "in sync", Optional.of(2L)));
    assertThat(record.overrides()).isEmpty();
  }
}
