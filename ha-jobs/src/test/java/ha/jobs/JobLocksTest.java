package ha.jobs;

import static ha.jobs.ToyCluster.ALICE;
import static ha.jobs.ToyCluster.BOB;
import static ha.jobs.ToyCluster.DAEMON;
import static ha.jobs.ToyCluster.MAIL;
import static ha.jobs.ToyCluster.PATCH;
import static ha.jobs.ToyCluster.PRUNE;
import static ha.jobs.ToyCluster.WEB;
import static ha.jobs.ToyCluster.assertRefused;
import static ha.jobs.ToyCluster.change;
import static ha.jobs.ToyCluster.read;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiJson;
import ha.api.Refusal;
import ha.api.VolumeError;
import ha.api.job.JobMessages.JobList;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobState;
import ha.model.json.Json;
import ha.model.ledger.LedgerEntry;
import ha.model.vm.VmOperation;
import org.junit.jupiter.api.Test;

final class JobLocksTest {
  private final ToyCluster cluster = new ToyCluster();

  @Test
  void aChangeExcludesOtherJobsOnlyFromItsOwnVolume() throws Refusal {
    long first = cluster.start(change(WEB));

    assertRefused(VolumeError.VOLUME_BUSY, () -> cluster.start(change(WEB)));
    assertRefused(VolumeError.VOLUME_BUSY, () -> cluster.start(read(WEB)));
    assertRefused(
        VolumeError.VOLUME_BUSY,
        () -> cluster.context().locks().requireFree(ToyCluster.VOLUME, WEB));
    assertFinishes(cluster.start(read(MAIL)));
    assertFinishes(first);
    assertFinishes(cluster.start(read(WEB)));
  }

  @Test
  void readersShareAVolume() throws Refusal {
    cluster.start(read(WEB));
    assertFinishes(cluster.start(read(WEB)));
  }

  @Test
  void aRequestCancelsAScheduledJobAndWaitsForItsEnd() throws Refusal {
    long scheduled = cluster.start(read(WEB), DAEMON);
    long request = cluster.start(change(WEB));

    assertWaits(request, scheduled);
    assertThat(cluster.run(scheduled).gaveWay()).isTrue();
    assertFinishes(request);
  }

  @Test
  void theJobOfAPersonNeverGivesWay() throws Refusal {
    long manual = cluster.start(read(WEB));

    assertRefused(VolumeError.VOLUME_BUSY, () -> cluster.start(change(WEB)));
    assertRefused(VolumeError.OTHER_JOB_ACTIVE, () -> cluster.start(PATCH));
    assertFinishes(manual);
  }

  @Test
  void anUrgentJobOvertakesOnlyThoseThatStillWait() throws Refusal {
    long running = cluster.start(PRUNE);
    cluster.run(running, JobAction.PRUNE_REPOSITORY);
    long waiting = cluster.start(PRUNE);
    long urgent = cluster.start(ToyCluster.REPAIR);

    assertWaits(urgent, running);
    assertFinishes(running);
    assertWaits(waiting, urgent);
    assertFinishes(urgent);
    assertFinishes(waiting);
  }

  @Test
  void aChangeWaitsForARunningMigration() throws Refusal {
    var migration =
        new VmOperation.VmMigration(WEB, ALICE, BOB, VmOperation.MigrationPhase.SENDING, true);
    cluster.commit(new LedgerEntry.VmOperationChanged(cluster.now, migration));
    long id = cluster.start(change(WEB));
    assertThat(cluster.run(id).position()).isZero();

    cluster.commit(new LedgerEntry.VmOperationEnded(cluster.now, migration));
    assertFinishes(id);
  }

  @Test
  void theLockOnTheServersDisplacesScheduledJobsAndHasOneHolder() throws Refusal {
    long scheduled = cluster.start(read(WEB), DAEMON);
    long patch = cluster.start(PATCH);

    assertThat(cluster.context().locks().areServersLocked()).isTrue();
    assertRefused(VolumeError.OTHER_JOB_ACTIVE, () -> cluster.start(PATCH));
    assertWaits(patch, scheduled);
    assertThat(cluster.run(scheduled).gaveWay()).isTrue();
    assertFinishes(patch);
    assertThat(cluster.context().locks().areServersLocked()).isFalse();
  }

  @Test
  void theLockOnTheServersNeverDelaysALaterRequest() throws Refusal {
    long patch = cluster.start(PATCH);
    long later = cluster.start(change(WEB));

    assertWaits(patch, later);
    assertFinishes(later);
    cluster.run(patch, JobAction.REBOOT_NODE);
    long duringReboot = cluster.start(read(WEB));
    assertThat(list().queued()).isEmpty();
    assertFinishes(duringReboot);
  }

  @Test
  void aListWithoutQueuedJobsHasTheFormOfOlderVersions() {
    assertThat(Json.text(list())).isEqualTo("{\"jobs\":[]}");
  }

  /** As a client receives it. */
  private JobList list() {
    return ApiJson.read(Json.bytes(cluster.types.list(cluster.record.jobs())), JobList.class);
  }

  private void assertWaits(long id, long blocker) {
    assertThat(cluster.run(id).stepId()).isEqualTo(new Job.StepId(id, JobState.RUNNING, 0));
    assertThat(list().blocker(cluster.job(id))).contains(cluster.job(blocker));
  }

  private void assertFinishes(long id) {
    assertThat(cluster.run(id).state()).isEqualTo(JobState.DONE);
  }
}
