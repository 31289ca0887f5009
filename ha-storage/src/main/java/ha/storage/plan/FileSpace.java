package ha.storage.plan;

import ha.api.Refusal;
import ha.api.VolumeError;
import ha.api.job.HostInventory.FileSystemUsage;
import ha.jobs.JobContext;
import ha.jobs.JobDraft;
import ha.model.Sizes;
import ha.model.backup.BackupSubject;
import ha.model.job.BackupDetail;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.job.RestoreDetail;
import ha.model.job.VmTarget;
import ha.model.message.Fix;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeFiles;
import ha.model.volume.VolumeSnapshot;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Refuses a job that could fill a file system with disk files, which would stop all its VMs.
 *
 * <p>A write to a block that a snapshot shares needs new space, so each reflink counts with its
 * full size. The file system does not report how much of that has been used already.
 */
public record FileSpace(JobDraft draft, VolumeFiles place) {
  /** For the metadata, and for the space that each node takes ahead of its needs. */
  private static final int SPARE_PERCENT = 2;

  /** Applies to the plans of all job types. */
  public static void protect(JobDraft draft, JobPlan plan) throws Refusal {
    Optional<VolumeFiles> place =
        plan.volumes().stream().flatMap(volume -> volume.files().stream()).findFirst();
    if (place.isPresent()) {
      FileSpace space = new FileSpace(draft, place.get());
      if (space.claim(plan, plan.steps()) > 0) {
        space.check(plan, 0);
      }
    }
  }

  /** {@code further} are bytes that the job takes in addition to its new disks and its snapshot. */
  public void check(JobPlan plan, long further) throws Refusal {
    FileSystemUsage usage = usage();
    long available =
        usage.freeBytes() - usage.bytes() * SPARE_PERCENT / 100 - reservedForSnapshots();
    long own = claim(plan, plan.steps()) + further;
    if (own > available) {
      throw full(
          own - available,
          "%s has %s available, but the job needs %s"
                  .formatted(place.directory(), rounded(available), rounded(own))
              + (plan.snapshot().isPresent() && place.hasReflinks()
                  ? ", because the guest could overwrite all that its snapshot shares"
                  : ""));
    }
    List<Job> others = context().record().activeJobs().filter(job -> claim(job) > 0).toList();
    long left = available - together(plan, own, others);
    if (left < 0) {
      throw new Refusal(
          VolumeError.VOLUME_BUSY,
          others.getFirst().label() + " has reserved the free space of " + place.directory(),
          Fix.hactl("jobs", "wait", others.getFirst().id()));
    }
    if (plan.kind() != JobKind.BACK_UP && plan.kind() != JobKind.EXPORT_VM) {
      requireBackupSpace(
          plan,
          available
              - own
              + (plan.kind() == JobKind.CREATE_VM ? snapshotClaim(plan, plan.steps()) : 0));
    }
  }

  /** A restore is more important than the next backup. */
  private void requireBackupSpace(JobPlan plan, long left) throws Refusal {
    long needed =
        Stream.concat(plan.volumes().stream(), context().record().volumes().stream())
            .filter(volume -> isHere(volume) && isBackedUp(volume, plan))
            .mapToLong(FileSpace::size)
            .max()
            .orElse(0);
    if (left >= needed) {
      return;
    }
    String text =
        "%s will have %s available, but the backups need %s for their snapshots"
            .formatted(place.directory(), rounded(left), rounded(needed));
    if (plan.detail(RestoreDetail.class).isEmpty() && plan.kind() != JobKind.CONVERT_VM) {
      throw full(needed - left, text, Fix.advice("add the largest VM to 'backup.exclude'"));
    }
    draft.warnings.add("The directory " + text + ".");
  }

  private boolean isBackedUp(ManagedVolume volume, JobPlan plan) {
    return plan.target()
        .flatMap(VmTarget::record)
        .filter(vm -> vm.volumeId().equals(volume.id()))
        .or(() -> KnownVolumes.vmOn(volume, context()))
        .flatMap(vm ->
            context()
                .definitions()
                .backup()
                .filter(settings -> settings.includes(BackupSubject.of(vm))))
        .isPresent();
  }

