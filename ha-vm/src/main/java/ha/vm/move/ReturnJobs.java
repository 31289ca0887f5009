package ha.vm.move;

import ha.agents.guest.ConfiguredVm;
import ha.api.Refusal;
import ha.api.job.VolumeRequest;
import ha.jobs.JobContext;
import ha.jobs.JobDraft;
import ha.jobs.JobSchedule;
import ha.jobs.LeaderStep;
import ha.jobs.PlanBuilder;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobState;
import ha.model.job.MigrationDetail;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Plans the return of the VMs to a server whose standby has ended. A schedule requests it, so it
 * does not matter how the standby ended, or under which leader.
 */
record ReturnJobs(JobDraft draft) {
  static final JobSchedule SCHEDULE =
      new JobSchedule(
          "vm-returns",
          Duration.ofSeconds(2),
          Duration.ofSeconds(10),
          JobSchedule.PerCheck.ALL,
          (definitions, record) -> !due(definitions, record).isEmpty(),
          state ->
              due(state.definitions(), state.record()).stream()
                  .map(node ->
                      new JobSchedule.DueRequest(
                          new VolumeRequest.ReturnVms(node),
                          "the standby has ended",
                          "return of the VMs to " + node))
                  .toList());

  private static List<NodeName> due(Definitions definitions, ClusterRecord record) {
    return definitions.servers().stream()
        .filter(node ->
            !VmMarks.HOME.on(node, record.attributes()).isEmpty()
                && record.override(standbyKey(node)).isEmpty()
                && record
                    .activeJobs()
                    .flatMap(job -> job.plan().detail(MigrationDetail.class).stream())
                    .noneMatch(detail -> detail.home().equals(Optional.of(node))))
        .toList();
  }

  static String standbyKey(NodeName node) {
    return new OperatorOverride.Standby(node, Optional.empty()).key();
  }

  Optional<JobPlan> plan(VolumeRequest.ReturnVms request) throws Refusal {
    JobContext context = draft.context();
    ClusterRecord record = context.record();
    NodeName home = request.node();
    if (!due(context.definitions(), record).contains(home)) {
      return Optional.empty();
    }
    if (context.locks().areServersLocked()) {
      throw LeaderStep.failure("a job is taking servers down");
    }
    draft.entries.addAll(VmMarks.HOME.clear(name -> !isVm(name), record, context.at()));
    SortedMap<ResourceId, NodeName> targets = new TreeMap<>();
    for (ConfiguredVm vm : ConfiguredVm.all(context.definitions())) {
      if (VmMarks.HOME.isSet(vm.name(), home, record)) {
        targets.put(vm.name(), home);
      }
    }
    if (targets.isEmpty()) {
      return Optional.empty();
    }
    PlanBuilder job = new PlanBuilder(home).byLeader(JobAction.WAIT_FOR_HOME);
    return Optional.of(
        MigrationJobs.migrating(job, targets.keySet())
            .plan(JobPlan.JobKind.RETURN_VMS, List.of())
            .with(new MigrationDetail(Optional.of(home), new TreeMap<>(), targets)));
  }

  private boolean isVm(String name) {
    return ConfiguredVm.all(draft.context().definitions()).stream()
        .anyMatch(vm -> vm.name().value().equals(name));
  }

  /** After a failure or a person's cancellation, the remaining VMs stay where they are. */
  static List<LedgerEntry> forgetHomes(LeaderStep end) {
    Job job = end.job();
    ClusterRecord record = end.context().record();
    return job.state() == JobState.DONE || job.gaveWay()
        ? List.of()
        : VmMarks.HOME.clear(
            VmMarks.HOME.on(MigrationDetail.of(job).home().orElseThrow(), record.attributes())
                ::contains,
            record,
            end.context().at());
  }
}
