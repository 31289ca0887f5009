package ha.vm.move;

import ha.agents.guest.ConfiguredVm;
import ha.api.Refusal;
import ha.api.VolumeError;
import ha.api.job.VolumeRequest;
import ha.jobs.BalanceGoal;
import ha.jobs.JobContext;
import ha.jobs.JobDraft;
import ha.jobs.JobSchedule;
import ha.jobs.LockScope;
import ha.jobs.PlanBuilder;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import ha.model.job.Job;
import ha.model.job.JobPlan;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobState;
import ha.model.job.MigrationDetail;
import ha.model.ledger.ClusterRecord;
import ha.vm.reboot.ClusterRedundancy;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Plans the job of {@code hactl vm balance}, which the leader can also request automatically. */
public record BalanceJobs(JobDraft draft) {
  /** The pause after a balancing that has failed, or that a person has canceled. */
  private static final Duration AFTER_FAILURE = Duration.ofDays(1);

  static final JobSchedule SCHEDULE =
      new JobSchedule(
          "vm-balancing",
          Duration.ofMinutes(5),
          Duration.ofMinutes(5),
          JobSchedule.PerCheck.ONE_REQUEST,
          (definitions, _) -> isAutomatic(definitions),
          state ->
              isDue(state)
                  ? List.of(
                      new JobSchedule.DueRequest(
                          new VolumeRequest.BalanceVms(Optional.empty()),
                          "automatic balancing",
                          "automatic balancing"))
                  : List.of());

  public static boolean isAutomatic(Definitions definitions) {
    return definitions.clusterOptionWithoutRule(OptionNames.Cluster.AUTO_BALANCE).equals("true");
  }

  /** True while VMs are about to return to a server, or are being balanced. */
  public static boolean areVmsMoving(Definitions definitions, ClusterRecord record) {
    return record.activeJobs().anyMatch(job -> job.plan().kind() == JobKind.BALANCE_VMS)
        || definitions.servers().stream()
            .anyMatch(node -> !VmMarks.HOME.on(node, record.attributes()).isEmpty());
  }

  private static boolean isDue(JobSchedule.ScheduleInput state) {
    return !areVmsMoving(state.definitions(), state.record())
        && state.record().jobs().reversed().stream()
            .filter(job -> job.plan().kind() == JobKind.BALANCE_VMS)
            .findFirst()
            .filter(job -> job.state() != JobState.DONE && !job.gaveWay())
            .filter(job -> job.changed().plus(AFTER_FAILURE).isAfter(state.now()))
            .isEmpty();
  }

  Optional<JobPlan> plan(VolumeRequest.BalanceVms request) throws Refusal {
    JobContext context = draft.context();
    if (draft.isAutomatic()
        && (!context.settled()
            || areVmsMoving(context.definitions(), context.record())
            || new MigrationTargets(context).moreUrgentWork().isPresent())) {
      return Optional.empty();
    }
    requireNoRival();
    SequencedMap<ResourceId, NodeName> targets = context.moves().balance(goal(request));
    if (targets.isEmpty()) {
      return Optional.empty();
    }
    SortedMap<ResourceId, NodeName> sources = new ClusterRedundancy(context).placement();
    sources.keySet().retainAll(targets.keySet());
    return Optional.of(
        MigrationJobs.migrating(new PlanBuilder(new ResourceId("cluster")), targets.keySet())
            .plan(JobKind.BALANCE_VMS, List.of())
            .with(new MigrationDetail(Optional.empty(), sources, new TreeMap<>(targets))));
  }

  private void requireNoRival() throws Refusal {
    JobContext context = draft.context();
    Optional<Job> rival =
        context
            .record()
            .activeJobs()
            .filter(job ->
                job.plan().kind() == JobKind.BALANCE_VMS || context.locks().locksServers(job))
            .findFirst();
    if (rival.isPresent()) {
      throw LockScope.busy(VolumeError.OTHER_JOB_ACTIVE, rival.get(), "running");
    }
  }

  private BalanceGoal goal(VolumeRequest.BalanceVms request) {
    JobContext context = draft.context();
    MigrationTargets checks = new MigrationTargets(context);
    Set<NodeName> servers = new HashSet<>();
    for (NodeName node : context.definitions().servers()) {
      checks
          .obstacle(node, draft.isAutomatic())
          .ifPresentOrElse(cause -> warn(cause + ", so it is left out."), () -> servers.add(node));
    }
    Set<ResourceId> staying = new HashSet<>();
    context
        .record()
        .activeJobs()
        .flatMap(job -> job.plan().detail(MigrationDetail.class).stream())
        .forEach(returning -> staying.addAll(returning.targets().keySet()));
    for (ConfiguredVm vm : ConfiguredVm.all(context.definitions())) {
      if (draft.isAutomatic() && wasJustSkipped(vm.name())) {
        staying.add(vm.name());
      }
      if (!checks.isInSync(vm.name()) && staying.add(vm.name()) && servers.size() > 1) {
        warn(vm.name() + " stays where it is, because its replicas are not in sync.");
      }
    }
    Map<ResourceId, Double> busyCpus = new TreeMap<>();
    request
        .cpu()
        .ifPresent(cpu ->
            context
                .definitions()
                .vms()
                .forEach((vm, spec) ->
                    busyCpus.put(vm, cpu.usedShares().getOrDefault(vm, 0.0) * spec.cpus())));
    return new BalanceGoal(
        servers,
        (vm, target) ->
            !staying.contains(vm)
                && !(draft.isAutomatic() && VmMarks.LEFT.isSet(vm, target, context.record())),
        request.cpu().map(VolumeRequest.CpuUsage::serverCpus).orElseGet(TreeMap::new),
        busyCpus,
        draft.isAutomatic());
  }

  /** A lasting obstacle must not cause a new job at each check. */
  private boolean wasJustSkipped(ResourceId vm) {
    JobContext context = draft.context();
    return context.record().history().stream()
        .anyMatch(event ->
            event.resource().equals(Optional.of(vm))
                && event.at().plus(AFTER_FAILURE).isAfter(context.at())
                && event.is(MigrationSteps.MigrationSkipped.class));
  }

  /** A schedule would log a warning as a failure, every time. */
  private void warn(String text) {
    if (!draft.isAutomatic()) {
      draft.warnings.add(text);
    }
  }
}
