package ha.core.controller.state;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the state that follows from a node's latest results. */
final class NodeHistoryTest {
  private static final ResourceId DISK = new ResourceId("disk");

  private final NodeHistory history = new NodeHistory(List.of());
  private int calls;

  private OperationRecord ended(String operation, int seconds, int exitCode, int expected) {
    return new OperationRecord(
        new OperationKey(DISK, operation, Duration.ofSeconds(seconds)),
        AgentRef.builtIn("drbd"),
        ++calls,
        new OperationRecord.Answer(OperationRecord.Status.DONE, exitCode, expected, ""),
        OperationRecord.Timing.of(Optional.empty(), Optional.empty()));
  }

  private void done(String operation) {
    history.add(ended(operation, 0, OcfExitCode.OK, OcfExitCode.OK));
  }

  /** A result of the monitor for the promoted role. */
  private OperationRecord watched(int exitCode) {
    return ended("monitor", 10, exitCode, OcfExitCode.RUNNING_PROMOTED);
  }

  @Test
  void theMonitorsOfAResourceIncludeThoseOfItsInstances() {
    done("start");
    OperationRecord plain = ended("monitor", 10, OcfExitCode.OK, OcfExitCode.OK);
    OperationRecord numbered = monitorOf("disk:1");
    List.of(plain, numbered, monitorOf("disk2")).forEach(history::add);

    assertThat(history.monitors(DISK)).containsExactly(plain.key(), numbered.key());
  }

  private OperationRecord monitorOf(String instance) {
    return new OperationRecord(
        new OperationKey(new ResourceId(instance), "monitor", Duration.ofSeconds(10)),
        AgentRef.builtIn("drbd"),
        ++calls,
        new OperationRecord.Answer(OperationRecord.Status.DONE, OcfExitCode.OK, OcfExitCode.OK, ""),
        OperationRecord.Timing.of(Optional.empty(), Optional.empty()));
  }

  @Test
  void aNotificationTellsNothingOfTheRole() {
    done("start");
    done("promote");
    done("notify");
    assertThat(history.isPromoted(DISK)).isTrue();
    done("demote");
    assertThat(history.isPromoted(DISK)).isFalse();
  }

  /** Found by the simulator: after a maintenance, a dependent started on the stopped resource. */
  @Test
  void stoppedResourceDoesNotCountAsRunningAfterItsMonitorEnds() {
    done("start");
    OperationRecord dead = ended("monitor", 10, OcfExitCode.NOT_RUNNING, OcfExitCode.OK);
    history.add(dead);

    history.removeRecurring(dead.key());
    assertThat(history.active()).isEmpty();

    done("start");
    history.removeRecurring(dead.key());
    assertThat(history.active()).containsExactly(DISK);
  }

  /** Also found by the simulator: an inconclusive result must not count as healthy. */
  @Test
  void failedResourceDoesNotCountAsHealthyAfterItsMonitorEnds() {
    done("start");
    OperationRecord ill = ended("monitor", 10, OcfExitCode.GENERIC_ERROR, OcfExitCode.OK);
    history.add(ill);

    history.removeRecurring(ill.key());
    assertThat(history.failed()).containsExactly(DISK);
    assertThat(history.active()).containsExactly(DISK);
  }

  /** For example, between the demotion and the stop of {@code hactl standby} (found in the lab). */
  @Test
  void aMonitorOfThePromotedThatLooksAfterTheDemotionHasFoundNoFailure() {
    done("start");
    done("promote");
    assertThat(history.hasOutlivedRole(watched(OcfExitCode.OK)))
        .as("demoted by somebody else")
        .isFalse();
    done("demote");
    assertThat(history.hasOutlivedRole(watched(OcfExitCode.OK))).isTrue();
    assertThat(history.hasOutlivedRole(watched(OcfExitCode.NOT_RUNNING))).isFalse();
    done("promote");
    assertThat(history.hasOutlivedRole(watched(OcfExitCode.OK))).isFalse();
  }

  @Test
  void aMonitorOfTheUnpromotedRoleDoesNotFailAfterAPromotion() {
    done("start");
    OperationRecord promoted = ended("monitor", 11, OcfExitCode.RUNNING_PROMOTED, OcfExitCode.OK);
    OperationRecord failed = ended("monitor", 11, OcfExitCode.FAILED_PROMOTED, OcfExitCode.OK);
    assertThat(history.hasOutlivedRole(promoted)).as("promoted manually").isFalse();
    done("promote");
    assertThat(history.hasOutlivedRole(promoted)).isTrue();
    assertThat(history.hasOutlivedRole(failed)).isFalse();
  }

  @Test
  void reloadCountsAsAStartWithTheNewParameters() {
    done("start");
    OperationRecord reload =
        ended("reload-agent", 0, OcfExitCode.OK, OcfExitCode.OK)
            .restartingFor(List.of("device"), "of device");
    history.add(reload);

    assertThat(history.records())
        .hasSize(2)
        .allMatch(record -> record.given().restartDigest().equals("of device"));
  }
}