  /** A node stores one backup at a time, so its queued backups share their reserve. */
  private long together(JobPlan plan, long own, List<Job> others) {
    Map<Object, Long> claims = new HashMap<>(Map.of(turn(plan, 0), own));
    others.forEach(job -> claims.merge(turn(job.plan(), job.id()), claim(job), Math::max));
    return claims.values().stream().mapToLong(Long::longValue).sum();
  }

  private static Object turn(JobPlan plan, long job) {
    return plan.detail(BackupDetail.class).<Object>map(BackupDetail::node).orElse(job);
  }

  /** The inventory may be older than the job's latest steps. */
  private long claim(Job job) {
    boolean justAdvanced = job.changed().plus(Duration.ofMinutes(1)).isAfter(context().at());
    List<JobStep> steps = job.plan().steps();
    return claim(
        job.plan(),
        justAdvanced || job.state() != JobState.RUNNING
            ? steps
            : steps.subList(job.position(), steps.size()));
  }

  private long claim(JobPlan plan, List<JobStep> ahead) {
    long bytes = snapshotClaim(plan, ahead);
    for (JobStep step : ahead) {
      if ((step.action() == JobAction.CREATE_FILE || step.action() == JobAction.GROW_FILE)
          && isHere(plan.volume(step))) {
        int number = step.disk().orElse(0);
        long present =
            context()
                .record()
                .volume(step.volume())
                .filter(_ -> step.action() == JobAction.GROW_FILE)
                .map(old -> old.disk(number).bytes())
                .orElse(0L);
        bytes += plan.volume(step).disk(number).bytes() - present;
      }
    }
    return bytes;
  }

  /** A copy takes its space when it is made, and a reflink at any time afterward. */
  private long snapshotClaim(JobPlan plan, List<JobStep> ahead) {
    return (place.hasReflinks() ? plan.steps() : ahead)
        .stream()
            .filter(step -> step.action() == JobAction.CREATE_SNAPSHOT)
            .map(plan::volume)
            .filter(this::isHere)
            .mapToLong(FileSpace::size)
            .sum();
  }

  private long reservedForSnapshots() {
    return context().record().volumes().stream()
        .filter(volume -> isHere(volume) && place.hasReflinks())
        .flatMap(volume -> volume.snapshots().stream())
        .flatMap(snapshot -> snapshot.disks().stream())
        .mapToLong(VolumeSnapshot.SnapshotDisk::bytes)
        .sum();
  }

  private FileSystemUsage usage() throws Refusal {
    return draft.submission().hosts().stream()
        .flatMap(host -> Stream.ofNullable(host.fileSystems().get(place.directory())))
        .min(Comparator.comparingLong(FileSystemUsage::freeBytes))
        .orElseThrow(() ->
            Preflight.notReady(
                "no server has reported the free space of " + place.directory(),
                Fix.hactl("explain", place.mount())));
  }

  private Refusal full(long missing, String message, Fix... more) {
    // The spare share and the metadata grow too.
    String size = "+" + Math.ceilDiv(missing + missing / 10, 1L << 30) + "G";
    Stream<Fix> growth =
        context().record().volumes().stream()
            .filter(volume -> context().stores(volume, place))
            .map(volume -> Fix.hactl("volume", "grow", volume.name(), "--size", size));
    return new Refusal(
        VolumeError.FILE_SYSTEM_FULL,
        message,
        Stream.of(
                growth,
                Stream.of(Fix.advice("remove a snapshot or an unused disk")),
                Stream.of(more))
            .flatMap(fixes -> fixes)
            .toArray(Fix[]::new));
  }

  private boolean isHere(ManagedVolume volume) {
    return volume.hasFiles() && volume.provider().equals(place.mount());
  }

  private static long size(ManagedVolume volume) {
    return volume.disks().stream().mapToLong(ManagedVolume::bytes).sum();
  }

  private static String rounded(long bytes) {
    return Sizes.rounded(Math.max(0, bytes));
  }

  private JobContext context() {
    return draft.context();
  }
}
