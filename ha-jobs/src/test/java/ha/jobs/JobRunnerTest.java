package ha.jobs;

import static ha.jobs.ToyCluster.ALICE;
import static ha.jobs.ToyCluster.BOB;
import static ha.jobs.ToyCluster.DAEMON;
import static ha.jobs.ToyCluster.DONE;
import static ha.jobs.ToyCluster.MAIL;
import static ha.jobs.ToyCluster.PATCH;
import static ha.jobs.ToyCluster.PRUNE;
import static ha.jobs.ToyCluster.WEB;
import static ha.jobs.ToyCluster.change;
import static ha.jobs.ToyCluster.read;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError;
import ha.api.Refusal;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.JobMessages.StepReport;
import ha.api.job.JobMessages.StepVerdict;
import ha.api.job.VolumeRequest;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.VirtualTasks;
import ha.jobs.runtime.JobEnvironment;
import ha.jobs.runtime.JobRunner;
import ha.jobs.runtime.NodeSteps;
import ha.model.NodeName;
import ha.model.backup.CronTimes;
import ha.model.job.Job;
import ha.model.job.JobState;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The runners, workers and schedules of two nodes, in virtual time. */
final class JobRunnerTest {
  private final ToyCluster cluster = new ToyCluster();

  private final List<ToyNode> nodes = new ArrayList<>();
  private final List<String> begun = new ArrayList<>();
  private final List<VolumeRequest> requested = new ArrayList<>();
  private final Map<Job.StepId, Consumer<StepOutcome>> hanging = new HashMap<>();
  private Predicate<StepOutcome> lost = _ -> false;
  private NodeName leader = ALICE;
  private boolean stepsHang;

  @Test
  void eachNodeRunsEachOfItsStepsOnce() throws Refusal {
    long id = cluster.start(change(WEB));
    pass(10);

    assertThat(begun).containsExactlyInAnyOrder("ZERO alice", "ZERO bob", "DELETE alice");
    assertThat(cluster.job(id).state()).isEqualTo(JobState.DONE);
  }

  @Test
  void aStepNeedsPermissionAndALostResultDoesNotRepeatIt() throws Refusal {
    lost = _ -> true;
    long id = cluster.start(read(WEB));
    pass(10);
    assertThat(begun).isEmpty();

    lost = DONE::equals;
    pass(10);
    lost = _ -> false;
    pass(10);
    assertThat(begun).containsExactly("VERIFY alice");
    assertThat(cluster.job(id).state()).isEqualTo(JobState.DONE);
  }

  @Test
  void aNewLeaderContinuesAndRestartedDaemonsRepeatTheirStep() throws Refusal {
    stepsHang = true;
    long id = cluster.start(change(WEB));
    pass(10);
    nodes.clear();
    begun.clear();
    stepsHang = false;
    leader = BOB;
    pass(10);

    assertThat(begun).containsExactlyInAnyOrder("ZERO alice", "ZERO bob", "DELETE alice");
    assertThat(cluster.job(id).state()).isEqualTo(JobState.DONE);
  }

  @Test
  void anErrorInAHandlerStartsTheRollback() throws Refusal {
    cluster.work =
        step -> {
          if (step.self().equals(BOB)) {
            throw new IOException("disk full");
          }
        };
    long id = cluster.start(change(WEB));
    pass(10);

    assertThat(begun).endsWith("DISCARD_IMAGE alice").doesNotContain("DELETE alice");
    assertThat(cluster.job(id))
        .returns(JobState.ROLLED_BACK, Job::state)
        .returns("on bob: disk full", Job::cause);
  }

  @Test
  void aLongStepReportsItsProgressAndIsInterruptedByACancellation() throws Refusal {
    stepsHang = true;
    cluster.work = step -> step.progress().accept(40);
    long id = cluster.start(read(WEB));
    pass(10);
    assertThat(cluster.job(id).percent()).contains(40);

    cluster.cancel(id, false);
    pass(10);
    assertThat(cluster.job(id).state()).isEqualTo(JobState.CANCELED);
  }

  @Test
  void aStepThatGivesWayIsRepeatedAfterAPause() throws Refusal {
    stepsHang = true;
    cluster.start(read(WEB));
    pass(2);
    cluster.verificationGivesWay = true;
    pass(2);
    cluster.verificationGivesWay = false;
    pass(2);
    assertThat(hanging).isEmpty();

    pass(10);
    assertThat(begun).containsExactly("VERIFY alice", "VERIFY alice");
  }

