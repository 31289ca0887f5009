package ha.core.evacuation;

import ha.agents.guest.ConfiguredVm;
import ha.api.NodeStatus;
import ha.api.ResourceStatus;
import ha.core.api.config.JobFeatures;
import ha.core.api.replica.CurrentReplicas;
import ha.core.api.view.ApiView;
import ha.core.api.view.InstanceStates;
import ha.core.api.view.PlanSummaries;
import ha.core.api.whatif.MemoryCapacity;
import ha.core.controller.plan.Decider;
import ha.core.controller.plan.EvacuationGuard;
import ha.core.controller.plan.PlanInputs;
import ha.core.controller.state.FailureRules;
import ha.core.controller.state.NodeReport;
import ha.jobs.JobLocks;
import ha.model.NodeName;
import ha.model.OperationKey;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.definition.Definitions;
import ha.model.definition.MigrationVolumes;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.job.Job;
import ha.model.ledger.ClusterUplinks;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.plan.Decision;
import ha.model.plan.Plan;
import ha.model.plan.Reason;
import ha.model.snapshot.CannotRun;
import ha.policy.whatif.FailingStarts;
import ha.storage.plan.VolumeJobs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks that one VM can migrate live without affecting any other resource. */
public record MigrationCheck(ApiView view, Definitions definitions, Decider decider, Primitive vm) {
  public boolean runsOn(NodeName node) {
    return InstanceStates.of(view.reports().getOrDefault(node, NodeReport.EMPTY), vm.id().value())
        != ResourceStatus.State.STOPPED;
  }

  public Optional<String> mayRestart() {
    OperationKey migration = new OperationKey(vm.id(), "migrate_to", Duration.ZERO);
    return FailureRules.reaction(vm, migration, definitions, view.at()).equals(Optional.of("stay"))
        ? Optional.empty()
        : Optional.of(
            "it needs 'live-migration: true' and 'operations: {migrate_to: {on-fail: stay}}', so"
                + " that a move cannot restart it");
  }

  /** Why the VM cannot be evacuated to any node. */
  Optional<String> objection() {
    Optional<String> restart = mayRestart();
    if (restart.isPresent()) {
      return restart;
    }
    JobLocks locks = new JobLocks(JobFeatures.ALL, view.record().jobs());
    for (ResourceId volume : ownVolumes()) {
      Optional<Job> job = locks.changer(VolumeJobs.LOCK, volume);
      if (job.isPresent()) {
        return Optional.of(job.get().label() + " is changing its volume");
      }
    }
    return MemoryCapacity.whyUnknown(vm, definitions, view)
        .map(why -> "it is unknown whether it fits on another node, because " + why);
  }

  /** Why the VM cannot be evacuated to {@code target}. */
  Optional<String> objection(NodeName source, NodeName target) {
    LedgerEntry entry =
        new LedgerEntry.OverrideSet(
            view.at(),
            OperatorOverride.Move.evacuating(vm.id(), source, target),
            LedgerEntry.CLUSTER,
            "");
    PlanInputs inputs = PlanSummaries.inputsAfter(List.of(entry), definitions, view);
    Map<ResourceId, ResourceId> owners = MigrationVolumes.of(definitions);
    // The VM may use a volume without an owner, for example through a cluster file system.
    return staleVolumes(target)
        .filter(volume -> owners.getOrDefault(volume, vm.id()).equals(vm.id()))
        .findFirst()
        .map(volume -> "the replica of " + volume + " on " + target + " is not up to date")
        .or(() -> ClusterUplinks.of(view.record()).lossByMove(vm.id(), source, target))
        .or(() -> deadLink(view, vm, source, target))
        .or(() -> sideEffect(inputs, target))
        .or(() ->
            sideEffect(MemoryCapacity.enforced(inputs), target)
                .map(_ -> target + " does not have enough free capacity"))
        .or(() -> failingStart(inputs));
  }

  /** A migration over a failed link would only wait for its timeout. */
  public static Optional<String> deadLink(
      ApiView view, Primitive vm, NodeName source, NodeName target) {
    String host = new ConfiguredVm(vm).migrationHost(target, view.record()).orElse("");
    int number =
        view.definitions()
            .map(all -> all.nodes().get(target))
            .map(node -> node.links().indexOf(host))
            .orElse(-1);
    return Stream.of(source, target)
        .flatMap(node -> view.links().getOrDefault(node, List.of()).stream())
        .filter(link -> link.number() == number && link.state() == NodeStatus.LinkState.DOWN)
        .findFirst()
        .map(_ ->
            "its migration address %s is on link %d, which is down; set 'migration-hosts' to the addresses of another link"
                .formatted(host, number));
  }

  public Optional<String> failingStart(PlanInputs inputs) {
    return new FailingStarts(inputs.definitions(), inputs.snapshot(), inputs.decide(decider))
        .all().stream()
            .filter(start -> start.resource().equals(vm.id().value()))
            .map(CannotRun::text)
            .findFirst();
  }

  boolean hasStaleReplicaOn(NodeName node) {
    return staleVolumes(node).anyMatch(ownVolumes()::contains);
  }

  private List<ResourceId> ownVolumes() {
    return MigrationVolumes.of(definitions).entrySet().stream()
        .filter(owned -> owned.getValue().equals(vm.id()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private Stream<ResourceId> staleVolumes(NodeName node) {
    return new CurrentReplicas(view)
        .lastReported().volumes().stream()
            .filter(volume -> volume.nodes().contains(node) && !volume.current().contains(node))
            .map(volume -> new ResourceId(volume.resource()));
  }

  private Optional<String> sideEffect(PlanInputs inputs, NodeName target) {
    // Not through PlanInputs.decide, whose guard would hide the interruptions.
    Plan plan = decider.decide(inputs.definitions(), inputs.snapshot(), inputs.at());
    Set<ResourceId> interrupted = EvacuationGuard.interrupted(plan, definitions);
    if (!interrupted.isEmpty()) {
      return Optional.of(
          "the move would stop or restart " + Phrases.few(List.copyOf(interrupted), 5, ", "));
    }
    List<Decision> migrations =
        plan.decisions().stream()
            .filter(d -> d.kind() == Decision.Kind.MIGRATE && !d.blocked())
            .toList();
    if (migrations.stream()
        .noneMatch(d -> d.resource().equals(vm.id()) && d.to().equals(Optional.of(target)))) {
      return Optional.of(whyItStays(plan, target));
    }
    return migrations.stream()
        .filter(d -> !d.resource().equals(vm.id()))
        .findFirst()
        .map(d -> d.resource() + " would have to move at the same time");
  }

  public String whyItStays(Plan plan, NodeName target) {
    return plan.decisions().stream()
        .filter(decision -> decision.base().equals(vm.id()))
        .flatMap(decision -> decision.nodes().stream())
        .flatMap(verdict -> {
          Score decisive = verdict.node().equals(target) ? Score.MINUS_INFINITY : Score.INFINITY;
          return verdict.contributions().stream()
              .filter(reason -> reason.score().equals(Optional.of(decisive)));
        })
        .map(Reason::text)
        .findFirst()
        .orElse("the configuration does not allow a move to " + target);
  }
}
