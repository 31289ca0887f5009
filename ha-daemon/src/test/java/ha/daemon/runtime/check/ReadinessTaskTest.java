package ha.daemon.runtime.check;

import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.state.HostProblem;
import ha.host.schedule.VirtualTasks;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.vm.VmOperation;
import ha.storage.simulated.SimulatedHost;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ReadinessTaskTest {
  private final VirtualTasks daemon = new VirtualTasks();
  private String files = "first";
  private boolean needed = true;
  private boolean broken;
  private boolean slow;
  private boolean overloaded;
  private boolean awaitsStableInputs;
  private int runs;
  private ReadinessTask<HostProblem> task;
  private Duration runTime = Duration.ZERO;
  private Runnable duringRead = () -> {};
  private Optional<HostProblem> reported = Optional.empty();

  @BeforeEach
  void schedule() {
    ReadinessCheck check =
        new ReadinessCheck() {
          @Override
          public Optional<String> inputs(CheckedServer server) {
            duringRead.run();
            return Optional.of(files);
          }

          @Override
          public Duration quietPeriod() {
            return Duration.ofMinutes(1);
          }

          @Override
          public boolean awaitsStableInputs() {
            return awaitsStableInputs;
          }

          @Override
          public boolean postponesRoutineRun(CheckedServer server) {
            return overloaded;
          }

          @Override
          public Optional<HostProblem> whileBlocked() {
            return CheckedServer.problem("the mount hangs", "fix it");
          }

          @Override
          public Optional<HostProblem> run(CheckedServer server) throws IOException {
            runs++;
            daemon.pass(runTime);
            if (slow) {
              throw new IOException("timeout");
            }
            return broken
                ? CheckedServer.problem("error in run " + runs, "fix it")
                : Optional.empty();
          }
        };
    task =
        new ReadinessTask<>(
            check,
            daemon.tasks,
            _ -> needed,
            state ->
                new CheckedServer(
                    ReadinessChecksTest.ALICE, new SimulatedHost(), Path.of("/"), state),
            problem -> reported = problem);
    daemon.publish(ReadinessChecksTest.DEFINITIONS, ClusterRecord.EMPTY);
  }

  private Optional<HostProblem> after(int seconds) {
    daemon.pass(Duration.ofSeconds(seconds));
    return reported;
  }

  private void change(boolean breaks) {
    broken = breaks;
    files += "changed";
  }

  private boolean isPending() {
    return task.isPending(daemon.tasks.now());
  }

  /** Ends the result, and then needs the check again. */
  private void restart(Runnable meanwhile) {
    needed = false;
    daemon.tasks.publish(
        VirtualTasks.leader(ReadinessChecksTest.DEFINITIONS, ClusterRecord.EMPTY, true, true));
    assertThat(isPending()).as("not needed").isFalse();
    daemon.publish(ReadinessChecksTest.DEFINITIONS, ClusterRecord.EMPTY);
    after(100);
    meanwhile.run();
    needed = true;
    daemon.tasks.publish(
        VirtualTasks.leader(ReadinessChecksTest.DEFINITIONS, ClusterRecord.EMPTY, true, true));
    daemon.publish(ReadinessChecksTest.DEFINITIONS, ClusterRecord.EMPTY);
  }

  @Test
  void theFirstResultComesSoonEvenOnAnOverloadedHost() {
    restart(() -> overloaded = true);
    after(9);
    assertThat(isPending()).isTrue();
    after(7);
    assertThat(isPending()).isFalse();
  }

  @Test
  void aCheckIsPendingUntilItsProblemIsReported() {
    restart(() -> broken = true);
    for (int second = 0; second < 30; second++) {
      boolean hasProblem = after(1).isPresent();
      assertThat(isPending()).isNotEqualTo(hasProblem);
    }
    assertThat(reported).isPresent();
  }

  @Test
  void aTimeoutIsNoResult() {
    restart(() -> slow = true);
    assertThat(after(300)).isEmpty();
    assertThat(isPending()).isTrue();
  }

  @Test
  void aHangingCheckLosesItsEvidence() {
    List<Boolean> pending = new ArrayList<>();
    duringRead =
        () -> {
          duringRead = () -> {};
          after(590);
          pending.add(isPending());
          after(20);
          pending.add(isPending());
        };
    after(20);
    assertThat(pending).containsExactly(false, true);
    assertThat(isPending()).isFalse();
  }

  @Test
  void anUnchangedHostIsCheckedOnceAnHour() {
    after(3500);
    assertThat(runs).isEqualTo(1);
    after(200);
    assertThat(runs).isEqualTo(2);
  }

  @Test
  void aChangeBeginsAndEndsOneWarning() {
    change(true);
    HostProblem first = after(25).orElseThrow();
    assertThat(after(3600)).contains(first);
    assertThat(runs).as("the retries slow down").isLessThan(30);
    change(false);
    assertThat(after(15)).isEmpty();
  }

  @Test
  void aWarningAlsoEndsAfterAnUnnoticedRepair() {
    change(true);
    assertThat(after(25)).isPresent();
    broken = false;
    assertThat(after(30)).isEmpty();
  }

  @Test
  void changingInputsDoNotHideAProblem() {
    change(true);
    after(16);
    change(true);
    assertThat(after(5)).isPresent();
  }

  @Test
  void aHangingMountIsReportedUntilItResponds() {
    List<Boolean> warned = new ArrayList<>();
    duringRead =
        () -> {
          duringRead = () -> {};
          warned.add(after(30).isPresent());
          warned.add(after(60).isPresent());
        };
    assertThat(after(20)).isEmpty();
    assertThat(warned).containsExactly(false, true);
  }

  @Test
  void aSlowFailureAfterAChangeNeedsNoSecondRun() {
    runTime = Duration.ofSeconds(40);
    change(true);
    assertThat(after(15)).map(HostProblem::text).contains("error in run 2");
  }

  @Test
  void aCheckWaitsForItsQuietPeriodAfterAFailover() {
    daemon.tasks.publish(
        VirtualTasks.leader(ReadinessChecksTest.DEFINITIONS, ClusterRecord.EMPTY, true, true));
    daemon.publish(ReadinessChecksTest.DEFINITIONS, ClusterRecord.EMPTY);
    change(true);
    assertThat(after(55)).isEmpty();
    assertThat(after(30)).isPresent();
  }

  @Test
  void aCheckWaitsWhileAMigrationArrives() {
    var migration =
        new VmOperation.VmMigration(
            new ResourceId("web"),
            new NodeName("bob"),
            new NodeName("alice"),
            VmOperation.MigrationPhase.SENDING,
            true);
    daemon.publish(
        ReadinessChecksTest.DEFINITIONS,
        ClusterRecord.EMPTY.apply(
            ClusterRecord.EMPTY.position(),
            new LedgerEntry.VmOperationChanged(Instant.EPOCH, migration)));
    change(true);
    assertThat(after(600)).isEmpty();
    daemon.publish(ReadinessChecksTest.DEFINITIONS, ClusterRecord.EMPTY);
    assertThat(after(90)).isPresent();
  }

  @Test
  void anOverloadedHostIsCheckedOnlyAfterAChange() {
    overloaded = true;
    after(4000);
    assertThat(runs).isEqualTo(1);
    change(true);
    assertThat(after(25)).isPresent();
  }

  @Test
  void oneFailureIsNotReported() {
    change(true);
    assertThat(after(16)).isEmpty();
    assertThat(runs).isEqualTo(2);
  }

  @Test
  void aTimeoutNeitherBeginsNorEndsAWarning() {
    slow = true;
    change(true);
    assertThat(after(300)).isEmpty();
    slow = false;
    assertThat(after(150)).isPresent();
    slow = true;
    change(false);
    assertThat(after(300)).isPresent();
  }

  @Test
  void aCheckThatKeepsTimingOutIsReportedUntilItHasAResult() {
    slow = true;
    change(false);
    assertThat(after(540)).isEmpty();
    assertThat(after(240).orElseThrow().text()).contains("no result for 10 minutes: timeout");
    slow = false;
    overloaded = true;
    assertThat(after(150)).isEmpty();
  }

  @Test
  void aDisturbingCheckWaitsForTheEndOfAnUpdate() {
    awaitsStableInputs = true;
    duringRead = () -> change(false);
    after(30);
    assertThat(runs).isEqualTo(1);
    duringRead = () -> {};
    after(15);
    assertThat(runs).isEqualTo(2);
  }

  @Test
  void endlessChangesDelayADisturbingCheckOnlyBriefly() {
    awaitsStableInputs = true;
    duringRead = () -> change(true);
    assertThat(after(70)).isPresent();
  }

  @Test
  void maintenanceWithdrawsTheWarningAndItsEndRepeatsTheCheck() {
    change(true);
    after(25);
    needed = false;
    runs = 0;
    assertThat(after(60)).isEmpty();
    assertThat(runs).isZero();
    needed = true;
    assertThat(after(25)).isPresent();
  }
}
