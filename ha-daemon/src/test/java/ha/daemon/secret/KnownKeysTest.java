package ha.daemon.secret;

import static ha.daemon.secret.Wires.ALICE;
import static ha.daemon.secret.Wires.BOB;
import static ha.daemon.secret.Wires.CAROL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.KeyAcceptance;
import ha.membership.agreement.PeerMessage;
import ha.membership.ledger.LedgerSnapshot;
import ha.membership.ledger.LogEntry;
import ha.membership.ledger.MembershipRecord;
import ha.membership.links.KnownKeys;
import ha.membership.links.NodeKey;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.json.Json;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Position;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests bob's knowledge of the node keys, and which data he accepts from the witness carol. */
class KnownKeysTest {
  private static final NodeKey FRESH = new NodeKey("B".repeat(42) + "A");
  private static final Term TERM = new Term(3);
  private static final Position BEFORE = new Position(TERM, 4);

  @TempDir private Path root;
  private final HeardNodes atBob = new HeardNodes();

  private NodeKeys begin(NodeName node, HeardNodes heard) {
    NodeKeys keys = heard.of(node, root);
    keys.witnesses(Set.of(CAROL));
    return keys;
  }

  private NodeKey key(NodeName node) {
    return begin(node, new HeardNodes()).own().shown();
  }

  private NodeKeys bob() {
    NodeKeys bob = begin(BOB, atBob);

    bob.look();
    return bob;
  }

  @BeforeEach
  void allAreThere() {
    atBob.there.put(ALICE, key(ALICE));
    atBob.there.put(CAROL, key(CAROL));
  }

  @Test
  void keysArePinnedPermanently() throws Exception {

    bob();
    assertThat(atBob.required).isEqualTo(atBob.there);

    atBob.there.put(ALICE, FRESH);
    assertThat(bob().known().of(ALICE)).containsExactly(key(ALICE));
  }

  @Test
  void newKeyIsAcceptedOnlyForAnOfflineNode() throws Exception {
    NodeKeys bob = bob();
    KeyAcceptance wanted = new KeyAcceptance(ALICE, FRESH.text());
    assertThatThrownBy(() -> bob.accept(wanted, "root@bob"))
        .hasMessageContaining("is online with a different key");
    atBob.there.remove(ALICE);
    assertThatThrownBy(() -> bob.accept(new KeyAcceptance(ALICE, "abc"), "root@bob"))
        .hasMessageContaining("43 characters");
    bob.accept(wanted, "root@bob");
    assertThat(atBob.required).containsEntry(ALICE, FRESH);
    assertThat(begin(BOB, atBob).known().present()).containsEntry(ALICE, FRESH);
  }

  @Test
  void missedKeysAreLearnedOnlyFromACurrentNodeThatIsNoWitness() throws Exception {
    NodeKeys bob = bob();
    KnownKeys former = bob.known();
    bob.told(CAROL, former.with(ALICE, FRESH));
    bob.told(new NodeName("unseen"), former.with(ALICE, FRESH));
    bob.look();
    assertThat(bob.known()).isEqualTo(former);

    bob.told(ALICE, former.with(CAROL, FRESH));
    bob.look();
    bob.told(ALICE, former);
    bob.look();
    assertThat(atBob.required).containsEntry(CAROL, FRESH);
  }

  @Test
  void firstMessageAfterConnectingIsNotLost() {
    atBob.there.remove(ALICE);
    NodeKeys bob = bob();

    atBob.there.put(ALICE, key(ALICE));
    bob.told(ALICE, KnownKeys.NONE.with(ALICE, FRESH).with(ALICE, key(ALICE)));
    bob.look();

    assertThat(bob.known().of(ALICE)).containsExactly(FRESH, key(ALICE));
  }

  private static LogEntry entry(long index, String yaml) {
    Instant at = Instant.ofEpochSecond(1, 123_456_789);
    return new LogEntry(index, TERM, new LedgerEntry.DefinitionsApplied(at, yaml, "root", ""));
  }

  /** A message from {@code leader} as the witness stores it. */
  private <M extends PeerMessage> M given(NodeName leader, M message, Class<M> type) {
    HeardNodes heard = new HeardNodes();
    heard.there.put(BOB, key(BOB));
    return Json.read(Json.bytes(begin(leader, heard).outgoing(CAROL, message)), type);
  }

  private List<LogEntry> given(NodeName leader, LogEntry... entries) {
    PeerMessage.Append append = new PeerMessage.Append(TERM, BEFORE, List.of(entries), 0);
    return given(leader, append, PeerMessage.Append.class).entries();
  }

  private List<Long> doubted(
      Optional<LedgerSnapshot> snapshot, Position after, List<LogEntry> all) {
    PeerMessage heard = bob().incoming(CAROL, new PeerMessage.Fetched(TERM, snapshot, after, all));
    return ((PeerMessage.Fetched) heard).doubted().stream().map(Position::index).toList();
  }

  private List<Long> doubted(List<LogEntry> entries) {
    return doubted(Optional.empty(), BEFORE, entries);
  }

  @Test
  void entriesFromTheWitnessNeedALeadersAuthentication() throws Exception {
    List<LogEntry> kept = given(ALICE, entry(5, "one"), entry(6, "two"));
    assertThat(doubted(kept)).isEmpty();
    assertThat(doubted(given(BOB, entry(5, "own")))).isEmpty();

    LogEntry changed = entry(6, "other").with(kept.getLast().voucher());
    assertThat(doubted(List.of(kept.getFirst(), changed))).containsExactly(5L, 6L);
    assertThat(doubted(List.of(entry(5, "one")))).containsExactly(5L);
    assertThat(doubted(given(CAROL, entry(5, "hers")))).containsExactly(5L);
    assertThat(doubted(Optional.empty(), new Position(new Term(2), 4), kept)).containsExactly(5L);
  }

  @Test
  void authenticationStaysValidAfterTheLeadersKeyIsReplaced() throws Exception {
    List<LogEntry> kept = given(ALICE, entry(5, "one"));
    NodeKeys bob = bob();
    atBob.there.remove(ALICE);
    bob.accept(new KeyAcceptance(ALICE, FRESH.text()), "root@bob");
    assertThat(doubted(kept)).isEmpty();
  }

  @Test
  void modifiedSnapshotFromTheWitnessIsRejected() throws Exception {
    LedgerSnapshot made = new LedgerSnapshot(BEFORE, MembershipRecord.EMPTY, "{}");
    LedgerSnapshot kept =
        given(ALICE, new PeerMessage.Install(TERM, made, false), PeerMessage.Install.class)
            .snapshot();
    assertThat(doubted(Optional.of(kept), BEFORE, List.of())).isEmpty();
    LedgerSnapshot changed = new LedgerSnapshot(BEFORE, made.membership(), "{ }", kept.voucher());
    assertThat(doubted(Optional.of(changed), BEFORE, List.of())).containsExactly(4L);
  }
}
