package ha.core.api.replica;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.FencePeerAnswer.Word;
import ha.api.FencePeerRequest;
import ha.core.api.FencePeerScene;
import ha.core.call.CallResult;
import ha.core.controller.state.InFlight;
import ha.core.controller.state.NodeReport;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.AgentRef;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.plan.PlannedAction;
import ha.model.plan.Reason;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Disconnected lock managers ask whether they may release each other's locks. */
final class LocksHandlerTest extends FencePeerScene {
  private static final Incarnation INCARNATION = new Incarnation(1);

  private Instant now = AT.plusSeconds(60);

  LocksHandlerTest() {
    super("dlm", "locks: {agent: dlm, clone: true}");
  }

  private OperationRecord started(String resource) {
    return done(resource, "start", OcfExitCode.OK);
  }

  private OperationRecord absent() {
    return done("locks:1", "monitor", OcfExitCode.NOT_RUNNING);
  }

  private CallResult ask(NodeName node, NodeName peer) {
    return ask(
        node,
        new FencePeerRequest(Optional.empty(), peer, Optional.empty(), Optional.empty()),
        now);
  }

  private Word word(NodeName node, NodeName peer) {
    CallResult known = ask(node, peer);
    assertThat(known).isInstanceOf(CallResult.Answered.class);
    return answer(known).word();
  }

  /** Commits the fence request, and returns the node to be fenced. */
  private String fenced(NodeName node, NodeName peer) {
    CallResult declared = ask(node, peer);
    assertThat(declared).isInstanceOf(CallResult.ToCommit.class);
    CallResult.ToCommit fence = (CallResult.ToCommit) declared;
    assertThat(answer(fence).word()).isEqualTo(Word.WAIT);
    fence.entries().forEach(this::commit);
    return ((LedgerEntry.OverrideSet) fence.entries().getFirst()).override().key();
  }

  @Test
  void lostNodeHoldsItsLocksUntilItIsOff() {
    reports(ALICE, started("locks:0"));
    assertThat(word(ALICE, BOB)).as("never seen").isEqualTo(Word.WAIT);
    commit(new LedgerEntry.NodeLost(AT, BOB, INCARNATION, "not heard"));
    assertThat(word(ALICE, BOB)).isEqualTo(Word.WAIT);

    commit(new LedgerEntry.FenceConfirmed(AT, BOB, INCARNATION, "pdu", "alice", "read off"));
    assertThat(word(ALICE, BOB)).isEqualTo(Word.OFF);

    commit(new LedgerEntry.NodeLost(AT, BOB, new Incarnation(2), "not heard"));
    assertThat(word(ALICE, BOB)).as("another life").isEqualTo(Word.WAIT);
  }

  @Test
  void departedNodeHoldsLocksOnlyIfItLeftResourcesRunning() {
    reports(ALICE, started("locks:0"));
    commit(new LedgerEntry.NodeLeft(AT, BOB, INCARNATION));
    assertThat(word(ALICE, BOB)).isEqualTo(Word.OFF);

    TreeSet<ResourceId> kept = new TreeSet<>(Set.of(new ResourceId("locks")));
    commit(new LedgerEntry.NodeKeeps(AT, BOB, INCARNATION, kept));
    assertThat(word(ALICE, BOB)).isEqualTo(Word.WAIT);
  }

  @Test
  void memberWithoutALockManagerHoldsNone() {
    reports(ALICE, started("locks:0"));
    reports(BOB);
    assertThat(word(ALICE, BOB)).as("not looked yet").isEqualTo(Word.WAIT);
    reports(BOB, absent());
    assertThat(word(ALICE, BOB)).isEqualTo(Word.UNLOCKED);
    reports(BOB, started("locks:1"), done("locks:1", "stop", OcfExitCode.OK));
    assertThat(word(ALICE, BOB)).isEqualTo(Word.UNLOCKED);
  }

  @Test
  void nodeInTransitionIsAwaitedAndNotFenced() {
    reports(ALICE, started("locks:0"));
    reports.put(
        BOB,
        new NodeReport(
            1, List.of(absent()), List.of(starting()), new TreeMap<>(), false, List.of()));
    assertThat(word(ALICE, BOB)).isEqualTo(Word.WAIT);

    reports(BOB, absent(), done("locks:1", "start", OcfExitCode.GENERIC_ERROR));
    assertThat(word(ALICE, BOB)).as("it never began").isEqualTo(Word.WAIT);
  }

  private static InFlight starting() {
    ResourceId locks = new ResourceId("locks:1");
    PlannedAction.Operation start =
        new PlannedAction.Operation(
            locks,
            new ResourceId("locks"),
            AgentRef.builtIn("dlm"),
            "start",
            BOB,
            Duration.ZERO,
            Duration.ofSeconds(90),
            false,
            OcfExitCode.OK,
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            Optional.empty(),
            Optional.empty(),
            0,
            false,
            Reason.of("test", "because the test says so"));
    return new InFlight("1", new Term(1), AT, start);
  }

  @Test
  void sameLockHolderContinuesRegardlessOfWhoAsksFirst() {
    reports(ALICE, started("locks:0"));
    reports(BOB, started("locks:1"));
    assertThat(word(BOB, ALICE)).as("alice is preferred").isEqualTo(Word.WAIT);
    assertThat(fenced(ALICE, BOB)).isEqualTo("fence/bob");
    assertThat(word(ALICE, BOB)).as("under way").isEqualTo(Word.WAIT);
    assertThat(word(BOB, ALICE)).as("to be fenced itself").isEqualTo(Word.WAIT);
  }

  @Test
  void lockManagersGetTimeToFindEachOther() {
    now = AT.plusSeconds(10);
    reports(ALICE, started("locks:0"));
    reports(BOB, started("locks:1"));
    assertThat(word(ALICE, BOB)).isEqualTo(Word.WAIT);
  }

  @Test
  void nodeInMaintenanceIsNotFenced() {
    reports(ALICE, started("locks:0"));
    reports(BOB, started("locks:1"));
    commit(
        new LedgerEntry.OverrideSet(
            AT,
            new OperatorOverride.NodeMaintenance(BOB, Optional.empty()),
            "root@alice",
            "a new Corosync"));
    assertThat(word(ALICE, BOB)).isEqualTo(Word.WAIT);
  }

  @Test
  void nodeWithMoreRunningResourcesWins() {
    reports(ALICE, started("locks:0"));
    reports(BOB, started("locks:1"), started("web"));
    assertThat(fenced(BOB, ALICE)).isEqualTo("fence/alice");
  }

  @Test
  void nodeWithAFailedLockManagerIsFenced() {
    reports(ALICE, started("locks:0"));
    reports(
        BOB,
        started("locks:1"),
        done("locks:1", "monitor", OcfExitCode.GENERIC_ERROR),
        started("web"));
    assertThat(fenced(ALICE, BOB)).isEqualTo("fence/bob");
  }

  @Test
  void unknownPeerIsRefused() {
    assertThat(ask(ALICE, new NodeName("node2")))
        .isInstanceOfSatisfying(
            CallResult.Refused.class,
            r -> assertThat(r.error().remedy()).contains("corosync.conf", "alice", "bob"));
    assertThat(ask(ALICE, ALICE)).isInstanceOf(CallResult.Refused.class);
  }
}
