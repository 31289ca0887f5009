package ha.core;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApplyRequest;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.WhatIfRequest;
import ha.core.api.ApiHandler;
import ha.core.api.config.ApplyHandler;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.membership.agreement.AgreementConfig;
import ha.membership.agreement.AgreementEffect;
import ha.membership.agreement.AgreementEvent;
import ha.membership.agreement.Build;
import ha.membership.ledger.Electorate;
import ha.membership.ledger.PersistentState;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.plan.Plan;
import ha.model.yaml.YamlReader;
import ha.testing.Slow;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Even with thousands of resources, a request causes little work on the leader's heartbeat thread.
 * That thread neither parses configurations nor computes previews.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Slow
final class CallBudgetTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final int RESOURCES = 5000;
  private static final int TIMES = 3;

  /** Less than the smallest object for each resource. */
  private static final long CALL_BYTES = 16L * RESOURCES;

  private final Map<String, Optional<Definitions>> read = new HashMap<>();
  private final Meter meter = new Meter();
  private final Deque<CoreEvent> waiting = new ArrayDeque<>();
  private MonoTime mono = new MonoTime(1_000_000_000L);
  private Optional<ApiReply> answer = Optional.empty();
  private boolean stepping;
  private NodeCore core;

  private static String yaml(String more) {
    StringBuilder yaml = new StringBuilder("cluster: {name: big, fencing: false}\n");
    yaml.append("nodes: {alice: {links: [127.0.0.1]}}\nresources:\n");
    for (int i = 0; i < RESOURCES; i++) {
      yaml.append("  r").append(i).append(": {agent: dummy}\n");
    }
    return yaml.append(more).toString();
  }

  private Optional<Definitions> known(String yaml) {
    if (!read.containsKey(yaml)) {
      assertThat(stepping).as("the core reads definitions").isFalse();
      read.put(yaml, new YamlReader().read("big.yaml", yaml).definitions());
    }
    return read.getOrDefault(yaml, Optional.empty());
  }

  private Plan plan() {
    assertThat(stepping).as("the core plans for what might be").isFalse();
    return Plan.EMPTY;
  }

  @BeforeAll
  void leads() {
    String yaml = yaml("");
    Definitions definitions = known(yaml).orElseThrow();
    core =
        new NodeCore(
            AgreementConfig.of(
                ALICE,
                Build.of("test"),
                definitions.cluster(),
                Electorate.of(definitions),
                text -> known(text).map(Electorate::of),
                text -> known(text).map(d -> d.cluster().lease())),
            new Incarnation(1),
            PersistentState.fresh(new Incarnation(1)),
            (d, snapshot, at) -> Plan.EMPTY,
            this::known,
            new ApiHandler(
                (d, snapshot, at) -> plan(),
                new ApplyHandler((label, text) -> {
                  known(text);
                  return new YamlReader().read(label, text);
                })),
            new NodeCore.Seed(yaml, "root@alice"),
            mono,
            Instant.EPOCH);
    for (int i = 0; i < 100; i++) {
      mono = mono.plus(definitions.cluster().heartbeat().dividedBy(2));
      step(new CoreEvent.Tick());
    }
    assertThat(core.apiView().leading()).isPresent();
  }

  private void step(CoreEvent event) {
    waiting.add(event);
    while (!waiting.isEmpty()) {
      CoreEvent next = waiting.remove();
      stepping = true;
      var effects = meter.measured(next, () -> core.step(next, mono, Instant.EPOCH));
      stepping = false;
      effects.forEach(this::carryOut);
    }
  }

  private void carryOut(CoreEffect effect) {
    switch (effect) {
      case CoreEffect.RunOnWorker e -> waiting.add(e.work().get());
      case CoreEffect.OfAgreement(AgreementEffect.Persist e) ->
          waiting.add(new CoreEvent.ForAgreement(new AgreementEvent.Persisted(e.ticket())));
      case CoreEffect.AnswerLocally e ->
          waiting.add(new CoreEvent.LocalCallAnswered(e.number(), new ApiReply(200, "{}")));
      case CoreEffect.Answer e -> answer = Optional.of(e.reply());
      case CoreEffect ignored -> {}
    }
  }

  private static String body(Endpoint<?, ?> endpoint, int time) {
    if (endpoint.equals(Endpoints.APPLY)) {
      String more = "  more" + time + ": {agent: dummy}\n";
      return Json.text(new ApplyRequest("new.yaml", yaml(more), false, Optional.empty(), "test"));
    } else if (endpoint.equals(Endpoints.ORDER) || endpoint.equals(Endpoints.PREVIEW)) {
      return Json.text(
          new OrderRequest(new Order.StandbyOrder(ALICE, time % 2 == 0, Optional.empty(), "test")));
    } else if (endpoint.equals(Endpoints.WHAT_IF)) {
      return Json.text(new WhatIfRequest(List.of(ALICE)));
    }
    return "";
  }

  static Stream<Endpoint<?, ?>> all() {
    return Endpoints.ALL.stream();
  }

  @ParameterizedTest
  @MethodSource("all")
  void callCostsTheCoreNextToNothing(Endpoint<?, ?> endpoint) {
    meter.bytes.clear();
    for (int time = 0; time < TIMES; time++) {
      answer = Optional.empty();
      String query = endpoint.equals(Endpoints.EXPLAIN) ? "resource=r17" : "";
      step(
          new CoreEvent.Called(
              time,
              new ApiCall(
                  endpoint.method().name(),
                  endpoint.path(),
                  query,
                  body(endpoint, time),
                  "root@alice")));
      assertThat(answer).isPresent();
    }
    meter.assertEachStepIsSmall();
    // Use the minimum, because the first call loads classes. Commits are not part of a call.
    meter.bytes.remove("ForAgreement");
    assertThat(meter.bytes)
        .isNotEmpty()
        .allSatisfy((event, steps) -> assertThat(steps.getMin()).as(event).isLessThan(CALL_BYTES));
  }
}
