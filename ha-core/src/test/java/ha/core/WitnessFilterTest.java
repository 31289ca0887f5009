package ha.core;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.core.api.Routes;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.controller.event.ControllerMessage;
import ha.core.controller.event.ControllerMessage.Change;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.membership.agreement.AgreementEvent;
import ha.membership.agreement.PeerMessage;
import ha.membership.ledger.DiskWrite;
import ha.membership.ledger.Voucher;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.definition.AccessRole;
import ha.model.json.Json;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Position;
import ha.model.snapshot.Standing;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two complete cores, and a witness that sends messages which it has no right to send. */
final class WitnessFilterTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final NodeName CAROL = new NodeName("carol");
  private static final Incarnation FIRST = new Incarnation(1);
  private static final String STANDBY =
      Json.text(new OrderRequest(new Order.StandbyOrder(BOB, true, Optional.empty(), "test")));

  private final Bus bus =
      new Bus(
          """
          cluster: {name: test}
          nodes:
            alice: {links: [127.0.0.1], fence: [pdu]}
            bob: {links: [127.0.0.2], fence: [pdu]}
            carol: {links: [127.0.0.3], kind: witness}
          fence-devices:
            pdu: {agent: fence_dummy}
          """,
          List.of(ALICE, BOB, CAROL));

  @BeforeEach
  void formed() {
    bus.pass(Duration.ofSeconds(5));
    assertThat(bus.leader()).isEqualTo(ALICE);
  }

  private ApiReply asked(NodeName at, Endpoint<?, ?> endpoint, String body) {
    return bus.answers(bus.call(at, endpoint, "", body)).getFirst();
  }

  private void carolSays(NodeName to, PeerMessage message) {
    bus.step(
        to,
        new CoreEvent.ForAgreement(new AgreementEvent.PeerMessageReceived(CAROL, FIRST, message)));
    bus.settle();
  }

  @Test
  void witnessAnswersQueriesAndRefusesChanges() {
    assertThat(asked(CAROL, Endpoints.STATUS, "").status()).isEqualTo(200);
    assertThat(asked(CAROL, Endpoints.CONFIG, "").body()).contains("kind: witness");
    for (Endpoint<?, ?> order :
        List.of(Endpoints.ORDER, Endpoints.RENEW_KEY, Endpoints.FENCE_PASSWORD)) {
      assertThat(asked(CAROL, order, STANDBY).body())
          .contains("carol is a witness", "on a node that is not a witness");
    }
    assertThat(asked(BOB, Endpoints.ORDER, STANDBY).status()).isEqualTo(200);
  }

  @Test
  void witnessForwardsOnlyViewerCallsOfItsOwnUsers() {
    for (Endpoint<?, ?> endpoint : Endpoints.ALL) {
      if (Routes.of(endpoint).role() != AccessRole.VIEWER) {
        assertThat(passedOn(endpoint, "root@carol")).contains("carol is a witness");
      }
      assertThat(passedOn(endpoint, "root@alice"))
          .contains("carol cannot forward a request of root@alice");
    }
    assertThat(bus.core(ALICE).controller().record().overrides()).isEmpty();
  }

  private String passedOn(Endpoint<?, ?> endpoint, String author) {
    ApiCall call =
        new ApiCall(endpoint.method().name(), endpoint.path(), "node=alice", STANDBY, author);
    return bus
        .effects(ALICE, new CoreEvent.CallForwarded(CAROL, 1, call, Optional.empty()))
        .stream()
        .filter(CoreEffect.ForwardAnswer.class::isInstance)
        .map(effect -> ((CoreEffect.ForwardAnswer) effect).reply().body())
        .findFirst()
        .orElse("is being done");
  }

  @Test
  void witnessCannotAnswerForTheLeader() {
    bus.silent.add(ALICE);
    long call = bus.call(BOB, Endpoints.STATUS, "", "");
    bus.step(BOB, new CoreEvent.CallAnswered(CAROL, call, new ApiReply(200, "{}")));
    assertThat(bus.answers(call)).isEmpty();
    bus.step(BOB, new CoreEvent.CallAnswered(ALICE, call, new ApiReply(200, "{}")));
    assertThat(bus.answers(call)).hasSize(1);
  }

  @Test
  void termProposedByTheWitnessIsRejected() {
    bus.silent.add(ALICE);
    bus.pass(Duration.ofMillis(900));
    Term far = new Term(1000);
    carolSays(
        BOB,
        new PeerMessage.Propose(
            far, new TreeMap<>(Map.of(BOB, FIRST, CAROL, FIRST)), 1, false, Position.START));
    assertThat(bus.core(BOB).agreement().term()).isNotEqualTo(far);
  }

  @Test
  void witnessCannotEndAMembersIncarnation() {
    carolSays(BOB, new PeerMessage.Outcast(FIRST, Standing.FENCED, FIRST));
    bus.pass(Duration.ofSeconds(3));
    assertThat(bus.core(BOB).incarnation()).isEqualTo(FIRST);
    assertThat(bus.core(ALICE).controller().record().node(BOB).standing())
        .isEqualTo(Standing.MEMBER);
  }

  @Test
  void attributeReportsOfTheWitnessAreIgnored() {
    List<Change> changes =
        List.of(
            new Change.AttributeOrdered(1, BOB, "score", Optional.of("1")),
            new Change.AttributeSet(2, "score", Optional.of("1")));
    Term term = bus.core(ALICE).controller().term();
    bus.step(
        ALICE,
        new CoreEvent.MessageReceived(CAROL, new ControllerMessage.Report(term, FIRST, changes)));
    bus.pass(Duration.ofSeconds(1));
    assertThat(Json.text(bus.core(ALICE).controller().record())).doesNotContain("score");
  }

  /** Bob is offline while alice writes. Then only bob and the witness remain. */
  private void onlyTheWitnessHasAnOrder() {
    bus.silent.add(BOB);
    bus.pass(Duration.ofSeconds(3));
    assertThat(asked(ALICE, Endpoints.ORDER, STANDBY).status()).isEqualTo(200);
    bus.silent.add(ALICE);
    bus.silent.remove(BOB);
    bus.pass(Duration.ofSeconds(10));
  }

  @Test
  void entriesStoredOnTheWitnessAreAccepted() {
    onlyTheWitnessHasAnOrder();
    assertThat(bus.core(BOB).controller().isLeading()).isTrue();
    assertThat(bus.core(BOB).controller().record().overrides()).hasSize(1);
  }

  @Test
  void entriesThatNoLeaderAuthenticatedAreRejected() {
    bus.edge =
        message ->
            message instanceof PeerMessage.Fetched f
                ? new PeerMessage.Fetched(
                    f.term(),
                    f.snapshot(),
                    f.after(),
                    f.entries(),
                    f.entries().stream().map(e -> e.position()).toList())
                : message;
    onlyTheWitnessHasAnOrder();
    assertThat(bus.core(BOB).controller().isLeading()).isFalse();
    assertThat(bus.core(BOB).controller().record().overrides()).isEmpty();
    assertThat(asked(BOB, Endpoints.STATUS, "").body())
        .contains("log entries that this node cannot authenticate");
  }

  @Test
  void witnessStoresTheLeadersSnapshotsAndCreatesNone() {
    Optional<Voucher> word = Optional.of(new Voucher(ALICE, new TreeMap<>()));
    bus.edge =
        message ->
            message instanceof PeerMessage.Install i
                ? new PeerMessage.Install(i.term(), i.snapshot().with(word), i.reset())
                : message;
    List<LedgerEntry> notes =
        IntStream.range(0, 510)
            .<LedgerEntry>mapToObj(
                i -> new LedgerEntry.Noted(Instant.EPOCH, "n", Optional.empty(), Optional.empty()))
            .toList();
    bus.step(ALICE, new CoreEvent.ForAgreement(new AgreementEvent.Append(999, notes)));
    bus.pass(Duration.ofSeconds(2));
    assertThat(bus.core(CAROL).agreement().view().entriesSinceSnapshot()).isLessThan(100);
    assertThat(bus.writes)
        .filteredOn(DiskWrite.Compact.class::isInstance)
        .extracting(write -> ((DiskWrite.Compact) write).snapshot().voucher())
        .containsExactlyInAnyOrder(Optional.empty(), Optional.empty(), word);
  }
}
