package ha.model.job;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.backup.BackupSubject;
import ha.model.backup.RepositoryAddress;
import java.time.Duration;
import java.util.Optional;

/**
 * The backup that a job tests.
 *
 * @param backup the ID of its manifest
 * @param timeout how long the job waits for the guest agent
 * @param bytesPerSecond the maximum rate at which it reads the disks
 */
public record RestoreTestDetail(
    RepositoryAddress repository,
    BackupSubject subject,
    String backup,
    Duration timeout,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> bytesPerSecond)
    implements JobDetail {
  /** The boot step could not start the guest. {@code reason} is the end of a sentence. */
  public record BootSkipped(String reason) implements StepFinding {}

  public static Optional<RestoreTestDetail> of(Job job) {
    return job.plan().detail(RestoreTestDetail.class);
  }

  /** Why a test that has passed did not boot a guest; empty if it did. */
  public Optional<String> notBooted(Job job) {
    if (job.plan().steps().stream().noneMatch(step -> step.action() == JobAction.BOOT_BACKUP)) {
      return Optional.of(
          subject.kind() == BackupSubject.SubjectKind.VM
              ? "--no-boot or the setting 'test-skip-boot' disabled the boot"
              : "it is not a VM");
    }
    return job.result().findings(BootSkipped.class).stream().findFirst().map(BootSkipped::reason);
  }

  @Override
  public String title() {
    return "vm backup test " + subject.name();
  }
}
