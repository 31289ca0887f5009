package ha.core;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError;
import ha.api.ConsoleMessages.ConsoleSetting;
import ha.api.ConsoleMessages.ConsoleSwitch;
import ha.api.ConsoleMessages.TokenCreation;
import ha.api.ConsoleMessages.TokenInfo;
import ha.api.ConsoleMessages.TokenList;
import ha.api.ConsoleMessages.TokenRevocation;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.Queries;
import ha.api.TokenSecret;
import ha.core.call.ApiReply;
import ha.core.controller.event.CoreEffect;
import ha.membership.agreement.AgreementEffect;
import ha.membership.ledger.DiskWrite;
import ha.membership.ledger.LedgerStore;
import ha.membership.ledger.MemoryDisk;
import ha.model.NodeName;
import ha.model.definition.AccessRole;
import ha.model.json.Json;
import ha.model.ledger.ApiToken;
import ha.model.ledger.ClusterRecord;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the creation, replication and revocation of tokens on complete cores. */
final class TokenRequestsTest {
  private static final List<NodeName> NODES =
      Stream.of("alice", "bob", "carol").map(NodeName::new).toList();
  private static final String YAML =
      """
      cluster: {name: test}
      nodes:
        alice: {links: [127.0.0.1], fence: [pdu]}
        bob: {links: [127.0.0.2], fence: [pdu]}
        carol: {links: [127.0.0.3], fence: [pdu]}
      fence-devices:
        pdu: {agent: fence_dummy}
      """;
  private static final Instant UNTIL = Instant.parse("2026-01-02T00:00:00Z");

  private final Bus bus = new Bus(YAML, NODES);
  private final Map<NodeName, List<DiskWrite>> writes = new HashMap<>();
  private final NodeName follower;

  TokenRequestsTest() {
    bus.observer =
        (node, effect) -> {
          if (effect instanceof CoreEffect.OfAgreement(AgreementEffect.Persist persist)) {
            writes.computeIfAbsent(node, _ -> new ArrayList<>()).add(persist.write());
          }
        };
    bus.pass(Duration.ofSeconds(5));
    follower = bus.follower();
  }

  private ApiReply send(Endpoint<?, ?> endpoint, Record request) {
    return bus.answers(bus.call(follower, endpoint, "", Json.text(request))).getFirst();
  }

  private ApiReply create(String name, Instant until) {
    TokenSecret secret = TokenSecret.generate();
    return send(
        Endpoints.CREATE_TOKEN,
        new TokenCreation(name, AccessRole.OPERATOR, secret.id(), secret.hash(), until, "why"));
  }

  private ApiReply revoke(String name) {
    return send(Endpoints.REVOKE_TOKEN, new TokenRevocation(name, "lost"));
  }

  private List<String> accepted(NodeName node) {
    return bus.core(node).consoleAccess().tokens().stream().map(ApiToken::name).toList();
  }

  @Test
  void everyNodeKnowsTheTokensAndNoAnswerHasTheirHashes() {
    List<String> answers = new ArrayList<>(List.of(create("anna", UNTIL).body()));
    answers.add(create("carl", UNTIL).body());
    List<ApiToken> stored = bus.core(follower).consoleAccess().tokens();
    answers.add(revoke("carl").body());
    for (Endpoint<?, ?> endpoint : Endpoints.ALL) {
      if (endpoint.method() == Endpoint.Method.GET) {
        bus.answers(bus.call(follower, endpoint, "", "")).forEach(r -> answers.add(r.body()));
      }
    }

    assertThat(NODES).allSatisfy(node -> assertThat(accepted(node)).containsExactly("anna"));
    assertThat(stored).hasSize(2);
    for (ApiToken token : stored) {
      assertThat(answers + " " + bus.said + " " + token).doesNotContain(token.hash(), token.id());
    }
    ClusterRecord state = bus.core(bus.leader()).controller().record();
    assertThat(state.history())
        .map(event -> event.author() + ": " + event.text())
        .contains(
            "root@" + follower + ": token anna was created with the operator role: why",
            "root@" + follower + ": token carl was revoked: lost");
    assertThat(Json.read(Json.text(state), ClusterRecord.class).console())
        .as("in a snapshot")
        .isEqualTo(state.console());
  }

  @Test
  void nodeThatRestartsAloneKnowsTheLastChangeButCannotMakeOne() throws IOException {
    send(Endpoints.ENABLE_CONSOLE, new ConsoleSwitch(true, ""));
    create("anna", UNTIL);
    create("carl", UNTIL);
    assertThat(revoke("carl").succeeded()).isTrue();

    bus.silent.addAll(NODES);
    for (NodeName node : NODES) {
      MemoryDisk disk = new MemoryDisk();
      LedgerStore store = LedgerStore.open(disk, Instant.EPOCH);
      for (DiskWrite write : writes.getOrDefault(node, List.of())) {
        store.perform(write);
      }
      LedgerStore reopened = LedgerStore.open(disk, Instant.EPOCH);
      bus.boot(node, reopened.incarnation(), reopened.durable());
    }
    bus.pass(Duration.ofSeconds(1));

    assertThat(NODES).allSatisfy(node -> assertThat(accepted(node)).containsExactly("anna"));
    assertThat(bus.core(follower).consoleAccess().enabled()).isTrue();
    assertThat(send(Endpoints.TOKENS, new Queries.All()).read(TokenList.class).provisional())
        .isTrue();
    assertThat(revoke("anna").status()).isEqualTo(ApiError.Kind.NO_QUORUM.httpStatus());
  }

  @Test
  void invalidRequestsChangeNothing() {
    create("anna", UNTIL);
    ApiToken anna = bus.core(follower).consoleAccess().tokens().getFirst();

    assertThat(create("anna", UNTIL).body()).contains("token-exists");
    assertThat(create("root@alice", UNTIL).body()).contains("a token's name must");
    assertThat(create("", UNTIL).body()).contains("a token's name must");
    assertThat(create("old", Instant.parse("2025-01-01T00:00:00Z")).body()).contains("future");
    assertThat(revoke("nobody").body()).contains("no-such-token");
    Function<String, ApiReply> withHash =
        hash ->
            send(
                Endpoints.CREATE_TOKEN,
                new TokenCreation("twin", AccessRole.ADMIN, anna.id(), hash, UNTIL, ""));
    assertThat(withHash.apply("").body()).contains("SHA-256");
    assertThat(withHash.apply(anna.hash()).body()).contains("another token has this ID");
    assertThat(bus.core(follower).consoleAccess().tokens()).containsExactly(anna);
  }

  @Test
  void fullListStillLetsAnExpiredTokenBeReplaced() {
    for (int i = 0; i < 200; i++) {
      assertThat(create("t" + i, UNTIL).succeeded()).isTrue();
    }
    bus.stepClock(Duration.ofDays(2));
    Instant later = UNTIL.plus(Duration.ofDays(9));

    assertThat(create("another", later).body()).contains("too-many-tokens");
    assertThat(create("t0", later).read(TokenInfo.class).expires()).isEqualTo(later);
    assertThat(accepted(follower)).hasSize(200).doesNotHaveDuplicates();
  }

  @Test
  void enablingTwiceChangesNothing() {
    ConsoleSwitch on = new ConsoleSwitch(true, "");

    assertThat(send(Endpoints.ENABLE_CONSOLE, on))
        .isEqualTo(ApiReply.ok(new ConsoleSetting(true, true)));
    assertThat(send(Endpoints.ENABLE_CONSOLE, on))
        .isEqualTo(ApiReply.ok(new ConsoleSetting(true, false)));
  }
}
