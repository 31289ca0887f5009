package ha.jobs;

import static ha.jobs.ToyCluster.DAEMON;
import static ha.jobs.ToyCluster.PATCH;
import static ha.jobs.ToyCluster.WEB;
import static ha.jobs.ToyCluster.assertRefused;
import static ha.jobs.ToyCluster.change;
import static ha.jobs.ToyCluster.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.api.VolumeError;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.VolumeRequest;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobState;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import java.util.List;
import org.junit.jupiter.api.Test;

final class JobDraftTest {
  private static final VolumeRequest REQUEST = new VolumeRequest.RemoveImage("any");
  private static final String CHANGED = ToyCluster.YAML + "# changed\n";

  private final ToyCluster cluster = new ToyCluster();

  @Test
  void aDryRunShowsTheJobButCancelsAndRecordsNothing() throws Refusal {
    cluster.start(read(WEB), DAEMON);
    ClusterRecord before = cluster.record;
    JobAnswer answer = cluster.submit(new JobRequest(PATCH, true, ""), "root@alice");

    assertThat(answer.job().map(Job::id)).contains(0L);
    assertThat(answer.warnings()).hasSize(1);
    assertThat(cluster.record).isEqualTo(before);
  }

  @Test
  void aNewTypeIsRefusedUntilAllNodesKnowIt() {
    cluster.format = ToyCluster.NEW_FORMAT - 1;

    assertThatThrownBy(() -> cluster.start(PATCH))
        .isInstanceOf(Refusal.class)
        .hasMessageContaining("until every node runs a newer version");
  }

  @Test
  void theCheckOfAHigherFeatureCanRefuseAnyPlan() {
    cluster.types =
        cluster.types.plus(
            List.of(),
            List.of((_, _) -> {
              throw new Refusal(VolumeError.VOLUME_GROUP_FULL, "full");
            }));

    assertRefused(VolumeError.VOLUME_GROUP_FULL, () -> cluster.start(read(WEB)));
  }

  @Test
  void anAdoptedResourceDoesNotInheritAnOldStop() throws Refusal {
    cluster.commit(
        new LedgerEntry.OverrideSet(cluster.now, LeaderStep.stopOf(WEB), "root@bob", ""));
    plannedBy((draft, _) -> draft.adopt(WEB, CHANGED));

    assertThat(cluster.submit(new JobRequest(REQUEST, false, ""), "root@alice").job()).isEmpty();
    assertThat(cluster.context().yaml()).isEqualTo(CHANGED);
    assertThat(cluster.record.overrides()).isEmpty();
  }

  @Test
  void aLastingRefusalBecomesAFailedJobWithoutThePlannersChanges() throws Refusal {
    plannedBy((draft, _) -> {
      draft.recordRefusals(
          _ -> true,
          new PlanBuilder(WEB).byLeader(JobAction.STOP_VM).plan(JobKind.REMOVE_IMAGE, List.of()));
      draft.adopt(WEB, CHANGED);
      throw LeaderStep.failure("too large");
    });

    assertThat(cluster.job(cluster.start(REQUEST)))
        .returns(JobState.FAILED, Job::state)
        .returns("too large", Job::cause);
    assertThat(cluster.context().yaml()).isEqualTo(ToyCluster.YAML);
  }

  @Test
  void aPlanWithAnUndeclaredStepNeverEntersTheLog() {
    cluster.register(stoppingType());

    assertThatThrownBy(() -> cluster.start(REQUEST)).isInstanceOf(IllegalStateException.class);
    assertThat(cluster.record.jobs()).isEmpty();
  }

  @Test
  void aStepCannotHaveTwoHandlers() {
    var second = new LeaderHandlers<LeaderStep>(step -> step).until(JobAction.STOP_VM, _ -> true);

    assertThatThrownBy(() -> cluster.register(stoppingType().handledBy(second)))
        .isInstanceOf(IllegalStateException.class);
  }

  @Test
  void theEndOfAJobSeesTheEntriesOfItsLastStep() throws Refusal {
    cluster.register(
        stoppingType().handledBy(ToyCluster.ON_LEADER).whenEnded(LeaderStep::liftOwnOverrides));

    assertThat(cluster.run(cluster.start(REQUEST)).state()).isEqualTo(JobState.DONE);
    assertThat(cluster.record.overrides()).isEmpty();
  }

  @Test
  void stepsBeforeAnotherPlanMoveItsPointOfNoReturn() throws Refusal {
    JobPlan rest = cluster.job(cluster.start(change(WEB))).plan();
    JobPlan plan =
        new PlanBuilder(WEB)
            .byLeader(JobAction.WAIT_FOR_REPOSITORY)
            .then(rest)
            .plan(JobKind.REMOVE, List.of());

    assertThat(plan.steps().get(plan.pointOfNoReturn()).action()).isEqualTo(JobAction.REMOVE_VM);
    assertThat(plan.rollback()).isEqualTo(rest.rollback());
  }

  private static JobType<?> stoppingType() {
    return ToyCluster.type(
        VolumeRequest.RemoveImage.class,
        JobKind.REMOVE_IMAGE,
        _ -> new PlanBuilder(WEB).byLeader(JobAction.STOP_VM));
  }

  private void plannedBy(JobType.DirectAction<JobDraft, VolumeRequest.RemoveImage> planner) {
    cluster.register(JobType.withoutJob(VolumeRequest.RemoveImage.class, draft -> draft, planner));
  }
}
