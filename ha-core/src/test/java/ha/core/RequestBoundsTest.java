package ha.core;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.core.call.ApiReply;
import ha.core.controller.event.CoreEvent;
import ha.membership.agreement.AgreementEvent;
import ha.membership.ledger.DiskWrite;
import ha.membership.ledger.LedgerStore;
import ha.membership.ledger.LogEntry;
import ha.membership.ledger.MemoryDisk;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.Position;
import ha.model.limit.Bounds;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests and log entries that terminated daemons of earlier versions. */
final class RequestBoundsTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final Instant FAR = Instant.parse("+300000000-01-01T00:00:00Z");
  private static final LedgerEntry OVERSIZED =
      new LedgerEntry.OverrideSet(
          Instant.EPOCH,
          new OperatorOverride.ClusterMaintenance(Optional.of(FAR)),
          "una@alice",
          "x".repeat(1 << 20));

  private final Bus bus =
      new Bus(
          """
          cluster: {name: test, fencing: false}
          nodes: {alice: {links: [127.0.0.1]}}
          resources: {web: {agent: dummy}}
          """,
          List.of(ALICE));

  @BeforeEach
  void lead() {
    bus.pass(Duration.ofSeconds(5));
  }

  private ApiReply reply(Endpoint<?, ?> endpoint, String query, String body) {
    return bus.answers(bus.call(ALICE, endpoint, query, body)).getFirst();
  }

  private ApiReply reply(Order order) {
    return reply(Endpoints.ORDER, "", Json.text(new OrderRequest(order)));
  }

  private static String refusal(ApiReply reply) {
    assertThat(reply.status()).isEqualTo(ApiError.Kind.USAGE.httpStatus());
    return reply.read(ApiError.class).message();
  }

  private static Order standby(Optional<Instant> until, int reasonLength) {
    return new Order.StandbyOrder(ALICE, true, until, "x".repeat(reasonLength));
  }

  @Test
  void valuesOutOfBoundsAreRefusedByName() {
    Optional<Duration> huge = Optional.of(Duration.ofSeconds(Long.MAX_VALUE));

    assertThat(refusal(reply(standby(Optional.of(FAR), 0)))).startsWith("'until' is +300000000");
    assertThat(refusal(reply(standby(Optional.empty(), 1001))))
        .isEqualTo("'reason' has 1001 characters; the maximum is 1000");
    assertThat(refusal(reply(standby(Optional.empty(), 100_000)))).contains("request body");
    assertThat(refusal(reply(Endpoints.PROGRESS, "patience=-P110000D", ""))).contains("'patience'");
    assertThat(
            refusal(
                reply(new Order.MigrateOrder(new ResourceId("web"), Optional.empty(), huge, ""))))
        .contains("'within'");
    assertThat(bus.core(ALICE).controller().record().overrides()).isEmpty();
  }

  @Test
  void valuesAtTheBoundsAreAccepted() {
    assertThat(reply(standby(Optional.of(Bounds.EXPIRY.latest()), 1000)).succeeded()).isTrue();
  }

  @Test
  void theLeaderClampsAnEntryBeforeItIsWritten() {
    bus.step(ALICE, new CoreEvent.ForAgreement(new AgreementEvent.Append(1, List.of(OVERSIZED))));
    bus.settle();

    assertThat(Json.text(bus.writes)).contains("2200-01-01").hasSizeLessThan(20_000);
  }

  @Test
  void aLogWithAnOversizedEntryOpensAndIsApplied() throws IOException {
    MemoryDisk disk = new MemoryDisk();
    LedgerStore store = LedgerStore.open(disk, Instant.EPOCH);
    for (DiskWrite write : bus.writes) {
      store.perform(write);
    }
    Position last = bus.core(ALICE).controller().record().position();
    LogEntry old = new LogEntry(last.index() + 1, last.term(), OVERSIZED);
    store.perform(new DiskWrite.Append(List.of(old), old.index()));

    LedgerStore reopened = LedgerStore.open(disk, Instant.EPOCH);
    bus.boot(ALICE, reopened.incarnation(), reopened.durable());
    bus.pass(Duration.ofSeconds(5));

    assertThat(Json.text(reopened.durable().entries())).hasSizeLessThan(20_000);
    OverrideFact fact = bus.core(ALICE).controller().record().overrides().getFirst();
    assertThat(fact.override().expires()).contains(Bounds.EXPIRY.latest());
    assertThat(fact.reason()).hasSize(8192).endsWith("…");
  }
}
