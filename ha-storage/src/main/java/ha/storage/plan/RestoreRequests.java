package ha.storage.plan;

import ha.api.ApiError.Kind;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.ResourceStatus.State;
import ha.api.backup.BackupError;
import ha.api.job.VolumeError;
import ha.api.job.VolumeRequest.RestoreAsNew;
import ha.api.job.VolumeRequest.RestoreInPlace;
import ha.api.job.VolumeRequest.RestoreRequest;
import ha.api.job.VolumeRequest.TestRestore;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.backup.BackupFile;
import ha.model.backup.BackupManifest;
import ha.model.backup.BackupSettings;
import ha.model.backup.BackupSubject;
import ha.model.backup.BackupSubject.SubjectKind;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobStep;
import ha.model.job.RestoreDetail;
import ha.model.job.RestoreTestDetail;
import ha.model.message.Fix;
import ha.model.vm.VmDevice.DeviceType;
import ha.storage.job.JobContext;
import ha.storage.job.RestoreTests;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Plans the jobs of {@code hactl vm restore} and {@code hactl vm backup test}. */
record RestoreRequests(JobContext context, Preflight preflight, JobDraft draft) {
  JobPlan plan(RestoreRequest request) throws Refusal {
    if (!context.singleReplicas()) {
      throw new Refusal(
          Kind.REFUSED,
          RequestError.UPGRADE_REQUIRED,
          "backups are not supported until every node runs a newer version of the daemon",
          Fix.hactl("upgrade"));
    }
    BackupSettings settings =
        context.definitions().backup().orElseThrow(BackupError::notConfigured);
    return queued(plan(settings, request));
  }

  private JobPlan plan(BackupSettings settings, RestoreRequest request) throws Refusal {
    return switch (request) {
      case RestoreAsNew restore -> {
        RestoreDetail detail =
            detail(settings, restore.name(), restore.backup(), restore.manifest());
        yield new NewRestore(preflight, draft, restore).plan().with(detail);
      }
      case RestoreInPlace restore -> {
        RestoreDetail detail =
            detail(settings, restore.name(), restore.backup(), restore.manifest());
        yield new InPlaceRestore(preflight, draft, restore).plan().with(detail);
      }
      case TestRestore test -> test(settings, test);
    };
  }

  /** The job waits for a prune that may be deleting its backup. */
  private static JobPlan queued(JobPlan plan) {
    List<JobStep> steps = new ArrayList<>(plan.steps());
    steps.addFirst(
        new JobStep(JobAction.WAIT_FOR_REPOSITORY, plan.steps().getFirst().volume(), List.of()));
    return new JobPlan(
        plan.kind(),
        plan.volumes(),
        steps,
        plan.rollback(),
        plan.pointOfNoReturn() + 1,
        plan.replaced(),
        plan.testDuration(),
        plan.vm(),
        plan.target(),
        plan.detail());
  }

  private static RestoreDetail detail(
      BackupSettings settings, ResourceId name, String backup, BackupManifest manifest)
      throws Refusal {
    if (manifest.subject().kind() == SubjectKind.CLUSTER) {
      throw mismatch(
          "the backup contains " + manifest.subject().text() + ", and no disks",
          Fix.advice("see \"Restore the cluster's files\" in docs/guides/vms/restore.md"));
    }
    if (!isComplete(manifest)) {
      throw mismatch(
          "the manifest of the backup does not describe all its disks",
          Fix.advice("use another backup"));
    }
    return new RestoreDetail(
        "vm restore " + name, settings.repository(), backup, manifest.at(), manifest.files());
  }

  private static boolean isComplete(BackupManifest manifest) {
    List<Integer> known = manifest.volume().map(volume -> volume.numbers()).orElse(List.of());
    List<Integer> saved = manifest.files().stream().flatMap(file -> file.disk().stream()).toList();
    return saved.contains(0)
        && known.containsAll(saved)
        && saved.stream().distinct().count() == manifest.files().size()
        && manifest.files().stream().allMatch(RestoreRequests::isPlain)
        && manifest.vm().isPresent() == manifest.volume().orElseThrow().fileSystem().isEmpty()
        && manifest.vm().stream()
            .flatMap(vm -> vm.devices().stream())
            .filter(one ->
                !one.detached() && (one.type() == DeviceType.DISK || one.type().isFirmware()))
            .allMatch(disk -> disk.volumeNumber().filter(saved::contains).isPresent());
  }

  /** These values become arguments of restic. */
  private static boolean isPlain(BackupFile file) {
    return file.snapshot().matches("[0-9a-f]{64}") && file.name().matches("\\w[\\w.-]*");
  }

  /** The job names neither the VM nor its volume, so it delays no other job and no migration. */
  private JobPlan test(BackupSettings settings, TestRestore request) throws Refusal {
    Optional<Job> active = new RestoreTests(context.record()).active();
    if (active.isPresent()) {
      long id = active.get().id();
      throw new Refusal(
          Kind.CONFLICT,
          VolumeError.RESTORE_TEST_RUNNING,
          "job %d (%s) is still running".formatted(id, active.get().plan().title()),
          Fix.hactl("jobs", "wait", id),
          Fix.hactl("jobs", "cancel", id));
    }
    BackupSubject subject = request.subject();
    ResourceId name = new ResourceId(subject.name());
    List<NodeName> node = List.of(testNode(request, name));
    List<JobStep> steps =
        new ArrayList<>(List.of(new JobStep(JobAction.VERIFY_BACKUP, name, node)));
    if (subject.kind() == SubjectKind.VM
        && request.boot().orElse(!settings.restoreTest().skipBoot().contains(name))) {
      steps.add(new JobStep(JobAction.BOOT_BACKUP, name, node));
    }
    return new JobPlan(
            JobKind.TEST_RESTORE,
            List.of(),
            steps,
            List.of(),
            0,
            Optional.empty(),
            Optional.empty(),
            Optional.empty())
        .with(
            new RestoreTestDetail(
                settings.repository(),
                subject,
                request.backup(),
                settings.restoreTest().timeout()));
  }

  /** The node that does not run the VM keeps memory free for it. */
  private NodeName testNode(TestRestore request, ResourceId name) throws Refusal {
    List<NodeName> usable =
        preflight.servers().stream()
            .filter(node -> context.members().contains(node))
            .filter(node -> !context.inMaintenance().contains(node))
            .toList();
    return usable.stream()
        .filter(node -> request.node().orElse(node).equals(node))
        .min(
            Comparator.comparing(context::isOnStandby)
                .thenComparing(node -> context.state().apply(name, node) == State.STARTED))
        .orElseThrow(() ->
            new Refusal(
                Kind.REFUSED,
                VolumeError.VOLUME_NODE_UNAVAILABLE,
                "the test needs a server that is online and not in maintenance mode"
                    + (usable.isEmpty() ? "" : ": " + Phrases.any(usable)),
                Fix.hactl("status")));
  }

  /** The size of the DRBD device on a logical volume: 36 KiB and the bitmap are metadata. */
  static long deviceBytes(long backingBytes) {
    return backingBytes - (36 << 10) - 4096 * Math.ceilDiv(backingBytes, 128L << 20);
  }

  static Refusal mismatch(String message, Fix fix) {
    return new Refusal(Kind.REFUSED, VolumeError.BACKUP_MISMATCH, message, fix);
  }
}
