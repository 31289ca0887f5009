package ha.simulation.year;

import ha.api.Refusal;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.ChangeVm;
import ha.api.job.VolumeRequest.CreateSnapshot;
import ha.api.job.VolumeRequest.PruneBackups;
import ha.api.job.VolumeRequest.RemoveSnapshot;
import ha.api.job.VolumeRequest.RepairBackups;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.backup.BackupProblems;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobState;
import ha.model.key.Spelling;
import ha.model.ledger.LedgerEntry;
import ha.model.message.ProblemKind;
import ha.model.vm.VmOperation;
import ha.simulation.fault.Injector;
import ha.simulation.oracle.Violation;
import ha.simulation.time.Dice;
import ha.simulation.world.Counters;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Runs the jobs of the {@link ReferenceCluster} with all schedules, and an incident every few days.
 */
public final class SimulatedYear {
  /** The events between which the cluster runs undisturbed. */
  public enum Incident {
    PATCH_DAY,
    SERVER_FAILURE,
    LOST_UPLINK,
    CLOCK_AHEAD,
    CLOCK_BEHIND,
    FULL_NAS,
    ABSENT_NAS,
    DAMAGED_DATA,
    SNAPSHOT,
    LARGER_DISK,
    DISK_REPLACEMENT,
    ROLLBACK,
    RESTORE_IN_PLACE,
    RESTORE_AS_COPY
  }

  private static final Duration HOUR = Duration.ofHours(1);
  private static final ResourceId COPY = new ResourceId("copy");

  /** A restore in place reads 2 TiB twice. */
  private static final Duration LONGEST_COPY = Duration.ofHours(13);

  private final Dice dice;
  private final Counters counters = new Counters();
  private final ReferenceCluster cluster = new ReferenceCluster();
  private final ModelRepository repository;
  private final YearOracle oracle;
  private final ModelJobs jobs;
  private Instant nextCheck = ReferenceCluster.START;

  public SimulatedYear(long seed) {
    dice = new Dice(seed);
    repository = new ModelRepository(dice.split());
    oracle = new YearOracle(cluster, repository);
    jobs =
        new ModelJobs(
            cluster,
            new ModelSteps(
                cluster, repository, oracle, new ModelBitmaps(cluster, repository, counters)),
            counters);
  }

  /** Returns the first violation. */
  public Optional<Violation> run(int days, List<Incident> incidents) {
    cluster.reportReplicas();
    while (elapsed().toDays() < days && oracle.violations.isEmpty()) {
      pass(hours(24, 10 * 24));
      followAlerts();
      if (!incidents.isEmpty()) {
        Incident incident = dice.pick(incidents);
        counters.count(Injector.COUNTER_PREFIX + Spelling.of(incident));
        play(incident);
      }
    }
    return oracle.violations.stream().findFirst();
  }

  public Duration elapsed() {
    return Duration.between(ReferenceCluster.START, cluster.now);
  }

  public Counters counters() {
    return counters;
  }

