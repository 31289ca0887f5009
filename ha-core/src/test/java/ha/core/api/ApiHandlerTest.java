package ha.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderAccepted;
import ha.api.OrderRequest;
import ha.api.PlanSummary;
import ha.api.ProgressPage;
import ha.core.api.config.ApplyHandler;
import ha.core.call.ApiCall;
import ha.core.call.ApiEffect;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.json.Json;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.yaml.YamlReader;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the handling of operator requests and new configurations. */
final class ApiHandlerTest extends HandlerScene {
  // ---- invalid requests ----------------------------------------------------------------------

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "null",
        "{}",
        "{\"order\":null}",
        "{\"order\":{\"type\":\"RestartOrder\"}}",
        "{\"order\":{\"type\":\"NoSuchOrder\"}}",
        "[1]",
        "{"
      })
  void malformedRequestIsAUsageError(String body) {
    assertThat(error(call(Endpoints.ORDER, "", body, leading())).kind()).isEqualTo(Kind.USAGE);
    assertThat(error(call(Endpoints.PREVIEW, "", body, leading())).kind()).isEqualTo(Kind.USAGE);
    assertThat(error(call(Endpoints.APPLY, "", body, leading())).kind()).isEqualTo(Kind.USAGE);
  }

  @Test
  void unknownQueryParameterIsNamedWithTheKnownOnes() {
    ApiError error = error(call(Endpoints.HISTORY, "resorce=web", "", leading()));

    assertThat(error.kind()).isEqualTo(Kind.USAGE);
    assertThat(error.message()).contains("resorce").contains("resource");
  }

  @Test
  void unknownPathIsNotFound() {
    ApiCall call = new ApiCall("GET", "/v1/none", "", "", "root@alice");

    assertThat(error(handler.call(1, call, this::leading, NOW)).kind()).isEqualTo(Kind.NOT_FOUND);
  }

  @Test
  void schedulerExceptionIsAnInternalErrorAndCommitsNothing() {
    ApiHandler broken =
        new ApiHandler(
            (definitions, snapshot, at) -> {
              throw new IllegalStateException("bug");
            },
            new ApplyHandler((label, yaml) -> new YamlReader().read(label, yaml)));
    String body =
        Json.text(new ApplyRequest("new.yaml", YAML + "# x\n", false, Optional.empty(), ""));
    ApiCall call = new ApiCall("POST", "/v1/config/apply", "", body, "root@alice");

    List<ApiEffect> effects =
        considered(broken, broken.call(1, call, this::leading, NOW), leading());

    assertThat(error(effects).kind()).isEqualTo(Kind.INTERNAL);
    assertThat(effects).noneMatch(ApiEffect.Commit.class::isInstance);
  }

  // ---- operator requests ---------------------------------------------------------------------

  @Test
  void requestsBecomeLogEntries() {
    assertThat(entries(new Order.StandbyOrder(BOB, true, Optional.empty(), "x")))
        .singleElement()
        .isEqualTo(
            new LedgerEntry.OverrideSet(
                AT, new OperatorOverride.Standby(BOB, Optional.empty()), "root@alice", "x"));
    assertThat(entries(new Order.MigrateOrder(WEB, Optional.of(BOB), Optional.empty(), "x")))
        .singleElement()
        .isEqualTo(
            new LedgerEntry.OverrideSet(
                AT,
                new OperatorOverride.Move(
                    WEB,
                    Optional.of(ALICE),
                    Optional.of(BOB),
                    Optional.of(AT.plus(Duration.ofMinutes(15)))),
                "root@alice",
                "x"));
    assertThat(entries(new Order.RestartOrder(WEB, ""))).hasSize(1);
    assertThat(entries(new Order.FenceOrder(BOB, FenceMode.REBOOT, "x"))).hasSize(1);
    assertThat(entries(new Order.CleanupOrder(Optional.of(WEB), Optional.empty(), "")))
        .singleElement()
        .isInstanceOf(LedgerEntry.FailuresCleared.class);
    assertThat(
            entries(
                new Order.MaintenanceOrder(
                    Optional.empty(), Optional.of(WEB), true, Optional.empty(), "")))
        .singleElement()
        .extracting(e -> ((LedgerEntry.OverrideSet) e).override())
        .isInstanceOf(OperatorOverride.Unmanaged.class);
  }

  @Test
  void targetRoleOverrideIsKeptOnlyIfItDiffersFromTheConfiguration() {
    assertThat(targetRole(Role.STOPPED)).hasSize(1);
    assertThat(targetRole(Role.UNPROMOTED)).hasSize(1);
    assertThat(targetRole(Role.STARTED)).isEmpty();

    var stopped = new OperatorOverride.TargetRole(WEB, Role.STOPPED, Optional.empty());
    commit(new LedgerEntry.OverrideSet(AT, stopped, "root@alice", ""));
    assertThat(targetRole(Role.STARTED))
        .singleElement()
        .isInstanceOf(LedgerEntry.OverrideLifted.class);
  }

  @Test
  void cloneOverrideIsAlsoLiftedUnderTheNameOfItsPrimitive() {
    activeConfig = read(YAML.replace("{agent: dummy}", "{agent: dummy, clone: {}}"));
    var stopped = new OperatorOverride.TargetRole(WEB, Role.STOPPED, Optional.empty());
    commit(new LedgerEntry.OverrideSet(AT, stopped, "root@alice", "of an older version"));

    assertThat(targetRole(Role.STARTED))
        .extracting(entry -> ((LedgerEntry.OverrideLifted) entry).key())
        .contains(stopped.key());
  }

  @Test
  void targetRoleOfCloneInstancesCountsAsConfigured() {
    activeConfig =
        read(YAML.replace("{agent: dummy}", "{agent: dummy, clone: {}, target-role: stopped}"));

    assertThat(targetRole(Role.STARTED)).hasSize(1);
    assertThat(targetRole(Role.STOPPED)).isEmpty();
  }

  private List<LedgerEntry> targetRole(Role role) {
    return entries(new Order.TargetRoleOrder(WEB, role, Optional.empty(), ""));
  }

  @Test
  void requestThatOnlyLiftsAnOverrideHasNoExpiry() {
    var end = Optional.of(AT.plusSeconds(60));
    Order start = new Order.TargetRoleOrder(WEB, Role.STARTED, end, "");
    Order off = new Order.MaintenanceOrder(Optional.of(BOB), Optional.empty(), false, end, "");

    for (Order order : List.of(start, off)) {
      ApiError error = error(order(order, leading()));

      assertThat(error.kind()).isEqualTo(Kind.USAGE);
      assertThat(error.message()).contains("--until");
    }
    assertThat(entries(new Order.TargetRoleOrder(WEB, Role.STOPPED, end, ""))).hasSize(1);
  }

  @Test
  void unknownNamesAreRefusedWithTheKnownOnes() {
    ApiError node =
        error(
            order(
                new Order.StandbyOrder(new NodeName("bobby"), true, Optional.empty(), ""),
                leading()));
    ApiError resource = error(order(new Order.RestartOrder(new ResourceId("wep"), ""), leading()));

    assertThat(node.kind()).isEqualTo(Kind.NOT_FOUND);
    assertThat(node.remedy()).contains("alice, bob, carol");
    assertThat(resource.kind()).isEqualTo(Kind.NOT_FOUND);
    assertThat(resource.remedy()).contains("web");
  }

  @Test
  void memberCannotBeConfirmedOff() {
    assertThat(error(order(new Order.FenceConfirmOrder(BOB, "I looked"), leading())).kind())
        .isEqualTo(Kind.REFUSED);
    assertThat(entries(new Order.FenceConfirmOrder(CAROL, "I looked"))).hasSize(1);
  }

  @Test
  void migrationToAnOfflineOrStandbyNodeIsRefused() {
    var toCarol = new Order.MigrateOrder(WEB, Optional.of(CAROL), Optional.empty(), "");
    assertThat(error(order(toCarol, leading())).kind()).isEqualTo(Kind.REFUSED);

    commit(
        new LedgerEntry.OverrideSet(
            AT, new OperatorOverride.Standby(BOB, Optional.empty()), "root@alice", ""));
    var toBob = new Order.MigrateOrder(WEB, Optional.of(BOB), Optional.empty(), "");
    assertThat(error(order(toBob, leading())).message())
        .contains("the node is offline, in standby or shutting down");
  }

  @Test
  void restartInMaintenanceSaysThatItWaits() {
    var maintenance = new OperatorOverride.ClusterMaintenance(Optional.empty());
    commit(new LedgerEntry.OverrideSet(AT, maintenance, "root@alice", ""));
    var commit = (ApiEffect.Commit) order(new Order.RestartOrder(WEB, ""), leading()).getFirst();

    assertThat(
            answer(handler.recorded(commit.token(), true, "", record), OrderAccepted.class).text())
        .isEqualTo("web will restart only if maintenance mode ends within 15min");
  }

  @Test
  void requestIsAnsweredOnceAfterItsCommit() {
    List<ApiEffect> taken = order(new Order.RestartOrder(WEB, ""), leading());
    ApiEffect.Commit commit = (ApiEffect.Commit) taken.getFirst();
    assertThat(taken).hasSize(1);

    assertThat(
            answer(handler.recorded(commit.token(), true, "", record), OrderAccepted.class).text())
        .contains("web will restart");
    assertThat(handler.recorded(commit.token(), true, "", record)).isEmpty();
    assertThat(handler.leadershipEnded()).isEmpty();
  }

  @Test
  void uncommittedRequestFailsWithNoQuorum() {
    ApiEffect.Commit commit =
        (ApiEffect.Commit) order(new Order.RestartOrder(WEB, ""), leading()).getFirst();

    assertThat(error(handler.recorded(commit.token(), false, "not leading", record)).kind())
        .isEqualTo(Kind.NO_QUORUM);
  }

  @Test
  void endOfMaintenanceReportsADaemonThatIsStillStopped() {
    Order on =
        new Order.MaintenanceOrder(
            Optional.of(BOB), Optional.empty(), true, Optional.of(AT.plusSeconds(900)), "");
    Order off =
        new Order.MaintenanceOrder(Optional.of(BOB), Optional.empty(), false, Optional.empty(), "");
    entries(on).forEach(this::commit);
    commit(new LedgerEntry.NodeKeeps(AT, BOB, new Incarnation(1), new TreeSet<>(Set.of(WEB))));
    commit(new LedgerEntry.NodeLeft(AT, BOB, new Incarnation(1)));

    var commit = (ApiEffect.Commit) order(off, leading()).getFirst();

    assertThat(
            answer(handler.recorded(commit.token(), true, "", record), OrderAccepted.class).text())
        .startsWith("bob is leaving maintenance mode; its daemon is still stopped");
  }

  @Test
  void lossOfLeadershipAnswersAllPendingCalls() {
    order(new Order.RestartOrder(WEB, ""), leading());
    call(Endpoints.PROGRESS, "patience=PT20S", "", leading());

    assertThat(handler.leadershipEnded()).hasSize(2);
    assertThat(handler.hasProgressPolls()).isFalse();
    assertThat(handler.leadershipEnded()).isEmpty();
  }

  @Test
  void previewChangesNothing() {
    String body =
        Json.text(new OrderRequest(new Order.StandbyOrder(ALICE, true, Optional.empty(), "")));

    List<ApiEffect> effects = call(Endpoints.PREVIEW, "", body, leading());

    assertThat(answer(effects, PlanSummary.class)).isNotNull();
    assertThat(effects).hasSize(1);
  }

  // ---- without a leader ----------------------------------------------------------------------

  @Test
  void requestsWithoutALeaderAreRefusedWithARemedy() {
    ApiError error = error(order(new Order.RestartOrder(WEB, ""), alone()));

    assertThat(error.kind()).isEqualTo(Kind.NO_QUORUM);
    assertThat(error.remedy()).isEqualTo("start bob");
  }

  @Test
  void withoutALeaderTheMissingNodeCanBeConfirmedOff() {
    Order confirm = new Order.FenceConfirmOrder(BOB, "I looked");
    // With three voters, a later leader would not learn of the confirmation.
    assertThat(doubt(confirm)).isEqualTo(Kind.NO_QUORUM);
    Order.LeadAloneOrder leadAlone = new Order.LeadAloneOrder(List.of(BOB), "I looked");
    assertThat(error(order(leadAlone, alone())).message())
        .contains("the voters are alice, bob, carol");

    activeConfig = read(YAML.replace("127.0.0.3]", "127.0.0.3], votes: 0"));
    assertThat(order(confirm, alone())).hasAtLeastOneElementOfType(ApiEffect.ConfirmNodeOff.class);
    assertThat(order(leadAlone, alone())).hasAtLeastOneElementOfType(ApiEffect.ForceQuorum.class);
  }

  /** A client that follows the progress of a confirmation does not get earlier events. */
  @Test
  void progressOfAFenceConfirmationOmitsEarlierEvents() {
    activeConfig = read(YAML.replace("127.0.0.3]", "127.0.0.3], votes: 0"));
    handler
        .feed()
        .add(
            new ProgressPage.ProgressEvent(
                AT, ProgressPage.Kind.DONE, Optional.of(WEB), Optional.of(ALICE), "old", ""));

    OrderAccepted word =
        answer(order(new Order.FenceConfirmOrder(BOB, "I looked"), alone()), OrderAccepted.class);

    assertThat(handler.feed().after(Optional.of(word.cursor())).events()).isEmpty();
  }

  @Test
  void withoutALeaderTheWrongNodeCannotBeConfirmedOff() {
    assertThat(doubt(new Order.FenceConfirmOrder(new NodeName("bobby"), "")))
        .isEqualTo(Kind.NOT_FOUND);
    assertThat(doubt(new Order.FenceConfirmOrder(ALICE, ""))).isEqualTo(Kind.REFUSED);
    assertThat(doubt(new Order.FenceConfirmOrder(CAROL, ""))).isEqualTo(Kind.REFUSED);
    assertThat(doubt(new Order.LeadAloneOrder(List.of(), ""))).isEqualTo(Kind.REFUSED);
  }

  private Kind doubt(Order order) {
    List<ApiEffect> effects = order(order, alone());
    assertThat(effects).hasSize(1);
    return error(effects).kind();
  }

  // ---- configuration -------------------------------------------------------------------------

  private List<ApiEffect> apply(String yaml, boolean dry, Optional<Long> base) {
    String body = Json.text(new ApplyRequest("new.yaml", yaml, dry, base, "because"));
    return call(Endpoints.APPLY, "", body, leading());
  }

  @Test
  void applyCommitsAndReturnsTheRevision() {
    String yaml = YAML.replace("agent: dummy}", "agent: dummy, stickiness: 5}");
    List<ApiEffect> taken = apply(yaml, false, Optional.of(1L));
    ApiEffect.Commit commit = (ApiEffect.Commit) taken.getFirst();

    assertThat(commit.entries())
        .containsExactly(new LedgerEntry.DefinitionsApplied(AT, yaml, "root@alice", "because"));
    commit.entries().forEach(this::commit);
    ApplyAnswer answer =
        answer(handler.recorded(commit.token(), true, "", record), ApplyAnswer.class);
    assertThat(answer.revision()).contains(2L);
    assertThat(answer.diff()).contains("+  web: {agent: dummy, stickiness: 5}");
  }

  @Test
  void dryRunOnlyShows() {
    ApplyAnswer answer =
        answer(apply(YAML.replace("web:", "www:"), true, Optional.empty()), ApplyAnswer.class);

    assertThat(answer.valid()).isTrue();
    assertThat(answer.revision()).isEmpty();
    assertThat(answer.diff()).contains("www");
  }

  /** The failures are cleared as soon as the new configuration is active. */
  @Test
  void previewStartsAFailedResourceOnceItIsFixed() {
    onAlice = List.of();
    for (NodeName node : List.of(ALICE, BOB)) {
      commit(
          new LedgerEntry.OperationFailed(
              AT,
              WEB,
              node,
              "start",
              Duration.ZERO,
              1,
              "no",
              true,
              Optional.empty(),
              Optional.empty()));
    }
    String mended = YAML.replace("agent: dummy}", "agent: dummy, with: {state: /run/web}}");

    assertThat(steps(YAML + "# the same\n")).doesNotContain("start web");
    assertThat(steps(mended)).contains("start web");
  }

  private List<String> steps(String yaml) {
    return answer(apply(yaml, true, Optional.empty()), ApplyAnswer.class).plan().steps().stream()
        .map(step -> step.action() + " " + step.subject())
        .toList();
  }

  @Test
  void sameDefinitionsAreNotCommittedAgain() {
    assertThat(answer(apply(YAML, false, Optional.empty()), ApplyAnswer.class).revision())
        .isEmpty();
  }

  @Test
  void applyBasedOnAnotherRevisionIsAConflict() {
    assertThat(error(apply(YAML, false, Optional.of(7L))).kind()).isEqualTo(Kind.CONFLICT);
  }

  @Test
  void invalidDefinitionsAreShownWithTheirFindings() {
    ApplyAnswer answer =
        answer(
            apply(YAML.replace("agent: dummy", "agnet: dummy"), false, Optional.empty()),
            ApplyAnswer.class);

    assertThat(answer.valid()).isFalse();
    assertThat(answer.findings()).isNotEmpty();
  }

  /** A removed node could not be fenced, so the cluster would wait for its resources forever. */
  @Test
  void nodeCannotBeRemovedUntilItIsConfirmedOff() {
    assertThat(error(apply(without("bob"), false, Optional.empty())))
        .satisfies(error -> {
          assertThat(error.kind()).isEqualTo(Kind.REFUSED);
          assertThat(error.remedy()).contains("on bob: systemctl disable --now had");
        });

    commit(new LedgerEntry.NodeLost(AT, CAROL, new Incarnation(1), "not heard"));
    assertThat(error(apply(without("carol"), false, Optional.empty())).remedy())
        .contains("hactl fence confirm carol");

    commit(new LedgerEntry.FenceConfirmed(AT, CAROL, new Incarnation(1), "pdu", "cluster", "off"));
    assertThat(answer(apply(without("carol"), true, Optional.empty()), ApplyAnswer.class).valid())
        .isTrue();

    assertThat(error(apply(without("(bob|carol)"), false, Optional.empty())).remedy())
        .as("with bob stopped as well alice would be left without quorum")
        .startsWith("first remove only carol,");
  }

  private static String without(String node) {
    return YAML.replaceAll("  " + node + ": .*\n", "");
  }

  /** Stopping all daemons would otherwise stop all resources. */
  @Test
  void changedLinksSuggestARestartInMaintenanceMode() {
    String moved = YAML.replace("127.0.0.2", "127.0.0.9");

    assertThat(answer(apply(moved, true, Optional.empty()), ApplyAnswer.class).findings())
        .anySatisfy(finding -> {
          assertThat(finding.message()).contains("the new links of bob");
          assertThat(finding.fix())
              .startsWith("run 'hactl maintenance on")
              .contains("stop it last on the nodes that run no resources");
        });
  }
}
