package ha.core;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.model.NodeName;
import ha.model.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A repaired link delivers a request that its sender has long reported as failed. */
final class DelayedRequestTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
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

  @Test
  void itDoesNotOverwriteANewerConfiguration() {
    Bus bus = new Bus(YAML, List.of(ALICE, BOB, new NodeName("carol")));
    bus.pass(Duration.ofSeconds(5));
    assertThat(bus.passedOn(BOB, ALICE, apply(BOB, "first")))
        .singleElement()
        .matches(ApiReply::succeeded);
    bus.silent.add(BOB);
    bus.pass(Duration.ofSeconds(10));
    assertThat(bus.answers(bus.call(ALICE, apply(ALICE, "newer"))))
        .singleElement()
        .matches(ApiReply::succeeded);

    var _ = bus.passedOn(BOB, ALICE, apply(BOB, "delayed"));

    assertThat(bus.core(ALICE).controller().record().revision().orElseThrow().yaml())
        .contains("newer");
  }

  @Test
  void itIsDroppedAlsoAfterItsSenderHasRejoined() {
    Bus bus = new Bus(YAML, List.of(ALICE, BOB, new NodeName("carol")));
    bus.pass(Duration.ofSeconds(5));
    CoreEffect.ForwardCall delayed =
        bus
            .effects(
                BOB,
                new CoreEvent.Called(bus.call(BOB, apply(BOB, "first")), apply(BOB, "delayed")))
            .stream()
            .filter(CoreEffect.ForwardCall.class::isInstance)
            .map(CoreEffect.ForwardCall.class::cast)
            .findFirst()
            .orElseThrow();
    bus.silent.add(ALICE);
    bus.silent.add(BOB);
    bus.pass(Duration.ofSeconds(10));
    bus.silent.clear();
    bus.pass(Duration.ofSeconds(10));
    assertThat(bus.answers(bus.call(BOB, apply(BOB, "newer"))))
        .singleElement()
        .matches(ApiReply::succeeded);

    bus.step(
        ALICE,
        new CoreEvent.CallForwarded(
            BOB, delayed.number(), delayed.call(), Optional.of(delayed.term())));
    bus.settle();

    assertThat(bus.core(ALICE).controller().record().revision().orElseThrow().yaml())
        .contains("newer");
  }

  private static ApiCall apply(NodeName at, String resource) {
    String yaml = YAML + "resources: {" + resource + ": {agent: dummy}}\n";
    return ApiCall.to(
        Endpoints.APPLY,
        Json.text(new ApplyRequest("ha.yaml", yaml, false, Optional.empty(), "")),
        "root@" + at);
  }
}