  private void play(Incident incident) {
    ResourceId vm =
        dice.chance(0.3) ? ReferenceCluster.VMS.getFirst() : dice.pick(ReferenceCluster.VMS);
    switch (incident) {
      case PATCH_DAY ->
          ReferenceCluster.SERVERS.forEach(node -> {
            drain(node);
            lose(node, Duration.ofMinutes(20), HOUR);
          });
      case SERVER_FAILURE -> lose(dice.pick(ReferenceCluster.SERVERS), hours(1, 96), hours(1, 14));
      case LOST_UPLINK -> ReferenceCluster.VMS.forEach(oracle::requireMovable);
      case CLOCK_AHEAD -> setClock(Duration.ofDays(dice.between(1, 400)));
      case CLOCK_BEHIND -> setClock(Duration.ofDays(-dice.between(1, 400)));
      case FULL_NAS -> {
        repository.full = true;
        passDisturbed(hours(2, 96));
        repository.full = false;
      }
      case ABSENT_NAS -> {
        repository.absent = true;
        passDisturbed(hours(2, 96));
        repository.absent = false;
      }
      case DAMAGED_DATA -> repository.damage(vm.value());
      case SNAPSHOT -> {
        request(new CreateSnapshot(vm, "before-update"));
        pass(hours(1, 24));
        request(new RemoveSnapshot(vm, "before-update"));
      }
      case ROLLBACK -> {
        request(new CreateSnapshot(vm, "before-update"));
        pass(hours(1, 24));
        destroy(
            vm, new VolumeRequest.RollBackSnapshot(vm, "before-update", Optional.empty(), false));
        request(new RemoveSnapshot(vm, "before-update"));
      }
      case RESTORE_IN_PLACE -> intactBackup(vm).ifPresent(backup -> restoreInPlace(vm, backup));
      case RESTORE_AS_COPY -> intactBackup(vm).ifPresent(this::restoreAsCopy);
      case DISK_REPLACEMENT -> replaceDisk(vm);
      case LARGER_DISK -> {
        long gib =
            cluster.record().volume(ReferenceCluster.volumeOf(vm)).orElseThrow().bytes() >> 30;
        request(ChangeVm.of(vm, Map.of("disks.root.size", (gib + 1) + "G"), List.of()));
        oracle.disturbed();
      }
    }
  }

  /** The large disk needs more than a day. That is no excuse for a missed backup. */
  private void replaceDisk(ResourceId vm) {
    cluster.failedDisks.put(vm, "Diskless");
    cluster.reportReplicas();
    NodeName node = ReferenceCluster.peerOf(cluster.hostOf(vm));
    var replacement =
        new VolumeRequest.ReplaceDisk(ReferenceCluster.volumeOf(vm), node, StorageTarget.DEFAULT);
    oracle.mayDestroy(Optional.of(vm));
    request(replacement, Duration.ofDays(2), end -> advanceAndCheck(end, () -> {}));
    oracle.mayDestroy(Optional.empty());
  }

  /** Each migration takes the VM's lock, which a snapshot also needs. */
  private void drain(NodeName node) {
    for (ResourceId vm : ReferenceCluster.VMS) {
      if (cluster.hostOf(vm).equals(node)) {
        Instant deadline = cluster.now.plus(Duration.ofMinutes(1));
        while (cluster.record().operation(vm).isPresent() && cluster.now.isBefore(deadline)) {
          jobs.advance(deadline);
        }
        cluster
            .record()
            .operation(vm)
            .ifPresent(lock -> oracle.report("S18", lock + " delays a migration"));
        migrate(vm, node);
      }
    }
  }

  private void migrate(ResourceId vm, NodeName source) {
    VmOperation lock =
        new VmOperation.VmMigration(
            vm, source, ReferenceCluster.peerOf(source), VmOperation.MigrationPhase.SENDING, false);
    ModelMigration migration =
        ModelMigration.of(
            dice.pick(List.of("libvirt", "xen")),
            ReferenceCluster.memoryBytes(vm),
            dice.pick(List.of(1, 2, 3)));
    migration
        .abortReason()
        .ifPresent(
            reason -> oracle.report("S16", "the migration of " + vm + " was aborted: " + reason));
    cluster.commit(List.of(new LedgerEntry.VmOperationChanged(cluster.clock(), lock)));
    passDisturbed(migration.duration());
    cluster.commit(List.of(new LedgerEntry.VmOperationEnded(cluster.clock(), lock)));
    counters.count("migrations");
  }

  private Optional<ModelRepository.ModelBackup> intactBackup(ResourceId vm) {
    var intact =
        repository.of(vm.value()).stream()
            .filter(backup -> repository.isRestorable(backup.id()))
            .toList();
    return intact.isEmpty() ? Optional.empty() : Optional.of(dice.pick(intact));
  }

  private void restoreInPlace(ResourceId vm, ModelRepository.ModelBackup backup) {
    destroy(
        vm,
        new VolumeRequest.RestoreInPlace(vm, backup.id(), backup.manifest(), volumeId(vm), false));
  }

