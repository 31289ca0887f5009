package ha.core.api.status;

import static org.assertj.core.api.Assertions.assertThat;

import ha.core.api.HandlerScene;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.ledger.LedgerEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AlertFailuresTest extends HandlerScene {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "mail: old",
        "agent: /bin/old, kinds: [error]",
        "webhook: 'https://example.org', template: '[\"old\"]'"
      })
  void aDeliverySurvivesARebootButNoChangeOfTheRecipient(String settings) {
    configure(settings);
    assertThat(AlertFailures.lastDelivery(leading())).isEmpty();

    delivered(ALICE, AT.minusSeconds(60));
    delivered(BOB, AT);
    delivered(CAROL, AT.plus(Duration.ofDays(1)));
    commit(
        new LedgerEntry.TermBegan(
            AT, new Term(2), BOB, new TreeMap<>(Map.of(BOB, new Incarnation(2)))));
    configure(settings);
    assertThat(AlertFailures.lastDelivery(leading())).contains(AT);

    configure(settings.replace("old", "new"));
    assertThat(AlertFailures.lastDelivery(leading())).isEmpty();
  }

  private void configure(String settings) {
    activeConfig = read(YAML + "alerts: {pager: {" + settings + "}}\n");
  }

  private void delivered(NodeName node, Instant at) {
    activeConfig
        .orElseThrow()
        .alerts()
        .forEach((name, recipient) ->
            commit(
                new LedgerEntry.AttributeChanged(
                    at,
                    node,
                    AlertFailures.deliveryAttribute(name),
                    Optional.of(AlertFailures.writeDelivery(at, recipient)),
                    "agent")));
  }
}
