package ha.core.controller.event;

import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.event.ControllerEvent.FenceProgress;
import ha.fencing.FenceAttempt;
import ha.fencing.FenceAttempt.Step;
import ha.fencing.FenceOutcome;
import ha.fencing.FenceOutcome.Ending;
import ha.fencing.FenceOutcome.OnPhase;
import ha.fencing.device.Cause;
import ha.fencing.device.FenceResult;
import ha.model.DeviceId;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.plan.PlannedAction.FenceMode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FenceOutcomesTest {
  private static FenceOutcome outcome(Ending ending, FenceAttempt... attempts) {
    return new FenceOutcome(
        new NodeName("bob"),
        new Incarnation(1),
        FenceMode.REBOOT,
        ending,
        List.of(),
        OnPhase.NOT_ASKED,
        List.of(attempts),
        Duration.ofSeconds(3),
        "in vain",
        Optional.empty());
  }

  /** In a two-node cluster, retries back off after a device failure, but not after a refusal. */
  @Test
  void failureNamesTheDevicesThatWereAsked() {
    FenceAttempt attempt =
        new FenceAttempt(
            1,
            new DeviceId("bob-bmc"),
            Step.OFF,
            Instant.EPOCH,
            Duration.ofSeconds(1),
            FenceResult.failed(Cause.UNREACHABLE, "no answer"));
    assertThat(FenceOutcomes.finished(outcome(Ending.FAILED, attempt, attempt)))
        .isEqualTo(new FenceProgress.Failed("bob-bmc", "in vain"));
    assertThat(FenceOutcomes.finished(outcome(Ending.LIMITED)))
        .isEqualTo(new FenceProgress.Failed("", "in vain"));
  }
}
