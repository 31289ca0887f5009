package ha.vm.move;

import ha.api.job.VolumeRequest;
import ha.jobs.JobPriority;
import ha.jobs.JobType;
import ha.jobs.PlanBuilder;
import ha.model.ResourceId;
import ha.model.job.JobAction;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobStep;
import ha.model.job.MigrationDetail;
import java.util.Collection;
import java.util.List;

/** The jobs that only migrate VMs. The automatic ones give way to patch day and the drill. */
public final class MigrationJobs {
  public static final List<JobType<?>> TYPES =
      List.of(
          JobType.ifNeeded(VolumeRequest.ReturnVms.class, ReturnJobs::new, ReturnJobs::plan)
              .storedAs(JobKind.RETURN_VMS)
              .withPriority(JobPriority.MAINTENANCE)
              .queriesHostsIf(_ -> false)
              .handledBy(MigrationSteps.HANDLERS)
              .whenEnded(ReturnJobs::forgetHomes)
              .dueBy(ReturnJobs.SCHEDULE)
              .since(MigrationDetail.FORMAT),
          JobType.ifNeeded(VolumeRequest.BalanceVms.class, BalanceJobs::new, BalanceJobs::plan)
              .storedAs(JobKind.BALANCE_VMS)
              .withPriority(JobPriority.MAINTENANCE)
              .queriesHostsIf(_ -> false)
              .completedBy((_, cluster) -> CpuReadings.request(cluster))
              .handledBy(MigrationSteps.HANDLERS)
              .dueBy(BalanceJobs.SCHEDULE)
              .since(MigrationDetail.FORMAT));

  private MigrationJobs() {}

  /** Each VM has its own steps, so that the job checks the cluster before each migration. */
  static PlanBuilder migrating(PlanBuilder job, Collection<ResourceId> vms) {
    for (ResourceId vm : vms) {
      job.add(new JobStep(JobAction.REQUEST_MIGRATION, vm, List.of()))
          .add(new JobStep(JobAction.WAIT_UNTIL_MIGRATED, vm, List.of()));
    }
    return job;
  }
}
