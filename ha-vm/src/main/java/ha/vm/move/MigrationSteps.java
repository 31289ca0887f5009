package ha.vm.move;

import ha.api.Refusal;
import ha.jobs.JobContext;
import ha.jobs.LeaderHandlers;
import ha.jobs.LeaderStep;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.MigrationDetail;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.HistoryEvent;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.message.Described;
import ha.vm.reboot.ServerWaits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The leader's steps of a return or a balancing. They migrate as patch day does, so a VM that
 * cannot migrate live stays where it is.
 */
public final class MigrationSteps {
  static final LeaderHandlers<MigrationSteps> HANDLERS =
      new LeaderHandlers<MigrationSteps>(MigrationSteps::new)
          .until(JobAction.WAIT_FOR_HOME, MigrationSteps::isHomeReady)
          .when(JobAction.REQUEST_MIGRATION, MigrationSteps::mayRequest, MigrationSteps::request)
          .when(JobAction.WAIT_UNTIL_MIGRATED, MigrationSteps::hasEnded, MigrationSteps::finish);

  /** A return or a balancing has left a VM where it is. */
  public record MigrationSkipped(ResourceId vm, NodeName target, String cause)
      implements Described {
    @Override
    public String text() {
      return "%s was not migrated to %s: %s".formatted(vm, target, cause);
    }
  }

  private final LeaderStep step;
  private final JobContext context;
  private final ClusterRecord record;
  private final Job job;
  private final MigrationDetail detail;
  private final ServerWaits waits;
  private final MigrationTargets checks;
  private final Map<ResourceId, NodeName> placement;

  private MigrationSteps(LeaderStep step) {
    this.step = step;
    context = step.context();
    record = context.record();
    job = step.job();
    detail = MigrationDetail.of(job);
    waits = ServerWaits.of(step);
    checks = new MigrationTargets(context);
    placement = waits.redundancy().placement();
  }

  private ResourceId vm() {
    return job.step().orElseThrow().vm();
  }

  private NodeName target() {
    return detail.target(vm());
  }

  /** One broken volume must not hold the other VMs back. Its VM returns in a later job. */
  private boolean isHomeReady() {
    NodeName home = waits.server();
    List<ResourceId> vms = detail.targets().keySet().stream().filter(this::isWanted).toList();
    return vms.isEmpty()
        || context.isOnStandby(home)
        || hasCrashed(home)
        || !context.definitions().servers().contains(home)
        || (waits.redundancy().unavailable(home).isEmpty()
            && !waits.redundancy().hasJustJoined(home)
            && !checks.isResyncing(home)
            && vms.stream().anyMatch(vm -> !isPostponed(vm)));
  }

  /** A fence during the standby can be a part of the repair. */
  private boolean hasCrashed(NodeName home) {
    Instant standbyEnded =
        record.history().reversed().stream()
            .filter(event -> event.field("key").equals(ReturnJobs.standbyKey(home)))
            .findFirst()
            .map(HistoryEvent::at)
            .orElse(job.started());
    return !context.isOnStandby(home)
        && checks.lastFence(home).filter(standbyEnded::isBefore).isPresent();
  }

  /** False once a person has moved or stopped the VM. */
  private boolean isWanted(ResourceId vm) {
    return detail
        .home()
        .map(home -> VmMarks.HOME.isSet(vm, home, record))
        .orElseGet(
            () -> placement.containsKey(vm) && placement.get(vm).equals(detail.sources().get(vm)));
  }

  /** True if the VM keeps its home, and returns in a later job. */
  private boolean isPostponed(ResourceId vm) {
    return detail
        .home()
        .filter(home -> !hasCrashed(home))
        .filter(home ->
            waits.redundancy().unavailable(home).isPresent()
                || waits.redundancy().hasJustJoined(home)
                || !checks.isInSync(vm)
                || Optional.ofNullable(placement.get(vm))
                    .filter(context.inMaintenance()::contains)
                    .isPresent())
        .isPresent();
  }

  /** A job that changes the VM may restart it, and its lock would delay the migration anyway. */
  private boolean mayRequest() {
    return context.settled() && record.operation(vm()).isEmpty();
  }

  private List<LedgerEntry> request() throws Refusal {
    ResourceId vm = vm();
    if (!isWanted(vm)) {
      return List.of();
    }
    if (placement.getOrDefault(vm, target()).equals(target())) {
      return arrived();
    }
    if (isPostponed(vm)) {
      return List.of();
    }
    try {
      Map<ResourceId, NodeName> targets = checkedTargets();
      List<LedgerEntry> entries = new ArrayList<>(waits.migrations(targets));
      targets.keySet().forEach(moving -> entries.addAll(markSource(moving)));
      return List.copyOf(entries);
    } catch (Refusal e) {
      return skip(e.error().message());
    }
  }