  private void restoreAsCopy(ModelRepository.ModelBackup backup) {
    request(
        new VolumeRequest.RestoreAsNew(
            COPY,
            backup.id(),
            backup.manifest(),
            StorageTarget.DEFAULT,
            new TreeMap<>(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()),
        LONGEST_COPY);
    if (oracle.violations.isEmpty()) {
      destroy(COPY, new VolumeRequest.RemoveVm(COPY, List.of(volumeId(COPY))));
    }
  }

  private String volumeId(ResourceId vm) {
    return cluster.record().vm(vm).orElseThrow().volumeId();
  }

  private void destroy(ResourceId vm, VolumeRequest request) {
    oracle.mayDestroy(Optional.of(vm));
    request(request, LONGEST_COPY);
    oracle.mayDestroy(Optional.empty());
    oracle.disturbed();
  }

  /** The owner reads the alerts every few days, and does what they say. */
  private void followAlerts() {
    if (hasProblem(BackupProblems.BackupRepositoryDamaged.class)) {
      oracle.damageAlertRead();
      request(new RepairBackups(), Duration.ofDays(1));
      oracle.disturbed();
    }
    if (hasProblem(BackupProblems.BackupInFuture.class)) {
      for (String id : cluster.coverage().repository().orElseThrow().misdated()) {
        if (cluster.coverage().damage().isPresent()) {
          return; // The manual says not to delete backups before the repair.
        }
        request(new PruneBackups(Optional.of(id), false), Duration.ofDays(1));
        oracle.disturbed();
      }
    }
  }

  private boolean hasProblem(Class<? extends ProblemKind> kind) {
    return cluster.problems().stream().anyMatch(problem -> problem.is(kind));
  }

  private Duration hours(int minimum, int maximum) {
    return Duration.ofMinutes(dice.between(60L * minimum, 60L * maximum));
  }

  private void lose(NodeName node, Duration absence, Duration resynchronization) {
    cluster.members.remove(node);
    cluster.stale.add(node);
    cluster.disruptions++;
    cluster.reportReplicas();
    passDisturbed(absence);
    cluster.members.add(node);
    cluster.reportReplicas();
    passDisturbed(resynchronization);
    cluster.stale.remove(node);
    cluster.disruptions++;
    cluster.reportReplicas();
  }

  private void setClock(Duration skew) {
    cluster.skew = skew;
    passDisturbed(hours(2, 48));
    cluster.skew = Duration.ZERO;
  }

  private void request(VolumeRequest request) {
    request(request, HOUR);
  }

  private void request(VolumeRequest request, Duration limit) {
    request(request, limit, jobs::advance);
  }

  /** No scheduled job may refuse a person's request, or delay it for long. */
  private void request(VolumeRequest request, Duration limit, Consumer<Instant> advance) {
    try {
      long id = cluster.submit(request, ReferenceCluster.OWNER).job().orElseThrow().id();
      Instant deadline = cluster.now.plus(limit);
      while (cluster.record().job(id).orElseThrow().state().isActive()
          && cluster.now.isBefore(deadline)
          && oracle.violations.isEmpty()) {
        advance.accept(deadline);
      }
      Job job = cluster.record().job(id).orElseThrow();
      if (job.state() != JobState.DONE) {
        oracle.report("S18", job.label() + " is " + job.state().text() + ": " + job.cause());
      }
    } catch (Refusal e) {
      oracle.report("S18", request + " was refused: " + e.getMessage());
    }
  }

  private void passDisturbed(Duration time) {
    pass(time, oracle::disturbed);
  }

  private void pass(Duration time) {
    pass(time, () -> {});
  }

  private void pass(Duration time, Runnable eachEvent) {
    Instant end = cluster.now.plus(time);
    while (cluster.now.isBefore(end) && oracle.violations.isEmpty()) {
      advanceAndCheck(end, eachEvent);
    }
  }

  private void advanceAndCheck(Instant end, Runnable afterEvent) {
    jobs.advance(end);
    afterEvent.run();
    if (!cluster.now.isBefore(nextCheck)) {
      nextCheck = cluster.now.truncatedTo(ChronoUnit.HOURS).plus(HOUR);
      oracle.check();
    }
  }
}
