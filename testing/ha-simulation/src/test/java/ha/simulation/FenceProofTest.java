package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.FenceChecks;
import ha.api.Order;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.JobSubmission;
import ha.api.job.VolumeRequest;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobState;
import ha.model.job.PatchDetail;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.snapshot.Standing;
import ha.simulation.world.Machine;
import ha.simulation.world.SimulatedDaemon;
import ha.testing.Slow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Fence tests, and watchdogs that accept every call but never reset their server. */
@Slow
final class FenceProofTest {
  @ParameterizedTest
  @EnumSource(names = {"FENCE_DISK", "WITNESS"})
  void theJobProvesEachLevelWithoutPausingTheGuest(AddedDevice added) {
    try (var pair = new ServerPair(added, 1)) {
      assertThat(checks(pair, pair.idle).untestedLevels()).containsExactly(1, 2);

      assertThat(testFencing(pair, pair.idle).cause()).isEmpty();
      assertThat(checks(pair, pair.idle).isProven(1)).isTrue();
      assertThat(checks(pair, pair.idle).isProven(2)).isTrue();
      assertThat(pair.world.counters().of("watchdog resets")).isEqualTo(1);
      assertThat(checks(pair, pair.active).untestedLevels()).containsExactly(1, 2);

      assertThat(testFencing(pair, pair.active).cause()).isEmpty();
      assertThat(checks(pair, pair.active).isProven(2)).isTrue();
      assertThat(pair.writers()).containsExactly(pair.active);
      assertThat(record(pair).overrides()).isEmpty();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"FENCE_DISK", "WITNESS"})
  void aServerThatReturnsWithTheSameBootFailsTheTest(AddedDevice added) {
    try (var pair = new ServerPair(added, 1)) {
      pair.idle.setWatchdogBroken(true);

      Job job = testFencing(pair, pair.idle);

      assertThat(job.state()).isEqualTo(JobState.FAILED);
      assertThat(job.cause()).contains("watchdog of " + pair.idle, "did not reset");
      assertThat(pair.world.counters().of(Machine.RESET_BY_DAEMON)).isZero();
      assertThat(checks(pair, pair.idle).isProven(1)).isTrue();
      pair.awaitHealth();
      pair.assertNeverStopped();
    }
  }

  /** With a fence disk, an isolated server does not stop its VMs. */
  @Test
  void aDaemonThatOutlivesItsWatchdogResetsItsServerBeforeTheTakeover() {
    try (var pair = new ServerPair(AddedDevice.FENCE_DISK, 1)) {
      pair.active.setWatchdogBroken(true);
      isolateActive(pair);
      pair.pass(100);

      assertThat(pair.writers()).containsExactly(pair.idle);
      assertThat(pair.world.counters().of(Machine.RESET_BY_DAEMON)).isEqualTo(1);
      pair.repairNetwork();
      pair.awaitHealth();
      pair.pass(5);
      assertThat(checks(pair, pair.active).hasFailedWatchdog(2)).isTrue();
    }
  }

  @Test
  void aRestartedDaemonCompletesTheCountdownOfItsPredecessor() {
    try (var pair = new ServerPair(AddedDevice.FENCE_DISK, 1)) {
      pair.active.setWatchdogBroken(true);
      isolateActive(pair);
      pair.active.killDaemon(Duration.ofSeconds(2));
      pair.pass(140);

      assertThat(pair.writers()).containsExactly(pair.idle);
      assertThat(pair.world.counters().of(Machine.RESET_BY_DAEMON)).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"FENCE_DISK", "WITNESS"})
  void aFailedWatchdogConfirmsNoFenceUntilItIsCleared(AddedDevice added) {
    try (var pair = new ServerPair(added, 1)) {
      pair.idle.setWatchdogBroken(true);
      testFencing(pair, pair.idle);
      pair.awaitHealth();

      pair.loseMains(pair.idle);
      pair.pass(120);
      assertThat(record(pair).node(pair.idle.name()).standing()).isNotEqualTo(Standing.FENCED);

      pair.idle.setWatchdogBroken(false);
      pair.idle.bmc().heal();
      pair.boot(pair.idle);
      pair.awaitHealth();
      pair.order(pair.active, new Order.FenceClearOrder(pair.idle.name(), "repaired"));
      pair.pass(70);
      assertThat(checks(pair, pair.idle).untestedLevels()).containsExactly(2);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"WITNESS_WITHOUT_BMCS", "FENCE_DISK_WITHOUT_BMCS"})
  void withoutABmcTheTestOfEachServerShowsWhetherItsWatchdogWorks(AddedDevice added) {
    try (var pair = new ServerPair(added, 1)) {
      assertThat(testFencing(pair, pair.idle).cause()).isEmpty();
      pair.active.setWatchdogBroken(true);

      assertThat(testFencing(pair, pair.active).cause()).contains("did not reset");
      assertThat(checks(pair, pair.idle).isProven(1)).isTrue();
      assertThat(checks(pair, pair.active).hasFailedWatchdog(1)).isTrue();
    }
  }

  @Test
  void aPowerOffDoesNotProveTheWatchdog() {
    try (var pair = new ServerPair(AddedDevice.FENCE_DISK, 1)) {
      pair.order(
          pair.active,
          new Order.FenceOrder(pair.idle.name(), FenceMode.REBOOT, "test", Optional.of(true)));
      pair.pass(10);
      pair.awaitHealth();
      pair.pass(15);

      assertThat(checks(pair, pair.idle).untestedLevels()).containsExactly(2);
    }
  }

  private static void isolateActive(ServerPair pair) {
    pair.split();
    pair.unplugLan(pair.active);
    pair.reachBmcs(pair.idle, false);
  }

  private static ClusterRecord record(ServerPair pair) {
    return pair.servers().stream()
        .flatMap(server -> server.daemon().stream())
        .map(daemon -> daemon.core().controller().record())
        .max(Comparator.comparingLong(record -> record.position().index()))
        .orElseThrow();
  }

  private static FenceChecks checks(ServerPair pair, Machine server) {
    SimulatedDaemon leader = pair.leader().daemon().orElseThrow();
    List<ApiReply> replies = new ArrayList<>();
    leader.call(
        new ApiCall(
            "GET", Endpoints.FENCE_CHECKS.path(), "node=" + server, "", "root@" + pair.leader()),
        replies::add);
    pair.pass(1);
    return replies.getFirst().read(FenceChecks.class);
  }

  /** Also requires that the guest can write while its peer is offline. */
  private static Job testFencing(ServerPair pair, Machine server) {
    var request =
        new VolumeRequest.PatchServers(List.of(server.name()), PatchDetail.PatchMode.TEST_FENCING);
    var submission =
        new JobSubmission(new JobRequest(request, false, ""), List.of(), new TreeMap<>());
    ApiReply reply = pair.call(pair.leader(), Endpoints.SUBMIT_JOB, Json.text(submission));
    assertThat(reply.succeeded()).as(reply.body()).isTrue();
    long id = reply.read(JobAnswer.class).job().orElseThrow().id();
    for (int second = 0; second < 900; second++) {
      Job job = record(pair).job(id).orElseThrow();
      if (!job.state().isActive()) {
        pair.pass(15);
        return job;
      } else if (job.isAt(JobAction.WAIT_FOR_FENCE_PROOF)) {
        assertThat(pair.writers()).containsExactly(pair.peerOf(server));
      }
      pair.pass(1);
    }
    throw new AssertionError("the job has not ended: " + record(pair).job(id).flatMap(Job::step));
  }
}
