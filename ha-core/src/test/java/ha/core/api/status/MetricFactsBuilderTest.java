package ha.core.api.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import ha.api.Endpoints;
import ha.api.MetricFacts;
import ha.api.MetricFacts.NodePreference;
import ha.core.api.HandlerScene;
import ha.core.api.Routes;
import ha.core.api.view.ApiView;
import ha.core.call.ApiCall;
import ha.model.DeviceId;
import ha.model.Role;
import ha.model.Score;
import ha.model.ledger.LedgerEntry;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class MetricFactsBuilderTest extends HandlerScene {
  private static final String DEFINED =
      """
      cluster: {name: test, fencing: false}
      nodes:
        alice: {links: [127.0.0.1, 127.0.1.1], votes: 2, attributes: {rack: a}}
        bob: {links: [127.0.0.2, 127.0.1.2]}
        carol: {links: [127.0.0.3, 127.0.1.3]}
      fence-devices:
        slots: {agent: disk, device: /dev/shared}
      resources:
        web: {agent: dummy, migration-threshold: 3, prefers: {bob: 100}}
      """;

  private MetricFacts facts(ApiView situation) {
    return answer(call(Endpoints.METRIC_FACTS, "", "", situation), MetricFacts.class);
  }

  @Test
  void tellsWhatIsDefined() {
    activeConfig = read(DEFINED);

    MetricFacts facts = facts(leading());

    assertThat(facts.cluster()).isEqualTo("test");
    assertThat(facts.fencing()).isFalse();
    assertThat(facts.addresses()).containsExactly("127.0.0.1", "127.0.1.1");
    assertThat(facts.thresholds()).containsEntry(WEB, new Score(3));
    assertThat(facts.fenceDisks()).containsEntry(new DeviceId("slots"), "/dev/shared");
    assertThat(facts.preferences())
        .extracting(NodePreference::node, NodePreference::resource, NodePreference::score)
        .containsExactly(tuple(Optional.of(BOB), "web", new Score(100)));
    assertThat(facts.preferences().getFirst().role()).isEqualTo(Optional.<Role>empty());
  }

  @Test
  void countsTheVotesOfThoseWhoAgree() {
    activeConfig = read(DEFINED);

    assertThat(facts(leading()).votes()).containsOnlyKeys(ALICE, BOB).containsEntry(ALICE, 2);
    assertThat(facts(alone()).votes()).containsOnlyKeys(ALICE);
  }

  @Test
  void attributesAreThoseOfDefinitionsAndAgentsOnly() {
    activeConfig = read(DEFINED);
    commit(new LedgerEntry.AttributeChanged(AT, ALICE, "ping", Optional.of("1000"), "agent"));
    commit(new LedgerEntry.AttributeChanged(AT, ALICE, "#watchdog", Optional.of("10"), "daemon"));

    assertThat(facts(leading()).attributes())
        .containsEntry(ALICE, new TreeMap<>(Map.of("rack", "a", "ping", "1000")));
  }

  @Test
  void areNeverAskedOfTheLeader() {
    ApiCall call = new ApiCall("GET", Endpoints.METRIC_FACTS.path(), "", "", "metrics@alice");

    assertThat(Routes.needsLeader(call)).isFalse();
  }
}
