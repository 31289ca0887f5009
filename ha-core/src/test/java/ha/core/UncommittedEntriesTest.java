package ha.core;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError;
import ha.api.ConsoleMessages.ConsoleSwitch;
import ha.api.ConsoleMessages.TokenCreation;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.FencePeerRequest;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.RequestError;
import ha.api.TokenSecret;
import ha.core.call.ApiReply;
import ha.core.call.DaemonError;
import ha.core.controller.event.CoreEvent;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.AccessRole;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.OutdatedCause;
import ha.model.message.Coded;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Decisions that the leader makes while it has not committed an earlier one. */
final class UncommittedEntriesTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final ResourceId DISK = new ResourceId("disk");
  private static final String YAML =
      """
      cluster: {name: test, detection: 10s}
      nodes:
        alice: {links: [127.0.0.1], fence: [pdu]}
        bob: {links: [127.0.0.2], fence: [pdu]}
      fence-devices:
        pdu: {agent: fence_dummy}
      resources:
        disk: {agent: drbd, with: {resource: disk}, promotable: {notify: true}}
        logs: {agent: drbd, with: {resource: logs}, promotable: {notify: true}}
        web: {agent: dummy}
      """;

  private final Bus bus = new Bus(YAML, List.of(ALICE, BOB));

  UncommittedEntriesTest() {
    bus.pass(Duration.ofSeconds(30));
    assertThat(bus.leader()).isEqualTo(ALICE);
  }

  private void disconnect() {
    bus.silent.add(BOB);
  }

  private void reconnect() {
    Term term = record().term();
    bus.silent.clear();
    bus.pass(Duration.ofSeconds(5));
    assertThat(record().term()).isEqualTo(term);
  }

  private ClusterRecord record() {
    return bus.core(ALICE).controller().record();
  }

  private long send(Endpoint<?, ?> endpoint, Record request) {
    return bus.call(ALICE, endpoint, "", Json.text(request));
  }

  private long standby(boolean on, Optional<Instant> until) {
    return send(Endpoints.ORDER, new OrderRequest(new Order.StandbyOrder(BOB, on, until, "")));
  }

  private long markOutdated(String volume, NodeName node) {
    return send(
        Endpoints.FENCE_PEER,
        new FencePeerRequest(
            Optional.of(volume),
            node,
            Optional.empty(),
            Optional.empty(),
            Optional.of(OutdatedCause.DISK_NOT_CURRENT)));
  }

  private long createToken() {
    TokenSecret secret = TokenSecret.generate();
    return send(
        Endpoints.CREATE_TOKEN,
        new TokenCreation(
            "anna", AccessRole.VIEWER, secret.id(), secret.hash(), now().plusSeconds(600), ""));
  }

  private Instant now() {
    return bus.core(ALICE).apiView().at();
  }

  private void assertRefused(long call, Coded code) {
    assertThat(bus.answers(call))
        .singleElement()
        .matches(reply -> !reply.succeeded() && reply.read(ApiError.class).is(code));
  }

  @Test
  void anAttributeChangesBackDuringAShortOutage() {
    bus.step(ALICE, new CoreEvent.AttributeSet("uplink", Optional.of("up")));
    bus.settle();
    disconnect();
    for (String value : List.of("lost", "up")) {
      bus.step(ALICE, new CoreEvent.AttributeSet("uplink", Optional.of(value)));
      bus.pass(Duration.ofSeconds(1));
    }
    reconnect();

    assertThat(record().attributes().get(ALICE)).containsEntry("uplink", "up");
  }

  @Test
  void aStandbyCanBeUndoneBeforeItsCommit() {
    disconnect();
    standby(true, Optional.empty());
    long undo = standby(false, Optional.empty());
    assertThat(bus.answers(bus.call(ALICE, Endpoints.STATUS, "", "")))
        .as("queries do not wait")
        .hasSize(1);
    reconnect();

    assertThat(bus.answers(undo)).singleElement().matches(ApiReply::succeeded);
    assertThat(record().overrides()).isEmpty();
  }

  @Test
  void aWaitingRequestIsAnsweredWhenTheTermEnds() {
    disconnect();
    standby(true, Optional.empty());
    long undo = standby(false, Optional.empty());
    bus.pass(Duration.ofSeconds(15));

    assertRefused(undo, RequestError.LEADER_CHANGED);
  }

  @Test
  void theExpiryOfAnOverrideDoesNotLiftItsSuccessor() {
    standby(true, Optional.of(now().plusSeconds(1)));
    disconnect();
    standby(true, Optional.empty());
    bus.pass(Duration.ofSeconds(2));
    reconnect();

    assertThat(record().override("standby/bob")).isPresent();
  }

  @Test
  void anEvacuationDoesNotOvertakeARequest() {
    disconnect();
    standby(true, Optional.empty());
    var move =
        new OperatorOverride.Move(
            new ResourceId("web"), Optional.of(ALICE), Optional.of(BOB), Optional.empty());
    LedgerEntry entry = new LedgerEntry.OverrideSet(now(), move, LedgerEntry.CLUSTER, "");
    bus.step(ALICE, new CoreEvent.EvacuationDecided(record(), List.of(entry)));

    assertThat(bus.core(ALICE).agreement().uncommittedView()).isNotEmpty().doesNotContain(entry);
  }

  @Test
  void aReplicaWithAnUncommittedMarkCannotMarkItsPeer() {
    disconnect();
    markOutdated("disk", ALICE);
    long second = markOutdated("disk", BOB);
    reconnect();

    assertThat(record().outdatedReplicas(DISK)).containsOnlyKeys(ALICE);
    assertRefused(second, RequestError.FENCE_PEER_REFUSED);
  }

  @Test
  void theMarksOfDifferentVolumesDoNotWaitForEachOther() {
    disconnect();
    markOutdated("disk", BOB);
    markOutdated("logs", BOB);

    assertThat(bus.core(ALICE).agreement().uncommittedView())
        .filteredOn(LedgerEntry.OverrideSet.class::isInstance)
        .hasSize(2);
  }

  @Test
  void aTokenDoesNotReplaceAnUncommittedOne() {
    disconnect();
    createToken();
    long second = createToken();
    reconnect();

    assertRefused(second, DaemonError.TOKEN_EXISTS);
  }

  @Test
  void theConsoleCanBeDisabledAgainBeforeTheCommit() {
    disconnect();
    send(Endpoints.ENABLE_CONSOLE, new ConsoleSwitch(true, ""));
    send(Endpoints.ENABLE_CONSOLE, new ConsoleSwitch(false, ""));
    reconnect();

    assertThat(record().consoleAccess().enabled()).isFalse();
  }
}
