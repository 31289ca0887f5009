package ha.model.job;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.ResourceId;
import ha.model.key.Spelling;
import ha.model.vm.PlannedVm;
import ha.model.volume.ManagedVolume;
import ha.model.volume.SnapshotSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Everything that a job will do. It is decided once, when the job is accepted.
 *
 * @param volumes as they will be after the job
 * @param rollback undoes any part of the steps before {@code pointOfNoReturn}
 * @param pointOfNoReturn the index of the first step that cannot be undone
 * @param replaced the backing device that {@code replace-disk} gives up
 * @param testDuration how long a benchmark runs each test
 * @param vm the VM that the job creates
 * @param target present in every job for a VM since format 7
 */
public record JobPlan(
    JobKind kind,
    List<ManagedVolume> volumes,
    List<JobStep> steps,
    List<JobStep> rollback,
    int pointOfNoReturn,
    Optional<ManagedVolume.Backing> replaced,
    Optional<Duration> testDuration,
    Optional<PlannedVm> vm,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<VmTarget> target,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<JobDetail> detail) {

  public JobPlan {
    volumes = List.copyOf(volumes);
    steps = List.copyOf(steps);
    rollback = List.copyOf(rollback);
  }

  public JobPlan with(JobDetail value) {
    return new JobPlan(
        kind,
        volumes,
        steps,
        rollback,
        pointOfNoReturn,
        replaced,
        testDuration,
        vm,
        target,
        Optional.of(value));
  }

  public <T extends JobDetail> Optional<T> detail(Class<T> type) {
    return detail.filter(type::isInstance).map(type::cast);
  }

  public Optional<SnapshotSpec> snapshot() {
    return detail.flatMap(JobDetail::snapshot);
  }

  public Optional<ResourceId> vmName() {
    return target.map(VmTarget::name).or(() -> vm.map(PlannedVm::name));
  }

  /** The command that started the job. */
  public enum JobKind {
    CREATE,
    GROW,
    VERIFY,
    REPLACE_DISK,
    REMOVE,
    BENCH,
    CREATE_VM,
    SETUP_SSH,
    REPAIR,
    CHANGE_VM,
    CONVERT_VM,
    ADOPT_VM,
    RESTORE,
    TEST_RESTORE,
    REMOVE_VM,
    CREATE_SNAPSHOT,
    ROLL_BACK_SNAPSHOT,
    REMOVE_SNAPSHOT,
    BACK_UP,
    PRUNE_BACKUPS,
    ADD_IMAGE,
    SYNC_IMAGE,
    REMOVE_IMAGE,
    REPLICATE,
    REPAIR_BACKUPS,
    PATCH,
    DRILL,
    EXPORT_VM,
    RENAME_VM,
    REHEARSAL,
    REPLACE_SERVER,
    RETURN_VMS,
    BALANCE_VMS
  }

  /** Such as {@code volume create web}. */
  public String title() {
    if (detail.isPresent()) {
      return detail.get().title();
    }
    if (vmName().isPresent() && kind != JobKind.GROW && kind != JobKind.REPLICATE) {
      return "vm " + Spelling.of(kind).replace("-vm", "") + " " + vmName().get();
    }
    String command = (kind == JobKind.SETUP_SSH ? "vm " : "volume ") + Spelling.of(kind);
    return kind == JobKind.BENCH || kind == JobKind.SETUP_SSH || volumes.isEmpty()
        ? command
        : command + " " + volumes.getFirst().name();
  }

  public ManagedVolume volume(JobStep step) {
    return volumes.stream()
        .filter(volume -> volume.name().equals(step.volume()))
        .findFirst()
        .orElseThrow();
  }

  public boolean uses(ResourceId volume) {
    return volumes.stream().anyMatch(one -> one.name().equals(volume));
  }
}
