package ha.daemon.alert;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.FailoverReadiness;
import ha.api.FailoverReadiness.PredictedLoss;
import ha.api.FailoverReadiness.Survival;
import ha.api.StatusProblem;
import ha.core.ReadyPair;
import ha.core.api.view.ApiView;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class FailoverAtRiskTest {
  private static final NodeName ALICE = AlertScene.ALICE;
  private static final NodeName BOB = AlertScene.BOB;
  private static final FailoverReadiness NO_SPARE =
      FailoverReadiness.of(
          List.of(
              new PredictedLoss(
                  ALICE, Survival.AT_RISK, List.of(new ResourceId("web")), List.of(), ""),
              new PredictedLoss(BOB, Survival.READY, List.of(), List.of(), "")));

  private final ApiView v = ReadyPair.leaderView();

  private List<StatusProblem> afterStandby(int minutes, Optional<Instant> end) {
    var standby =
        new LedgerEntry.OverrideSet(v.at(), new OperatorOverride.Standby(BOB, end), "root", "");
    return FailoverAtRisk.of(
        new ApiView(
            v.at().plus(Duration.ofMinutes(minutes)),
            v.self(),
            v.record().apply(v.record().position(), standby),
            v.definitions(),
            v.term(),
            v.leader(),
            v.leading(),
            v.own(),
            v.quorum(),
            v.links(),
            v.programs(),
            v.format(),
            v.counts(),
            v.unrecorded(),
            v.poweringOn(),
            v.intactVolumes()),
        NO_SPARE);
  }

  @Test
  void aStandbyWithoutAnEndSuppressesTheAlertOnlyForAnHour() {
    assertThat(afterStandby(59, Optional.empty())).isEmpty();
    assertThat(afterStandby(60, Optional.empty())).hasSize(1);
    assertThat(afterStandby(60, Optional.of(v.at().plus(Duration.ofDays(1))))).isEmpty();
  }
}
