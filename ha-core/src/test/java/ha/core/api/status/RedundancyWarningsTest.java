package ha.core.api.status;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.StatusProblem;
import ha.core.api.Ended;
import ha.core.api.HandlerScene;
import ha.model.Incarnation;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A cluster that would not survive the next failure is not reported as healthy. */
final class RedundancyWarningsTest extends HandlerScene {
  private List<String> problems() {
    return answer(call(Endpoints.STATUS, "", "", leading()), ClusterStatus.class)
        .problems()
        .stream()
        .map(StatusProblem::text)
        .toList();
  }

  @Test
  void degradedResourcesAreNamedUntilTheyAreWellOrStopped() {
    var degraded =
        Ended.with("web", "dummy", "monitor", Duration.ofSeconds(10), 2, OcfExitCode.DEGRADED, 0);
    onAlice = List.of(started(), degraded);
    assertThat(problems()).anyMatch(text -> text.startsWith("web is degraded on alice"));

    onAlice = List.of(started(), degraded, Ended.well("web", "dummy", "stop", 3, OcfExitCode.OK));
    assertThat(problems()).noneMatch(text -> text.contains("degraded"));
  }

  @Test
  void aWatchdogThatExpiresBeforeANewLeaderIsElectedIsReported() {
    commit(
        new LedgerEntry.NodeWatched(
            AT, BOB, new Incarnation(1), Optional.of(Duration.ofSeconds(7))));
    assertThat(problems()).noneMatch(text -> text.contains("watchdog-timeout"));

    commit(
        new LedgerEntry.NodeWatched(
            AT, BOB, new Incarnation(1), Optional.of(Duration.ofSeconds(6))));
    assertThat(problems()).anyMatch(text -> text.startsWith("watchdog-timeout 6s of bob"));

    commit(
        new LedgerEntry.AttributeChanged(
            AT, BOB, "#watchdog-timeout", Optional.of("PT3S"), "agent"));
    assertThat(problems()).anyMatch(text -> text.startsWith("watchdog-timeout 3s of bob"));
  }

  @Test
  void resourceWithoutAPromotedInstanceIsUnhealthy() {
    activeConfig =
        read(YAML + "  store: {agent: stateful, promotable: {promoted-max: 1}, interleave: true}");
    OperationRecord store = Ended.well("store", "stateful", "start", 2, OcfExitCode.OK);
    onAlice = List.of(started(), store);
    assertThat(problems()).contains("store is running but not promoted on any node");

    onAlice =
        List.of(started(), store, Ended.well("store", "stateful", "promote", 3, OcfExitCode.OK));
    assertThat(problems()).noneMatch(text -> text.contains("not promoted on any node"));
  }

  /** The resource restarts in place each time, so the plan reports no problem. */
  @Test
  void repeatedFailuresAreReported() {
    for (int i = 0; i < 3; i++) {
      assertThat(problems()).noneMatch(text -> text.startsWith("web"));
      commit(
          new LedgerEntry.OperationFailed(
              AT,
              WEB,
              ALICE,
              "monitor",
              Duration.ofSeconds(10),
              7,
              "port 80 is taken",
              false,
              Optional.empty(),
              Optional.empty()));
    }
    assertThat(problems()).contains("web keeps failing on alice (3 times): port 80 is taken");
  }

  @Test
  void offlineNodeIsNamedUnlessThatWasRequested() {
    assertThat(problems()).noneMatch(text -> text.contains("carol"));
    commit(new LedgerEntry.FenceConfirmed(AT, CAROL, new Incarnation(1), "pdu", "alice", "off"));
    assertThat(problems()).anyMatch(text -> text.startsWith("carol was fenced"));

    OperatorOverride order = new OperatorOverride.NodeMaintenance(CAROL, Optional.empty());
    commit(new LedgerEntry.OverrideSet(AT, order, "root@alice", "new disks"));
    assertThat(problems()).noneMatch(text -> text.startsWith("carol was fenced"));
  }

  @Test
  void nodeThatWasAddedIsAwaited() {
    commit(new LedgerEntry.NodeLeft(AT, CAROL, Incarnation.UNKNOWN));
    assertThat(problems())
        .anyMatch(text -> text.startsWith("carol is in the configuration but has never joined"));
  }
}