  private Map<ResourceId, NodeName> checkedTargets() throws Refusal {
    Optional<String> obstacle = obstacle();
    if (obstacle.isPresent()) {
      throw LeaderStep.failure(obstacle.get());
    }
    List<ResourceId> together = context.moves().together(vm(), target());
    Map<ResourceId, NodeName> targets = new TreeMap<>();
    for (ResourceId vm : together) {
      if (!isWanted(vm) || !target().equals(detail.targets().get(vm))) {
        throw LeaderStep.failure(Phrases.all(together) + " can only migrate together");
      }
      if (record.override(OperatorOverride.Move.key(vm)).isPresent()) {
        throw LeaderStep.failure("another move of " + vm + " is active");
      }
      if (!checks.isInSync(vm)) {
        throw LeaderStep.failure("the replicas of " + vm + " are not in sync");
      }
      targets.put(vm, target());
    }
    return targets;
  }

  private Optional<String> obstacle() {
    boolean automatic = detail.home().isEmpty() && job.isAutomatic();
    return detail
        .home()
        .filter(this::hasCrashed)
        .map(home -> home + " has failed since its standby ended")
        .or(() -> checks.obstacle(target(), automatic))
        .or(() -> automatic ? checks.moreUrgentWork() : Optional.empty());
  }

  /** A person who waits for the job must learn that it has not done its work. */
  private List<LedgerEntry> skip(String cause) throws Refusal {
    var skipped = new MigrationSkipped(vm(), target(), cause);
    if (!job.isAutomatic()) {
      throw LeaderStep.failure(skipped.text());
    }
    LedgerEntry note =
        LedgerEntry.Noted.of(context.at(), skipped, Optional.of(vm()), Optional.of(target()));
    return Stream.concat(forgetHome(vm()).stream(), Stream.of(note)).toList();
  }

  private List<LedgerEntry> forgetHome(ResourceId vm) {
    return detail.home().isPresent() ? VmMarks.HOME.clear(vm, record, context.at()) : List.of();
  }

  /** The moves of this step that have been neither completed, nor replaced, nor canceled. */
  private Map<ResourceId, NodeName> requested() {
    Map<ResourceId, NodeName> targets = new TreeMap<>();
    for (ClusterRecord.OverrideFact fact : record.overrides()) {
      if (fact.job().equals(Optional.of(job.id()))
          && fact.override() instanceof OperatorOverride.Move move) {
        move.to().ifPresent(target -> targets.put(move.resource(), target));
      }
    }
    return targets;
  }

  /** The move must not wait for a target that has gone, or it would fire when that one is back. */
  private boolean hasEnded() throws Refusal {
    if (waits.redundancy().unavailable(target()).isPresent()) {
      return true;
    }
    Map<ResourceId, NodeName> requested = requested();
    // The cancellation of a running migration lifts its move, and then counts as a failure.
    waits.requireNoFailedMigration(
        vm -> vm.equals(vm()) || requested.containsKey(vm), job.changed());
    if (requested.isEmpty()) {
      return record.operation(vm()).isEmpty();
    }
    if (!context.settled()
        || requested.keySet().stream().anyMatch(vm -> record.operation(vm).isPresent())) {
      return false;
    }
    try {
      waits.requireArrived(requested);
      return true;
    } catch (Refusal e) {
      if (step.hasGivenUp()) {
        throw e;
      }
      return false;
    }
  }

  private List<LedgerEntry> finish() throws Refusal {
    List<LedgerEntry> entries = new ArrayList<>(step.liftOwnOverrides());
    if (isWanted(vm()) && placement.getOrDefault(vm(), target()).equals(target())) {
      entries.addAll(arrived());
    } else if (isWanted(vm()) && !isPostponed(vm()) && wasRequested()) {
      entries.addAll(skip(obstacle().orElse("its move has ended without a migration")));
    }
    return entries;
  }

  /** A new standby is about to move the VM away again. */
  private List<LedgerEntry> arrived() {
    return context.isOnStandby(target()) ? List.of() : forgetHome(vm());
  }

  private boolean wasRequested() {
    return record.history().stream()
        .anyMatch(event ->
            !event.at().isBefore(job.started())
                && event.author().equals(job.author())
                && event.field("key").equals(OperatorOverride.Move.key(vm())));
  }

  /** Only a person's balancing lifts earlier marks, so automatic moves never form a cycle. */
  private List<LedgerEntry> markSource(ResourceId vm) {
    List<LedgerEntry> entries = new ArrayList<>();
    NodeName source = detail.sources().get(vm);
    if (source != null) {
      if (!job.isAutomatic()) {
        entries.addAll(VmMarks.LEFT.clear(vm, record, context.at()));
      }
      entries.add(VmMarks.LEFT.set(vm, source, context.at()));
    }
    return entries;
  }
}
