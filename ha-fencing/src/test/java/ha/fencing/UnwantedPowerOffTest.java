package ha.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.MonoTime;
import org.junit.jupiter.api.Test;

/** A fence that is no longer wanted must not cut the power. */
final class UnwantedPowerOffTest {
  @Test
  void aCallThatNoFenceWaitsForIsDenied() {
    assertThat(
            new FenceMachine(FencerSettings.DEFAULT)
                .step(new FenceEvent.AboutToPowerOff(1), new MonoTime(0)))
        .containsExactly(new FenceEffect.PowerOffDecision(1, false));
  }
}
