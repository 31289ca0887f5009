package ha.core;

import static org.assertj.core.api.Assertions.assertThat;

import ha.core.api.replica.PeerFencing;
import ha.core.controller.event.ControllerEvent.FenceProgress;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.membership.agreement.AgreementEffect;
import ha.membership.agreement.AgreementEvent;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.Turns;
import ha.model.ledger.ClusterRecord;
import ha.model.plan.PlannedAction.FenceMode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class OpenFencesTest {
  private static final NodeName BOB = new NodeName("bob");
  private static final Incarnation INCARNATION = new Incarnation(7);

  private final PeerFencing rules =
      new PeerFencing(Optional.empty(), ClusterRecord.EMPTY, Instant.EPOCH);
  private final List<CoreEffect> out = new ArrayList<>();
  private final OpenFences fences = new OpenFences(() -> true);

  private Optional<AgreementEvent> staysOff() {
    CoreEffect.Fence order = (CoreEffect.Fence) out.getFirst();
    return fences.progressed(
        new CoreEvent.FenceProgressed(
            order.request(), new FenceProgress.OnEnded(false, "no answer")),
        out);
  }

  /** This node waits for its only peer, and no other node could power that peer on. */
  @Test
  void powerOnOfAPreviousIncarnationIsPendingUntilItSucceeds() {
    fences.restore(new AgreementEffect.RestorePeer(BOB, INCARNATION, List.of()), rules, out);
    assertThat(staysOff()).contains(new AgreementEvent.PowerRestored(BOB, true));
  }

  /** In a two-node cluster, the pending power-on was stored when the leader ordered the fence. */
  @Test
  void pendingPowerOnEndsWithTheLeadersFence() {
    fences.begin(
        CoreEffect.Fence.now(3, BOB, INCARNATION, FenceMode.REBOOT, "a stop failed"),
        rules,
        new MonoTime(0),
        out);
    assertThat(staysOff()).contains(new AgreementEvent.PowerRestored(BOB, false));
  }

  @Test
  void aLeaderThatWasExcludedWaitsForALatePowerOffFromTheStartOfItsTerm() {
    MonoTime began = new MonoTime(Duration.ofMinutes(1).toNanos());
    fences.wasExcluded();
    fences.termBegan(began);

    fences.begin(
        CoreEffect.Fence.now(3, BOB, INCARNATION, FenceMode.REBOOT, "lost"),
        rules,
        began.plus(Duration.ofSeconds(2)),
        out);

    assertThat(((CoreEffect.Fence) out.getFirst()).delay()).isEqualTo(Duration.ofSeconds(10));
  }

  /** This node continues alone, and records that an administrator must power on the peer. */
  @Test
  void nodeFencedByThisIncarnationGetsOnePowerOnAttempt() {
    fences.begin(
        new AgreementEffect.FencePeer(BOB, INCARNATION, Duration.ZERO, Turns.ANY_TIME, "not heard"),
        rules,
        out);
    assertThat(staysOff()).contains(new AgreementEvent.PowerRestored(BOB, false));
  }
}
