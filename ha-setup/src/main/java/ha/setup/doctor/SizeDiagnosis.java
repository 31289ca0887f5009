package ha.setup.doctor;

import ha.api.ClusterStatus;
import ha.api.DoctorFinding;
import ha.api.ResourceStatus;
import ha.api.VerdictCode;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.Sizes;
import ha.model.backup.BackupSettings;
import ha.model.backup.BackupSubject;
import ha.model.backup.BackupSubject.SubjectKind;
import ha.model.backup.CronTimes;
import ha.model.definition.Definitions;
import ha.model.definition.MigrationSettings;
import ha.model.definition.ResyncRates;
import ha.model.ledger.BackupCoverage;
import ha.model.message.Fix;
import ha.model.ownership.VolumeUsers;
import ha.model.vm.HypervisorType;
import ha.model.volume.ManagedVolume;
import ha.setup.doctor.DurationEstimate.LongWork;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The findings about backups, and the estimates, that follow from the sizes of the VMs. */
public record SizeDiagnosis(
    ClusterStatus status, Definitions definitions, ManagedVolumeList managed, CronTimes times) {
  private static final long MIB = 1 << 20;

  /** The payload of 1 GbE. */
  private static final long LINK_RATE = 110 * MIB;

  /** Enough scheduled times to find the shortest interval of a weekly schedule. */
  private static final int SAMPLED_RUNS = 8;

  List<DoctorFinding> findings() {
    List<DoctorFinding> found = new ArrayList<>();
    List<String> unprotected =
        subjects()
            .filter(subject -> subject.kind() == SubjectKind.VM && !isBackedUp(subject))
            .map(BackupSubject::name)
            .toList();
    Optional<BackupSettings> backup = definitions.backup();
    if (!unprotected.isEmpty()) {
      found.add(
          DoctorFinding.warning(
              VerdictCode.VM_NOT_BACKED_UP,
              "these VMs have no backup, and none is scheduled: "
                  + Phrases.few(unprotected, 5, ", "),
              backup.isEmpty()
                  ? Fix.hactl("vm", "backup", "setup", "REPOSITORY")
                  : Fix.hactl("vm", "backup", "run", unprotected.getFirst())));
    }
    unprotectedVolumes().ifPresent(found::add);
    backup.flatMap(this::onlyFull).ifPresent(found::add);
    backup
        .filter(_ -> subjects().findAny().isPresent())
        .flatMap(settings -> overrun(settings).or(() -> skippedRuns(settings)))
        .ifPresent(found::add);
    return found;
  }

  /** The volumes of adopted VMs and of other resources. */
  private Optional<DoctorFinding> unprotectedVolumes() {
    List<String> names = new ArrayList<>();
    for (ManagedVolume volume : managed.volumes()) {
      BackupSubject subject = BackupSubject.of(volume);
      if (subject.kind() == SubjectKind.RAW_VOLUME
          && subjects().anyMatch(subject::equals)
          && !isBackedUp(subject)) {
        List<ResourceId> users = VolumeUsers.of(volume, definitions, managed.vms());
        if (!users.isEmpty()) {
          names.add(volume.name() + " of " + Phrases.all(users));
        }
      }
    }
    Fix setup = Fix.hactl("vm", "backup", "setup");
    return Optional.of(names)
        .filter(some -> !some.isEmpty())
        .map(some ->
            DoctorFinding.warning(
                VerdictCode.VM_NOT_BACKED_UP,
                "these volumes have no backup, and none is scheduled: "
                    + Phrases.few(some, 5, ", "),
                definitions.backup().isEmpty()
                    ? setup.with("REPOSITORY")
                    : setup.with("--all-volumes")));
  }

  private Optional<DoctorFinding> onlyFull(BackupSettings settings) {
    return subjects()
        .filter(subject ->
            settings.differentialDays().isEmpty()
                && settings.scheduleOf(subject).isPresent()
                && isKvmGuest(subject))
        .findAny()
        .map(_ ->
            DoctorFinding.warning(
                DoctorCode.BACKUPS_NOT_DIFFERENTIAL,
                "each backup reads the whole disk, although KVM guests can have differential"
                    + " backups",
                Fix.hactl("vm", "backup", "setup", "--differential-days", "30"),
                Fix.hactl("vm", "backup", "setup", "--differential-days", "0")
                    .after("to keep full backups, run")));
  }

  private boolean isKvmGuest(BackupSubject subject) {
    return managed.vms().stream()
        .anyMatch(
            vm -> BackupSubject.of(vm).equals(subject) && vm.hypervisor() != HypervisorType.XEN);
  }

  /** The VMs and the volumes. */
  private Stream<BackupSubject> subjects() {
    return BackupCoverage.subjects(definitions, managed.vms(), managed.volumes()).stream()
        .filter(subject -> subject.kind() != SubjectKind.CLUSTER);
  }

  private boolean isBackedUp(BackupSubject subject) {
    return definitions.backup().flatMap(settings -> settings.scheduleOf(subject)).isPresent()
        || status.backups().stream()
            .anyMatch(
                health -> health.subject().equals(subject) && health.lastBackup().isPresent());
  }

  /**
   * A server is overloaded if the shares of its time that its backups need add up to more than 1.
   */
  private Optional<DoctorFinding> overrun(BackupSettings settings) {
    double load =
        busiestServer(
            settings,
            subject ->
                settings
                    .scheduleOf(subject)
                    .flatMap(cron -> shortestInterval(cron, settings.zone()))
                    .map(interval -> 1.0 / interval.toSeconds())
                    .orElse(0.0));
    return load / backupRate(settings) <= 1
        ? Optional.empty()
        : Optional.of(
            DoctorFinding.warning(
                DoctorCode.BACKUP_ROUND_TOO_LONG,
                "the backups cannot keep up with their schedule: a server would have to read %s per second"
                    .formatted(Sizes.rounded((long) load)),
                Fix.advice(
                    "give large VMs a less frequent schedule under 'backup: schedules', or raise"
                        + " 'max-rate'")));
  }

  /** A server stores one backup at a time, and any two VMs can come to share a server. */
  private Optional<DoctorFinding> skippedRuns(BackupSettings settings) {
    List<BackupSubject> scheduled =
        subjects().filter(subject -> settings.scheduleOf(subject).isPresent()).toList();
    long largest =
        managed.volumes().stream()
            .filter(volume -> scheduled.stream().anyMatch(one -> one.source().equals(volume.id())))
            .mapToLong(SizeDiagnosis::size)
            .max()
            .orElse(0);
    Duration longest = Duration.ofSeconds(largest / backupRate(settings));
    List<String> delayed =
        scheduled.stream()
            .filter(subject ->
                settings
                    .scheduleOf(subject)
                    .flatMap(cron -> shortestInterval(cron, settings.zone()))
                    .filter(interval -> interval.compareTo(longest) < 0)
                    .isPresent())
            .map(BackupSubject::name)
            .toList();
    return delayed.isEmpty()
        ? Optional.empty()
        : Optional.of(
            DoctorFinding.warning(
                DoctorCode.BACKUP_ROUND_TOO_LONG,
                "scheduled backups of %s are skipped while the same server stores a backup of %s"
                    .formatted(Phrases.few(delayed, 5, ", "), Sizes.rounded(largest)),
                Fix.advice("choose a less frequent schedule, or raise 'max-rate'")));
  }

  private Optional<Duration> shortestInterval(String cron, String zone) {
    List<Instant> runs =
        Stream.iterate(
                times.next(cron, zone, status.at()),
                Optional::isPresent,
                run -> run.flatMap(at -> times.next(cron, zone, at)))
            .limit(SAMPLED_RUNS)
            .flatMap(Optional::stream)
            .toList();
    return IntStream.range(1, runs.size())
        .mapToObj(i -> Duration.between(runs.get(i - 1), runs.get(i)))
        .min(Comparator.naturalOrder());
  }

  /**
   * The weighted size of the backups that one server stores. That is the one with the Secondary,
   * unless it tracks a guest's changes.
   */
  private double busiestServer(BackupSettings settings, ToDoubleFunction<BackupSubject> weight) {
    Map<NodeName, Double> bytes = new TreeMap<>();
    for (BackupSubject subject : subjects().filter(settings::includes).toList()) {
      for (ManagedVolume volume : managed.volumes()) {
        if (volume.id().equals(subject.source()) && !volume.isOldReplica()) {
          Optional<NodeName> host =
              host(
                  subject.kind() == SubjectKind.VM
                      ? new ResourceId(subject.name())
                      : volume.mountResource());
          boolean onHost = settings.maxBaseAge().isPresent() && isKvmGuest(subject);
          NodeName node =
              volume.nodes().stream()
                  .min(Comparator.comparing(one -> host.equals(Optional.of(one)) != onHost))
                  .orElseThrow();
          bytes.merge(node, weight.applyAsDouble(subject) * size(volume), Double::sum);
        }
      }
    }
    return bytes.values().stream().max(Comparator.naturalOrder()).orElse(0.0);
  }

  private Optional<NodeName> host(ResourceId resource) {
    return status.resource(resource).flatMap(ResourceStatus::activeNode);
  }

  private static long size(ManagedVolume volume) {
    return volume.disks().stream().mapToLong(ManagedVolume::bytes).sum();
  }

  private static long backupRate(BackupSettings settings) {
    return settings.bytesPerSecond().orElse(LINK_RATE);
  }

  List<DurationEstimate> estimates() {
    List<DurationEstimate> all = new ArrayList<>();
    definitions
        .backup()
        .ifPresent(settings ->
            add(
                all,
                LongWork.BACKUP_ROUND,
                Optional.empty(),
                (long) busiestServer(settings, _ -> 1),
                backupRate(settings),
                "on the busier server"));
    long migrationRate =
        MigrationSettings.of(definitions).bandwidth().map(mib -> mib * MIB).orElse(LINK_RATE);
    for (NodeName node : definitions.servers()) {
      long memory =
          managed.vms().stream()
              .filter(vm -> host(vm.name()).equals(Optional.of(node)))
              .mapToLong(vm -> vm.spec().memoryBytes())
              .sum();
      add(
          all,
          LongWork.DRAIN,
          Optional.of(node),
          definitions.servers().size() > 1 ? memory : 0,
          migrationRate,
          "of memory, if the guests are idle");
    }
    long replicated =
        managed.volumes().stream()
            .filter(volume -> volume.replicas().size() > 1)
            .mapToLong(SizeDiagnosis::size)
            .sum();
    add(
        all,
        LongWork.FULL_RESYNCHRONIZATION,
        Optional.empty(),
        replicated,
        ResyncRates.of(definitions).minimum() * MIB,
        "of volumes, while they are in use");
    return all;
  }

  private static void add(
      List<DurationEstimate> all,
      LongWork work,
      Optional<NodeName> node,
      long bytes,
      long rate,
      String which) {
    if (bytes > 0) {
      String basis =
          "%s %s, at %s per second".formatted(Sizes.rounded(bytes), which, Sizes.rounded(rate));
      all.add(
          new DurationEstimate(work, node, Duration.ofSeconds(Math.ceilDiv(bytes, rate)), basis));
    }
  }
}
