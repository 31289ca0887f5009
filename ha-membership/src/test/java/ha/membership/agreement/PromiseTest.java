package ha.membership.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import ha.membership.ledger.DiskWrite;
import ha.membership.ledger.LedgerSnapshot;
import ha.membership.ledger.LogEntry;
import ha.membership.ledger.MembershipRecord;
import ha.membership.ledger.Meta;
import ha.membership.ledger.PersistentState;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.definition.ClusterSettings;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Position;
import ha.model.snapshot.Standing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests carol's handling of proposals, message by message. */
final class PromiseTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final NodeName CAROL = new NodeName("carol");
  private static final Incarnation INCARNATION = new Incarnation(1);

  private static final Duration APPLIED_LEASE = Duration.ofSeconds(6);

  private Agreement carol = agreement(PersistentState.fresh(INCARNATION));
  private final List<AgreementEffect> effects = new ArrayList<>();
  private long millis;

  private static Agreement agreement(PersistentState held) {
    return new Agreement(
        AgreementConfig.of(
            CAROL,
            Build.of("test"),
            ClusterSettings.named("test"),
            World.electorate("alice", "bob", "carol"),
            World.reader(),
            _ -> Optional.of(APPLIED_LEASE)),
        INCARNATION,
        held,
        World::report,
        new MonoTime(0));
  }

  private void step(AgreementEvent event) {
    millis += 10;
    MonoTime now = new MonoTime(Duration.ofMillis(millis).toNanos());
    effects.addAll(carol.step(event, now, World.EPOCH));
  }

  private <T> List<T> sent(NodeName to, Class<T> type) {
    return effects.stream()
        .filter(AgreementEffect.Send.class::isInstance)
        .map(AgreementEffect.Send.class::cast)
        .filter(send -> send.to().equals(to) && type.isInstance(send.message()))
        .map(send -> type.cast(send.message()))
        .toList();
  }

  private long newestBeat() {
    return effects.stream()
        .filter(AgreementEffect.Beat.class::isInstance)
        .mapToLong(effect -> ((AgreementEffect.Beat) effect).message().seq())
        .max()
        .orElse(0);
  }

  /** Delivers heartbeats from alice and bob that report carol as reachable. */
  private void hear() {
    hear(ALICE, BOB);
  }

  private void hear(NodeName... peers) {
    step(new AgreementEvent.Tick());
    long seq = newestBeat();
    for (NodeName from : peers) {
      TreeMap<NodeName, PeerMessage.Echo> echoes =
          new TreeMap<>(Map.of(CAROL, new PeerMessage.Echo(INCARNATION, seq)));
      step(
          new AgreementEvent.PeerMessageReceived(
              from,
              INCARNATION,
              new PeerMessage.Beat(
                  seq,
                  Term.NONE,
                  Optional.empty(),
                  Incarnation.UNKNOWN,
                  PeerMessage.Role.FREE,
                  Position.START,
                  0,
                  0,
                  -1,
                  true,
                  false,
                  false,
                  Duration.ofNanos(-1),
                  Duration.ofMillis(800),
                  echoes,
                  new TreeSet<>(Set.of(CAROL)),
                  Optional.of(Build.of("test")),
                  Optional.empty())));
    }
  }

  private void propose(NodeName from, long term) {
    TreeMap<NodeName, Incarnation> members = new TreeMap<>();
    List.of(ALICE, BOB, CAROL).forEach(node -> members.put(node, INCARNATION));
    step(
        new AgreementEvent.PeerMessageReceived(
            from,
            INCARNATION,
            new PeerMessage.Propose(new Term(term), members, 5, false, Position.START)));
  }

  private AgreementEffect.Persist write() {
    return effects.stream()
        .filter(AgreementEffect.Persist.class::isInstance)
        .map(AgreementEffect.Persist.class::cast)
        .toList()
        .getLast();
  }

  @Test
  void nodeThatReusesAnOldIncarnationIsSentTheLatest() {
    hear();
    Incarnation newer = new Incarnation(7);
    step(new AgreementEvent.PeerMessageReceived(BOB, newer, new PeerMessage.Farewell(newer)));
    step(
        new AgreementEvent.PeerMessageReceived(
            BOB, INCARNATION, new PeerMessage.Farewell(INCARNATION)));

    assertThat(sent(BOB, PeerMessage.Outcast.class))
        .containsExactly(new PeerMessage.Outcast(INCARNATION, Standing.LOST, newer));
  }

  /** That incarnation made a promise before the entry was written, committed or not. */
  @Test
  void newerIncarnationIsKnownFromAnUncommittedEntry() {
    Incarnation newer = new Incarnation(7);
    TreeMap<NodeName, Incarnation> members = new TreeMap<>(Map.of(BOB, newer, CAROL, INCARNATION));
    LedgerEntry began = new LedgerEntry.TermBegan(World.EPOCH, new Term(2), BOB, members);
    List<LogEntry> entries = List.of(new LogEntry(1, new Term(2), began));
    carol =
        agreement(new PersistentState(Meta.fresh(INCARNATION), LedgerSnapshot.EMPTY, entries, 0));
    step(
        new AgreementEvent.PeerMessageReceived(
            BOB, INCARNATION, new PeerMessage.Farewell(INCARNATION)));

    assertThat(sent(BOB, PeerMessage.Outcast.class))
        .containsExactly(new PeerMessage.Outcast(INCARNATION, Standing.LOST, newer));
  }

  @Test
  void aRestartedNodeWaitsForTheLeaseOfAConfigurationThatMayBeCommitted() {
    Duration usual = ClusterSettings.named("test").lease();
    LedgerEntry applied =
        new LedgerEntry.DefinitionsApplied(World.EPOCH, "alice bob carol", "root", "");

    assertThat(waitForBob()).isPositive().isLessThanOrEqualTo(usual);
    assertThat(waitForBob(applied)).isBetween(APPLIED_LEASE.minus(usual), APPLIED_LEASE);
  }

  /** The lease time that a restarted carol reports when alice proposes a term without bob. */
  private Duration waitForBob(LedgerEntry... uncommitted) {
    Term term = new Term(2);
    TreeMap<NodeName, Incarnation> members =
        new TreeMap<>(Map.of(ALICE, INCARNATION, BOB, INCARNATION));
    List<LogEntry> entries = new ArrayList<>();
    entries.add(new LogEntry(1, term, new LedgerEntry.TermBegan(World.EPOCH, term, BOB, members)));
    for (LedgerEntry entry : uncommitted) {
      entries.add(new LogEntry(entries.size() + 1, term, entry));
    }
    carol =
        agreement(new PersistentState(Meta.fresh(INCARNATION), LedgerSnapshot.EMPTY, entries, 0));
    effects.clear();
    millis = 0;
    hear(ALICE);
    members = new TreeMap<>(Map.of(ALICE, INCARNATION, CAROL, INCARNATION));
    step(
        new AgreementEvent.PeerMessageReceived(
            ALICE,
            INCARNATION,
            new PeerMessage.Propose(new Term(4), members, 5, false, Position.START)));
    step(new AgreementEvent.Persisted(write().ticket()));
    return sent(ALICE, PeerMessage.Promise.class).getFirst().leases();
  }

  @Test
  void nextIncarnationExceedsAllKnownOnes() {
    Incarnation known = new Incarnation(World.EPOCH.toEpochMilli() + 1_000_000);
    step(
        new AgreementEvent.PeerMessageReceived(
            ALICE, INCARNATION, new PeerMessage.Outcast(INCARNATION, Standing.LOST, known)));
    step(new AgreementEvent.Persisted(write().ticket()));

    assertThat(carol.incarnation().newerThan(known)).isTrue();
  }

  @Test
  void aPromiseIsOnTheDiskBeforeItIsAnswered() {
    hear();
    propose(ALICE, 4);
    assertThat(sent(ALICE, PeerMessage.Promise.class)).isEmpty();
    AgreementEffect.Persist write = write();
    assertThat(((DiskWrite.SaveMeta) write.write()).meta().promised()).isEqualTo(new Term(4));
    step(new AgreementEvent.Persisted(write.ticket()));
    assertThat(sent(ALICE, PeerMessage.Promise.class)).hasSize(1);
  }

  /** Until then, the node must start no operation that its promise did not report. */
  @Test
  void promiseIsBindingUntilTheProposerIsLost() {
    hear();
    assertThat(carol.hasPromised()).isFalse();
    propose(ALICE, 4);
    assertThat(carol.hasPromised()).isTrue();
    step(new AgreementEvent.Persisted(write().ticket()));
    assertThat(carol.hasPromised()).isTrue();

    millis += 2000;
    step(new AgreementEvent.Tick());
    assertThat(carol.hasPromised()).isFalse();
  }

  @Test
  void aPromiseThatCannotBeWrittenIsNotGiven() {
    hear();
    propose(ALICE, 4);
    step(new AgreementEvent.PersistFailed(write().ticket(), "No space left on device"));
    hear();
    propose(ALICE, 4);
    assertThat(sent(ALICE, PeerMessage.Promise.class)).isEmpty();
    assertThat(carol.view().diskTrouble()).isPresent();
  }

  @Test
  void termIsPromisedToOnlyOneCandidate() {
    hear();
    propose(ALICE, 4);
    step(new AgreementEvent.Persisted(write().ticket()));
    propose(BOB, 4);
    propose(BOB, 3);
    assertThat(sent(BOB, PeerMessage.Promise.class)).isEmpty();
    assertThat(sent(BOB, PeerMessage.Refuse.class))
        .hasSize(2)
        .allMatch(refuse -> refuse.promised().equals(new Term(4)));
  }

  @Test
  void aRepeatedProposalIsAnsweredAgainTheSame() {
    hear();
    propose(ALICE, 4);
    propose(ALICE, 4);
    step(new AgreementEvent.Persisted(write().ticket()));
    propose(ALICE, 4);
    assertThat(sent(ALICE, PeerMessage.Promise.class)).hasSize(2);
    assertThat(sent(ALICE, PeerMessage.Refuse.class)).isEmpty();
  }

  @Test
  void aNewerTermIsPromisedAndEndsTheOlder() {
    hear();
    propose(ALICE, 4);
    step(new AgreementEvent.Persisted(write().ticket()));
    propose(BOB, 5);
    step(new AgreementEvent.Persisted(write().ticket()));
    assertThat(sent(BOB, PeerMessage.Promise.class)).hasSize(1);
    effects.clear();
    step(
        new AgreementEvent.PeerMessageReceived(
            ALICE, INCARNATION, new PeerMessage.Append(new Term(4), Position.START, List.of(), 0)));
    assertThat(sent(ALICE, PeerMessage.Appended.class)).isEmpty();
  }

  @Test
  void messageOfAnOlderIncarnationIsDropped() {
    hear();
    step(
        new AgreementEvent.PeerMessageReceived(
            ALICE, new Incarnation(7), new PeerMessage.Farewell(INCARNATION)));
    propose(ALICE, 4);
    assertThat(effects.stream().filter(AgreementEffect.Persist.class::isInstance)).isEmpty();
  }

  /** The entries may have been acknowledged, and the leader may crash before it resends them. */
  @Test
  void entriesAfterAKnownSnapshotAreKept() {
    List<LogEntry> entries = new ArrayList<>();
    for (int i = 1; i <= 3; i++) {
      entries.add(new LogEntry(i, new Term(2), World.note("entry " + i)));
    }
    carol =
        agreement(new PersistentState(Meta.fresh(INCARNATION), LedgerSnapshot.EMPTY, entries, 1));
    hear();
    propose(ALICE, 4);
    step(new AgreementEvent.Persisted(write().ticket()));
    LedgerSnapshot snapshot =
        new LedgerSnapshot(new Position(new Term(2), 2), MembershipRecord.EMPTY, "as of 2");
    step(
        new AgreementEvent.PeerMessageReceived(
            ALICE, INCARNATION, new PeerMessage.Install(new Term(4), snapshot, false)));

    assertThat(carol.view().commit()).isEqualTo(2);
    assertThat(carol.view().last().index()).isEqualTo(3);
  }
}
