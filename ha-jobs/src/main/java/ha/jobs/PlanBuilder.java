package ha.jobs;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobStep;
import ha.model.job.VmTarget;
import ha.model.vm.PlannedVm;
import ha.model.volume.ManagedVolume;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Collects the steps of a plan. Its own steps name one subject, such as a VM or an image. */
public final class PlanBuilder {
  private final ResourceId subject;
  private final List<JobStep> steps = new ArrayList<>();
  private List<JobStep> rollback = List.of();
  private int pointOfNoReturn;
  private Optional<ManagedVolume.Backing> replaced = Optional.empty();
  private Optional<Duration> testDuration = Optional.empty();
  private Optional<PlannedVm> created = Optional.empty();
  private Optional<VmTarget> target = Optional.empty();

  public PlanBuilder(ResourceId subject) {
    this.subject = subject;
  }

  /** See {@link JobStep#server}. */
  public PlanBuilder(NodeName server) {
    this(new ResourceId(server.value()));
  }

  public PlanBuilder(VmTarget target) {
    this(target.name());
    this.target = Optional.of(target);
  }

  public PlanBuilder on(List<NodeName> nodes, JobAction... actions) {
    return add(Stream.of(actions).map(action -> new JobStep(action, subject, nodes)).toList());
  }

  public PlanBuilder byLeader(JobAction... actions) {
    return on(List.of(), actions);
  }

  public PlanBuilder add(JobStep step) {
    return add(List.of(step));
  }

  public PlanBuilder add(List<JobStep> more) {
    steps.addAll(more);
    return this;
  }

  /** The steps so far can be undone. A job that fails also lifts its own overrides. */
  public PlanBuilder undoneBy(List<JobStep> undo) {
    rollback = undo;
    pointOfNoReturn = steps.size();
    return this;
  }

  /** Continues with another plan. The steps so far must need no rollback. */
  public PlanBuilder then(JobPlan rest) {
    undoneBy(rest.rollback());
    pointOfNoReturn += rest.pointOfNoReturn();
    replaced = rest.replaced();
    created = rest.vm();
    target = target.or(rest::target);
    return add(rest.steps());
  }

  public PlanBuilder replacing(ManagedVolume.Backing old) {
    replaced = Optional.of(old);
    return this;
  }

  public PlanBuilder testingFor(Duration duration) {
    testDuration = Optional.of(duration);
    return this;
  }

  public PlanBuilder creating(PlannedVm vm) {
    created = Optional.of(vm);
    return this;
  }

  public JobPlan plan(JobKind kind, List<ManagedVolume> volumes) {
    return new JobPlan(
        kind,
        volumes,
        steps,
        rollback,
        pointOfNoReturn,
        replaced,
        testDuration,
        created,
        target,
        Optional.empty());
  }
}
