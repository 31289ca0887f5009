package ha.core.api.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.ApplyRequest;
import ha.api.Order;
import ha.api.Refusal;
import ha.core.api.HandlerScene;
import ha.core.api.request.OperatorRequestHandler;
import ha.core.call.CallResult;
import ha.core.controller.state.InFlight;
import ha.model.Incarnation;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.AgentRef;
import ha.model.definition.Definitions;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.Removal;
import ha.model.plan.Decision;
import ha.model.plan.PlannedAction;
import ha.model.plan.Reason;
import ha.model.yaml.YamlReader;
import ha.policy.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ResourceChangesTest extends HandlerScene {
  private static final ResourceId WWW = new ResourceId("www");

  private CallResult request(String resource) throws Refusal {
    String yaml = YAML.replace("web: {agent: dummy}", resource);
    ApplyRequest request = new ApplyRequest("new.yaml", yaml, false, Optional.empty(), "");
    return new ApplyHandler(new YamlReader()::read)
        .handle(request, "root", leading(), Scheduler::decide);
  }

  private void apply(String resource) throws Refusal {
    ((CallResult.ToCommit) request(resource)).entries().forEach(this::commit);
    activeConfig = read(record.revision().orElseThrow().yaml());
  }

  private void bobLeavesAndKeepsWeb() {
    commit(new LedgerEntry.NodeKeeps(AT, BOB, new Incarnation(1), new TreeSet<>(Set.of(WEB))));
    commit(new LedgerEntry.NodeLeft(AT, BOB, new Incarnation(1)));
    members = Set.of(ALICE, CAROL);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          www: {agent: dummy}                    | removes or renames web
          web: {agent: dummy, clone: {}}         | moves web into a clone
          web: {agent: 'ocf:test:web'}           | changes the agent or the parameters of web
          web: {agent: dummy, with: {state: /x}} | changes the agent or the parameters of web
          """)
  void refusesToRedefineAResourceThatRunsWithoutItsDaemon(String resource, String change) {
    bobLeavesAndKeepsWeb();

    assertThatThrownBy(() -> request(resource))
        .isInstanceOf(Refusal.class)
        .hasMessageContainingAll(change, "still runs on bob");
  }

  @Test
  void refusesASecondNameForAResourceThatRunsWithoutItsDaemon() throws Refusal {
    String web = "web: {agent: dummy, with: {state: /x}}";
    apply(web);
    bobLeavesAndKeepsWeb();

    assertThatThrownBy(() -> request(web + "\n  www: {agent: dummy, with: {state: /x}}"))
        .isInstanceOf(Refusal.class)
        .hasMessageContaining("gives www the same agent and parameters as web");
    apply(web + "\n  www: {agent: dummy, with: {state: /y}}");
  }

  @Test
  void aRemovedResourceCanBeCleanedUp() throws Refusal {
    apply("www: {agent: dummy}");
    Order cleanup = new Order.CleanupOrder(Optional.of(WEB), Optional.empty(), "");

    assertThat(
            new OperatorRequestHandler(leading(), activeConfig.orElseThrow(), "root")
                .handle(cleanup)
                .entries())
        .singleElement()
        .isInstanceOfSatisfying(
            LedgerEntry.FailuresCleared.class,
            entry -> assertThat(entry.resource()).isEqualTo(WEB));
  }

  @Test
  void keptResourceMayMoveIntoAGroupAndIsNotStarted() throws Refusal {
    bobLeavesAndKeepsWeb();
    onAlice = List.of();

    apply("site: {group: {web: {agent: dummy}}}");

    assertThat(
            leading().planInputs(activeConfig.orElseThrow()).decide(Scheduler::decide).decisions())
        .extracting(Decision::kind)
        .containsOnly(Decision.Kind.REMAIN_STOPPED);
  }

  @Test
  void previewWarnsOfAStartThatWaitsForAMaintenance() {
    commit(
        new LedgerEntry.OverrideSet(
            AT, new OperatorOverride.NodeMaintenance(ALICE, Optional.empty()), "root", ""));
    Definitions next = read(YAML.replace("web:", "www:")).orElseThrow();

    assertThat(new ResourceChanges(leading(), activeConfig.orElseThrow(), next).warnings(next))
        .singleElement()
        .asString()
        .contains("www", "web is stopped on alice");
  }

  @Test
  void refusesToRenameAResourceDuringItsLiveMigration() {
    PlannedAction.Operation migration =
        new PlannedAction.Operation(
            WEB,
            WEB,
            AgentRef.builtIn("dummy"),
            "migrate_to",
            ALICE,
            Duration.ZERO,
            Duration.ofSeconds(20),
            false,
            0,
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            Optional.of(ALICE),
            Optional.of(BOB),
            0,
            false,
            Reason.of("test", ""));
    runningOnAlice = List.of(new InFlight("1", new Term(1), AT, migration));

    assertThatThrownBy(() -> request("www: {agent: dummy}"))
        .hasMessageContaining("renames web, which is being migrated");
  }

  @Test
  void recordsARename() throws Refusal {
    apply("www: {agent: dummy}");

    assertThat(record.removals()).containsExactly(new Removal(List.of(WEB), List.of(WWW)));
  }

  @Test
  void recordsARenameToANameThatExists() throws Refusal {
    apply("web: {agent: dummy, with: {state: /x}}\n  www: {agent: dummy, with: {state: /y}}");
    apply("web: {agent: dummy, with: {state: /y}}\n  www: {agent: dummy, with: {state: /x}}");

    assertThat(record.removals())
        .containsExactly(
            new Removal(List.of(WEB), List.of(WWW)), new Removal(List.of(WWW), List.of(WEB)));
  }

  @Test
  void resourceAddedLaterWaitsForOneThatIsStillActive() throws Refusal {
    apply("db: {agent: dummy}");
    apply("www: {agent: dummy}");

    assertThat(record.removals()).contains(new Removal(List.of(WEB), List.of(WWW)));
  }

  @Test
  void removalIsKeptWhileANodeIsLost() throws Refusal {
    apply("db: {agent: dummy}");
    onAlice = List.of();
    members = Set.of(ALICE, CAROL);
    apply("www: {agent: dummy}");

    assertThat(record.removals()).contains(new Removal(List.of(WEB), List.of(WWW)));
  }

  @Test
  void removalIsDroppedOnceNoNodeKnowsTheResource() throws Refusal {
    apply("www: {agent: dummy}");
    onAlice = List.of();
    apply("www: {agent: dummy, stickiness: 1}");

    assertThat(record.removals()).isEmpty();
  }
}
