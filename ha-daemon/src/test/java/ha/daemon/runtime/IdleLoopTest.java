package ha.daemon.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.core.NodeCore;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.daemon.runtime.loop.Loop;
import ha.daemon.runtime.loop.LoopTest;
import ha.membership.agreement.AgreementEffect;
import ha.membership.agreement.AgreementEvent;
import ha.membership.agreement.PeerMessage;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the loop of an idle single-node leader that receives heartbeats. */
class IdleLoopTest {
  private static final NodeName OTHER = new NodeName("bob");
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final String YAML =
      """
      cluster: {name: test, fencing: false}
      nodes:
        alice: {links: [127.0.0.1]}
      """;

  private final List<String> said = new CopyOnWriteArrayList<>();
  private final List<PeerMessage.Beat> beats = new CopyOnWriteArrayList<>();
  private final Loop loop =
      new Loop(Duration.ofMillis(50), this::nanos, Instant::now, this::ticked, this::carryOut);
  private Thread thread;
  private long paused;
  private volatile boolean calm;

  /** Holding this test's lock blocks the loop. */
  private synchronized long nanos() {
    return System.nanoTime() + paused;
  }

  private void ticked(NodeCore core, MonoTime now) {
    calm = core.mayAct(now) && core.controller().isSettled();
  }

  private void carryOut(CoreEffect effect) {
    switch (effect) {
      case CoreEffect.OfAgreement(AgreementEffect.Persist e) ->
          loop.post(new CoreEvent.ForAgreement(new AgreementEvent.Persisted(e.ticket())));
      case CoreEffect.OfAgreement(AgreementEffect.Beat e) -> beats.add(e.message());
      case CoreEffect.OfAgreement(AgreementEffect.Log e) -> said.add(e.sentence());
      case CoreEffect.RunOnWorker e -> loop.post(e.work().get());
      case CoreEffect ignored -> {}
    }
  }

  @BeforeEach
  void leads() {
    NodeCore core = LoopTest.core(YAML);
    thread =
        Thread.ofPlatform()
            .start(() -> {
              try {
                loop.run(core);
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
            });
    await().atMost(TIMEOUT).until(() -> calm);
  }

  @AfterEach
  void ends() throws InterruptedException {
    loop.stop();
    thread.join();
  }

  /** Any heartbeat works, so this replays the node's first one from an unknown sender. */
  private void hears() {
    loop.post(
        new CoreEvent.ForAgreement(
            new AgreementEvent.PeerMessageReceived(OTHER, new Incarnation(7), beats.getFirst())));
  }

  @Test
  void heartbeatThatDoesNotWakeTheLoopIsStillEchoed() {
    hears();

    await().atMost(TIMEOUT).until(() -> beats.getLast().echoes().containsKey(OTHER));
  }

  @Test
  void pauseIsDetectedDespiteQueuedHeartbeats() {
    said.clear();
    synchronized (this) {
      for (int i = 0; i < 30; i++) {
        paused += Duration.ofMillis(100).toNanos();
        hears();
      }
    }

    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(said).anyMatch(s -> s.contains("was paused for")));
  }
}
