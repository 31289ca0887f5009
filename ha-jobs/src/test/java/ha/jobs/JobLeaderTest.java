package ha.jobs;

import static ha.jobs.ToyCluster.ALICE;
import static ha.jobs.ToyCluster.BOB;
import static ha.jobs.ToyCluster.DONE;
import static ha.jobs.ToyCluster.PATCH;
import static ha.jobs.ToyCluster.WEB;
import static ha.jobs.ToyCluster.assertRefused;
import static ha.jobs.ToyCluster.change;
import static ha.jobs.ToyCluster.read;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Refusal;
import ha.api.ResourceStatus;
import ha.api.VolumeError;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.JobMessages.StepReport;
import ha.api.job.JobMessages.StepVerdict;
import ha.model.NodeName;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobState;
import ha.model.ledger.LedgerEntry;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class JobLeaderTest {
  private static final StepOutcome FAILED = new StepOutcome.StepFailed("disk full");
  private static final StepOutcome WATCHED = new StepOutcome.StepWatched();

  private final ToyCluster cluster = new ToyCluster();

  @Test
  void aStepEndsWhenAllItsNodesHaveReportedAndLateReportsChangeNothing() throws Refusal {
    long id = startUntil(JobAction.ZERO);
    StepReport done = new StepReport(cluster.job(id).stepId(), DONE);
    cluster.report(done, ALICE);
    cluster.report(id, ALICE, FAILED);
    assertThat(cluster.job(id).waitingFor()).containsExactly(BOB);

    Job later = cluster.run(id, JobAction.DELETE);
    assertThat(cluster.report(done, ALICE)).isEqualTo(StepVerdict.OVER);
    assertThat(cluster.job(id)).isEqualTo(later).returns(JobState.RUNNING, Job::state);
  }

  @Test
  void onlyOneNodeSetsTheProgress() throws Refusal {
    long id = startUntil(JobAction.ZERO);
    cluster.report(id, ALICE, new StepOutcome.StepProgress(30));
    cluster.report(id, BOB, new StepOutcome.StepProgress(10));

    assertThat(cluster.job(id).percent()).contains(30);
  }

  @Test
  void theRollbackWaitsForTheOtherNodeAndLiftsTheStop() throws Refusal {
    long id = startUntil(JobAction.ZERO);
    cluster.report(id, ALICE, FAILED);
    assertThat(cluster.job(id).state()).isEqualTo(JobState.RUNNING);
    assertThat(cluster.context().isStopRequested(WEB)).isTrue();

    cluster.report(id, BOB, new StepOutcome.StepInterrupted());
    assertThat(cluster.job(id).state()).isEqualTo(JobState.ROLLING_BACK);
    assertRefused(VolumeError.JOB_NOT_CANCELABLE, () -> cluster.cancel(id, false));
    assertThat(cluster.run(id).state()).isEqualTo(JobState.ROLLED_BACK);
    assertThat(cluster.record.overrides()).isEmpty();
  }

  @Test
  void aRollbackKeepsTheStopOfAnAdministrator() throws Refusal {
    cluster.commit(
        new LedgerEntry.OverrideSet(cluster.now, LeaderStep.stopOf(WEB), "root@bob", ""));
    long id = startUntil(JobAction.ZERO);
    cluster.cancel(id, false);

    assertThat(cluster.run(id).state()).isEqualTo(JobState.ROLLED_BACK);
    assertThat(cluster.context().isStopRequested(WEB)).isTrue();
  }

  @Test
  void aFailedRollbackFailsTheJob() throws Refusal {
    long id = startUntil(JobAction.ZERO);
    cluster.cancel(id, false);
    cluster.run(id, JobAction.DISCARD_IMAGE);
    cluster.report(id, ALICE, FAILED);

    assertThat(cluster.job(id).state()).isEqualTo(JobState.FAILED);
  }

  @Test
  void nothingIsUndoneAfterThePointOfNoReturn() throws Refusal {
    long waiting = startUntil(JobAction.REMOVE_VM);
    cluster.cancel(waiting, false);
    assertThat(cluster.run(waiting).state()).isEqualTo(JobState.CANCELED);

    long deleting = startUntil(JobAction.DELETE);
    assertRefused(VolumeError.JOB_NOT_CANCELABLE, () -> cluster.cancel(deleting, false));
    cluster.report(deleting, ALICE, FAILED);
    assertThat(cluster.job(deleting).state()).isEqualTo(JobState.FAILED);
  }

  @Test
  void onlyAnActiveJobCanBeCanceled() throws Refusal {
    long id = cluster.run(cluster.start(read(WEB))).id();

    assertRefused(VolumeError.JOB_NOT_CANCELABLE, () -> cluster.cancel(id, false));
    assertRefused(VolumeError.NO_SUCH_JOB, () -> cluster.cancel(id + 1, false));
  }

  @Test
  void aJobWaitsForALostNodeAndCanBeAbandonedOnlyWhenThatIsOff() throws Refusal {
    long id = startUntil(JobAction.ZERO);
    cluster.report(id, ALICE, DONE);
    cluster.members.remove(BOB);
    assertRefused(VolumeError.JOB_NOT_CANCELABLE, () -> cluster.cancel(id, true));

    cluster.powerOff(BOB);
    cluster.report(id, ALICE, WATCHED);
    assertThat(JobWaiting.find(cluster.record, cluster.members)).hasSize(1);
    cluster.cancel(id, true);
    assertThat(cluster.job(id).state()).isEqualTo(JobState.CANCELED);
  }

  @Test
  void aRebootEndsOnlyWhenItsNodeIsConfirmedOff() throws Refusal {
    long id = cluster.run(cluster.start(PATCH), JobAction.REBOOT_NODE).id();
    cluster.members.remove(BOB);
    cluster.report(id, ALICE, WATCHED);
    assertThat(cluster.job(id).state()).isEqualTo(JobState.RUNNING);

    cluster.powerOff(BOB);
    cluster.report(id, ALICE, WATCHED);
    assertThat(cluster.job(id).state()).isEqualTo(JobState.DONE);
  }

  @Test
  void maintenanceModePausesTheStepsOfTheLeaderAndOfANode() throws Refusal {
    cluster.inMaintenance.addAll(cluster.members);
    long id = cluster.start(change(WEB));
    assertThat(cluster.run(id).position()).isZero();

    cluster.inMaintenance.remove(ALICE);
    assertThat(cluster.run(id).waitingFor()).containsExactly(BOB);
  }

  @Test
  void aResourceIsNotStoppedWhileALostNodeMayRunIt() throws Refusal {
    long id = startUntil(JobAction.REMOVE_VM);
    Job waiting = cluster.job(id);
    cluster.members.remove(BOB);
    cluster.settled = false;
    assertThat(cluster.run(id)).isEqualTo(waiting);

    cluster.powerOff(BOB);
    assertThat(cluster.run(id).state()).isEqualTo(JobState.DONE);
  }

  @Test
  void aJobFailsIfAnIdleClusterDoesNotStopTheResource() throws Refusal {
    cluster.state = ResourceStatus.State.STARTED;
    long id = cluster.start(change(WEB));
    assertThat(cluster.run(id).state()).isEqualTo(JobState.RUNNING);

    cluster.now = cluster.now.plus(Duration.ofMinutes(2));
    assertThat(cluster.run(id).state()).isEqualTo(JobState.FAILED);
  }

  @Test
  void aJobFailsIfAnotherCommandHasLiftedItsStop() throws Refusal {
    long id = startUntil(JobAction.REMOVE_VM);
    cluster.commit(
        new LedgerEntry.OverrideLifted(cluster.now, LeaderStep.stopOf(WEB).key(), "root@bob", ""));

    assertThat(cluster.run(id).state()).isEqualTo(JobState.FAILED);
  }

  @Test
  void theWaitForAStartEndsWhenEveryNodeHasFailed() throws Refusal {
    Job job = cluster.job(cluster.start(read(WEB)));
    failToStart(ALICE);
    new LeaderStep(cluster.context(), job).requireNodeToTry(WEB);

    failToStart(BOB);
    assertRefused(
        VolumeError.VOLUME_NOT_READY,
        () -> new LeaderStep(cluster.context(), job).requireNodeToTry(WEB));
  }

  private void failToStart(NodeName node) {
    cluster.commit(
        new LedgerEntry.OperationFailed(
            cluster.now,
            WEB,
            node,
            "start",
            Duration.ZERO,
            1,
            "no memory",
            true,
            Optional.empty(),
            Optional.empty()));
  }

  private long startUntil(JobAction action) throws Refusal {
    return cluster.run(cluster.start(change(WEB)), action).id();
  }
}