  @Test
  void theLeaderEndsTheStepOfAFencedNode() throws Refusal {
    stepsHang = true;
    long id = cluster.start(PRUNE);
    pass(10);
    assertThat(cluster.job(id).state()).isEqualTo(JobState.RUNNING);

    cluster.powerOff(BOB);
    pass(10);
    assertThat(cluster.job(id).state()).isEqualTo(JobState.FAILED);
  }

  @ParameterizedTest
  @CsvSource({"ONE_REQUEST, 1", "ONE_JOB, 2", "ALL, 3"})
  void aScheduleLimitsTheWorkOfOneCheck(JobSchedule.PerCheck limit, int requests) throws Refusal {
    stepsHang = true;
    cluster.start(change(WEB));
    schedule(limit, read(WEB), read(MAIL), PRUNE);
    pass(1);

    assertThat(requested).hasSize(requests);
  }

  @Test
  void aRefusedRequestIsRepeatedOnlyAfterItsPause() throws Refusal {
    stepsHang = true;
    cluster.start(change(WEB));
    schedule(JobSchedule.PerCheck.ALL, read(WEB));
    pass(50);
    assertThat(requested).hasSize(1);

    pass(30);
    assertThat(requested).hasSize(2);
  }

  @Test
  void schedulesWaitWhileTheServersAreLocked() throws Refusal {
    stepsHang = true;
    long patch = cluster.start(PATCH);
    schedule(JobSchedule.PerCheck.ALL, read(WEB));
    pass(30);
    assertThat(requested).isEmpty();

    cluster.cancel(patch, false);
    pass(15);
    assertThat(requested).containsExactly(read(WEB));
  }

  private void schedule(JobSchedule.PerCheck limit, VolumeRequest... due) {
    cluster.register(
        JobType.withoutJob(VolumeRequest.RemoveImage.class, draft -> draft, (_, _) -> {})
            .dueBy(
                new JobSchedule(
                    "test",
                    Duration.ofSeconds(10),
                    Duration.ofMinutes(1),
                    limit,
                    (_, _) -> true,
                    _ ->
                        Stream.of(due)
                            .map(request -> new JobSchedule.DueRequest(request, "", "test job"))
                            .toList())));
  }

  /** Starts the daemons if necessary. */
  private void pass(int seconds) {
    if (nodes.isEmpty()) {
      for (NodeName name : cluster.members) {
        ToyNode node = new ToyNode(name);
        var _ = new JobRunner(name, cluster.types, node.time.tasks, node);
        nodes.add(node);
      }
    }
    for (int i = 0; i < seconds; i++) {
      nodes.forEach(ToyNode::passSecond);
    }
  }

  private final class ToyNode implements JobEnvironment {
    final VirtualTasks time = new VirtualTasks();
    final NodeName name;

    ToyNode(NodeName name) {
      this.name = name;
    }

    void passSecond() {
      time.tasks.publish(
          new CoreSnapshot(
              cluster.record,
              Optional.of(ToyCluster.DEFINITIONS),
              cluster.record.term(),
              cluster.format,
              true,
              true,
              name.equals(leader),
              true,
              false,
              List.of()));
      time.pass(Duration.ofSeconds(1));
    }

    @Override
    public Instant now() {
      return cluster.now;
    }

    @Override
    public CronTimes cronTimes() {
      return (_, _, _) -> Optional.empty();
    }

    @Override
    public void start(
        JobRequest request, Consumer<JobAnswer> accepted, Consumer<ApiError> refused) {
      requested.add(request.request());
      try {
        accepted.accept(cluster.submit(request, DAEMON));
      } catch (Refusal e) {
        refused.accept(e.error());
      }
    }

    @Override
    public void report(StepReport report, Consumer<Optional<StepVerdict>> answered) {
      answered.accept(
          lost.test(report.outcome())
              ? Optional.empty()
              : Optional.of(cluster.report(report, name)));
    }

    @Override
    public void run(Job job, Consumer<StepOutcome> reached) {
      begun.add(job.step().orElseThrow().action() + " " + name);
      StepOutcome outcome =
          new NodeSteps(cluster.types, name, NodeServices.of())
              .run(job, percent -> reached.accept(new StepOutcome.StepProgress(percent)));
      if (stepsHang) {
        hanging.put(job.stepId(), reached);
      } else {
        reached.accept(outcome);
      }
    }

    @Override
    public void interrupt(Job.StepId step) {
      Objects.requireNonNull(hanging.remove(step)).accept(new StepOutcome.StepInterrupted());
    }
  }
}
