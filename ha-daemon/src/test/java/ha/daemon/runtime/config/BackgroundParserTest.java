package ha.daemon.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.api.Here;
import ha.core.call.ApiReply;
import ha.core.controller.event.CoreEvent;
import ha.membership.agreement.AgreementEvent;
import ha.membership.agreement.PeerMessage;
import ha.membership.ledger.LogEntry;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Position;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class BackgroundParserTest {
  private static final NodeName BOB = new NodeName("bob");
  private static final Term TERM = new Term(1);

  private final Queue<CoreEvent> heard = new ConcurrentLinkedQueue<>();

  private static String definitions(int resources) {
    StringBuilder yaml = new StringBuilder("cluster: {name: read-first}\n");
    yaml.append("nodes: {alice: {links: [127.0.0.1]}}\nresources:\n");
    for (int i = 0; i < resources; i++) {
      yaml.append("  r").append(i).append(": {agent: dummy}\n");
    }
    return yaml.toString();
  }

  private static CoreEvent said(NodeName from, PeerMessage message) {
    return new CoreEvent.ForAgreement(
        new AgreementEvent.PeerMessageReceived(from, new Incarnation(1), message));
  }

  private static CoreEvent applied(String yaml) {
    var entry = new LedgerEntry.DefinitionsApplied(Instant.EPOCH, yaml, "root@bob", "");
    return said(
        BOB,
        new PeerMessage.Append(TERM, Position.START, List.of(new LogEntry(1, TERM, entry)), 0));
  }

  private static void awaitAnswer(CountDownLatch answered) {
    try {
      assertThat(answered.await(1, TimeUnit.MINUTES)).isTrue();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Parsing must not delay the responses from that node either. */
  @Test
  void configurationIsParsedBeforeDeliveryAndKeepsItsOrder() {
    String yaml = definitions(2000);
    CoreEvent applied = applied(yaml);
    CoreEvent after = said(BOB, new PeerMessage.Appended(TERM, 1));
    CoreEvent answer = new CoreEvent.CallAnswered(BOB, 1, ApiReply.ok(new Here(BOB)));
    CountDownLatch answered = new CountDownLatch(1);
    try (BackgroundParser first =
        new BackgroundParser(event -> {
          if (event.equals(applied)) {
            assertThat(ConfigLoader.isPrepared(yaml)).isTrue();
            awaitAnswer(answered);
          }
          heard.add(event);
        })) {
      first.take(BOB, applied);
      first.take(BOB, answer);
      answered.countDown();
      first.take(BOB, after);

      await().atMost(Duration.ofMinutes(1)).until(() -> heard.size() == 3);
      assertThat(heard).containsExactly(answer, applied, after);

      heard.clear();
      first.take(BOB, applied);
      assertThat(heard).as("what is known passes at once").containsExactly(applied);
    }
  }

  @Test
  void invalidConfigurationIsStillDelivered() {
    try (BackgroundParser first = new BackgroundParser(heard::add)) {
      first.take(BOB, applied("no: [definitions"));

      await().atMost(Duration.ofMinutes(1)).until(() -> heard.size() == 1);
    }
  }
}
