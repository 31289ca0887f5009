package ha.jobs;

import ha.api.Refusal;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobList;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.QueuedJob;
import ha.model.NodeName;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobStep;
import ha.model.ledger.ClusterRecord;
import ha.model.plan.PlannedAction;
import ha.model.volume.ManagedVolume;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The registered job types. Thread-safe. */
public final class JobTypes {
  private final List<JobType<?>> all;
  private final List<JobType.DirectAction<JobDraft, JobPlan>> checks;
  private final Map<JobAction, StepHandlers> handlers = new EnumMap<>(JobAction.class);

  /** {@code checks} can refuse the plan of any type, or add warnings to it. */
  public JobTypes(
      List<List<JobType<?>>> features, List<JobType.DirectAction<JobDraft, JobPlan>> checks) {
    this.all = features.stream().flatMap(List::stream).toList();
    this.checks = List.copyOf(checks);
    for (StepHandlers group :
        all.stream().flatMap(type -> type.handlers.stream()).distinct().toList()) {
      for (JobAction action : group.actions()) {
        if (handlers.put(action, group) != null) {
          throw new IllegalStateException(action + " has two handlers");
        }
      }
    }
  }

  /** Adds the types of a feature that depends on these. Its checks run first. */
  public JobTypes plus(
      List<List<JobType<?>>> features, List<JobType.DirectAction<JobDraft, JobPlan>> moreChecks) {
    return new JobTypes(
        Stream.concat(Stream.of(all), features.stream()).toList(),
        Stream.concat(moreChecks.stream(), checks.stream()).toList());
  }

  public JobType<?> of(Class<?> request) {
    return all.stream()
        .filter(type -> type.request == request)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(request + " has no job type"));
  }

  public StepHandlers handlers(JobAction action) {
    return Objects.requireNonNull(handlers.get(action), () -> action + " has no handler");
  }

  public List<JobSchedule> schedules() {
    return all.stream().flatMap(type -> type.schedules.stream()).toList();
  }

  /** The jobs for the API, with the blocker of each one that waits. */
  public JobList list(List<Job> jobs) {
    JobLocks locks = new JobLocks(this, jobs);
    return new JobList(
        jobs,
        jobs.stream()
            .flatMap(job ->
                locks.blocker(job).map(other -> new QueuedJob(job.id(), other.id())).stream())
            .toList());
  }

  /** Queries the servers, and submits the request to the leader. Blocks. */
  public JobAnswer start(JobRequest request, ClusterApi cluster) throws Refusal {
    return of(request.request().getClass()).start(request, cluster);
  }

  /**
   * The jobs for a node's {@link JobWorker}. A job is omitted while its step is in the way of one
   * of the node's resource operations. The worker then interrupts the step, and repeats it later.
   */
  public List<Job> runnableOn(
      NodeName node, ClusterRecord record, List<PlannedAction.Operation> running) {
    var activity = new NodeHandlers.NodeActivity(node, record, running);
    Predicate<JobStep> givesWay =
        step ->
            handlers(step.action()) instanceof NodeHandlers<?> group
                && group.mustGiveWay(step, activity);
    return record.jobs().stream()
        .filter(job ->
            !job.waitingFor().contains(node)
                || (job.step().filter(givesWay).isEmpty() && !blocksUnmount(job, running)))
        .toList();
  }

  /** A file system with an open file cannot be unmounted, and its node would be fenced. */
  private static boolean blocksUnmount(Job job, List<PlannedAction.Operation> running) {
    return job.plan().volumes().stream()
        .filter(ManagedVolume::hasFiles)
        .anyMatch(volume ->
            running.stream()
                .anyMatch(operation ->
                    operation.operation().equals("stop")
                        && operation.resource().base().equals(volume.provider().value())));
  }

  /** A job can have several: a restore under a new name also creates a VM. */
  Stream<JobType<?>> owners(JobPlan plan) {
    return all.stream().filter(type -> type.owns.test(plan));
  }

  void check(JobDraft draft, JobPlan plan) throws Refusal {
    List<StepHandlers> declared = owners(plan).flatMap(type -> type.handlers.stream()).toList();
    for (JobStep step : Stream.concat(plan.steps().stream(), plan.rollback().stream()).toList()) {
      StepHandlers group = handlers(step.action());
      if (!declared.contains(group) || step.nodes().isEmpty() != group instanceof LeaderHandlers) {
        throw new IllegalStateException(plan.kind() + " declares no handler for " + step);
      }
    }
    for (var check : checks) {
      check.apply(draft, plan);
    }
  }
}
