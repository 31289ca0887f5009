package ha.daemon.runtime.loop;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.core.NodeCore;
import ha.core.api.ApiHandler;
import ha.core.api.config.ApplyHandler;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.controller.event.CoreEffect;
import ha.daemon.runtime.Bootstrap;
import ha.daemon.runtime.config.ConfigLoader;
import ha.membership.agreement.AgreementEffect;
import ha.membership.ledger.PersistentState;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.plan.Plan;
import ha.model.yaml.YamlReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The one thread that owns the core. */
public class LoopTest {
  private static final Duration TICK = Duration.ofMillis(100);
  private static final NodeName ALICE = new NodeName("alice");
  private static final String YAML =
      """
      cluster: {name: test}
      nodes:
        alice: {links: [127.0.0.1], fence: [pdu]}
        bob: {links: [127.0.0.2], fence: [pdu]}
      fence-devices:
        pdu: {agent: fence_dummy}
      """;

  private long paused;
  private final List<CoreEffect> effects = new ArrayList<>();
  private final Loop loop =
      new Loop(
          TICK, () -> System.nanoTime() + paused, Instant::now, (core, now) -> {}, this::carryOut);
  private int beats;
  private int afterPause = -1;

  /** A core for alice, with an empty log and empty plans. */
  public static NodeCore core(String yaml) {
    Definitions definitions = new YamlReader().read("test", yaml).definitions().orElseThrow();
    return new NodeCore(
        Bootstrap.agreement(ALICE, definitions),
        new Incarnation(1),
        PersistentState.fresh(new Incarnation(1)),
        (d, snapshot, at) -> Plan.EMPTY,
        ConfigLoader::recorded,
        new ApiHandler(
            (d, snapshot, at) -> Plan.EMPTY,
            new ApplyHandler((label, text) -> new YamlReader().read(label, text))),
        new NodeCore.Seed(yaml, "root@alice"),
        new MonoTime(System.nanoTime()),
        Instant.now());
  }

  /** Simulates a pause after the first response. Another request arrives during the pause. */
  private void carryOut(CoreEffect effect) {
    effects.add(effect);
    if (effect instanceof CoreEffect.OfAgreement(AgreementEffect.Beat _) && ++beats == 2) {
      ask();
    } else if (effect instanceof CoreEffect.Answer && afterPause >= 0) {
      loop.stop();
    } else if (effect instanceof CoreEffect.Answer) {
      afterPause = effects.size();
      ask();
      paused += TICK.multipliedBy(4).toNanos();
    }
  }

  /** Sends a request that the core answers directly. */
  private void ask() {
    var _ = loop.call(new ApiCall("GET", "/v1/none", "", "", "root@alice"));
  }

  /** Messages that arrived during a pause must be processed before timeouts are checked. */
  @Test
  void messagesQueuedDuringAPauseAreHandledBeforeTimeouts() throws Exception {
    loop.run(core(YAML));
    List<CoreEffect> later = effects.subList(afterPause, effects.size());
    assertThat(later)
        .filteredOn(e ->
            e instanceof CoreEffect.OfAgreement(AgreementEffect.Beat _)
                || e instanceof CoreEffect.Answer)
        .first()
        .as("what comes of the first event after the pause")
        .isInstanceOf(CoreEffect.Answer.class);
  }

  /** The API does not close before those who asked have an answer. */
  @Test
  void pendingCallsAreAnsweredWhenTheLoopEnds() throws Exception {
    CompletableFuture<ApiReply> waiting =
        loop.call(
            new ApiCall(
                Endpoints.PROGRESS.method().name(),
                Endpoints.PROGRESS.path(),
                "patience=PT20S",
                "",
                "root@alice"));
    loop.stop();
    loop.run(core(YAML));
    assertThat(waiting).isCompletedWithValueMatching(reply -> reply.status() == 503);
  }
}
