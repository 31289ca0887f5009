package ha.core.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import ha.api.Endpoints;
import ha.api.StatusProblem;
import ha.core.api.status.PlanProblems;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Removal;
import ha.model.message.Code;
import ha.policy.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The status and hactl explain report why failures ban a resource, and how to lift the ban. */
final class FailureBansTest extends HandlerScene {
  private void fencedBecauseOfWeb(NodeName node) {
    commit(
        new LedgerEntry.FailureCausedFence(
            AT, WEB, node, new Incarnation(0), "stop", Duration.ZERO, 1, "storage is away"));
  }

  private List<String> problems() {
    onAlice = List.of();
    commit(new LedgerEntry.NodeLeft(AT, CAROL, new Incarnation(1)));
    plan = leading().planInputs(activeConfig.orElseThrow()).decide(Scheduler::decide);
    return new PlanProblems(plan, record, AT)
        .all().stream().map(p -> p.text() + " | " + p.remedy()).toList();
  }

  private String explanation() {
    return reply(call(Endpoints.EXPLAIN, "resource=web", "", leading())).body();
  }

  @Test
  void failureThatCausedFences() {
    fencedBecauseOfWeb(ALICE);
    fencedBecauseOfWeb(BOB);

    assertThat(problems())
        .singleElement()
        .asString()
        .startsWith(
            "web is not running: it failed on alice, bob, and its failed stop"
                + " required fencing: storage is away")
        .endsWith("hactl cleanup web");
    assertThat(explanation()).contains("required fencing", "hactl cleanup web --node bob");
  }

  @Test
  void combinedProblemHasCodeFieldsAndFix() {
    fencedBecauseOfWeb(ALICE);
    fencedBecauseOfWeb(BOB);
    var _ = problems();

    StatusProblem problem = new PlanProblems(plan, record, AT).all().getFirst();

    assertThat(problem.code()).contains(new Code("resource-down-after-failures"));
    assertThat(problem.fields())
        .containsOnly(
            entry("resource", "web"),
            entry("nodes", "alice,bob"),
            entry("reason", "storage is away"),
            entry("exclusions", "carol=node"));
    assertThat(problem.fixes().getFirst().command()).containsExactly("hactl", "cleanup", "web");
    assertThat(problem.needsAction()).contains(true);
  }

  @Test
  void cloneIsReportedOnce() {
    activeConfig = read(YAML.replace("{agent: dummy}", "{agent: dummy, clone: {}}"));
    fencedBecauseOfWeb(BOB);

    assertThat(problems())
        .singleElement()
        .asString()
        .startsWith("web failed on bob, and its failed stop");
  }

  @Test
  void crashLoopNamesTheOption() {
    commit(
        new LedgerEntry.OperationFailed(
            AT,
            WEB,
            BOB,
            "monitor",
            Duration.ofSeconds(10),
            7,
            "died",
            false,
            Optional.of(AT.plusSeconds(10)),
            Optional.of(3)));

    assertThat(problems()).singleElement().asString().contains("migration-threshold' is not set");
    assertThat(explanation()).contains("migration-threshold' is not set");
  }

  @Test
  void onlyAPersonOrARemovalLiftsTheBanAfterAFence() {
    fencedBecauseOfWeb(BOB);
    commit(
        new LedgerEntry.FailuresCleared(AT, WEB, Optional.empty(), LedgerEntry.CLUSTER, "expired"));
    commit(new LedgerEntry.NodeLeft(AT, BOB, new Incarnation(1)));
    assertThat(record.failures()).hasSize(1);

    commit(
        new LedgerEntry.DefinitionsApplied(
            AT, "", "root", "", List.of(new Removal(List.of(WEB), List.of()))));
    assertThat(record.failures()).isEmpty();
  }
}
