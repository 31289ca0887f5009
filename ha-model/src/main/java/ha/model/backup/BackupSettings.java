package ha.model.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.FixedMap;
import ha.model.ResourceId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The section {@code backup} of the configuration.
 *
 * @param schedule a Quartz expression; absent if backups run only on request
 * @param zone the time zone of both schedules and of the retention periods
 * @param bytesPerSecond the maximum rate at which a backup reads; absent if it is unlimited
 * @param exclude the VMs and volumes that are backed up only on request
 * @param schedules the VMs and volumes that have their own schedule, by name
 * @param checkParts each day reads one of this many parts of the repository; absent if it is not
 *     read
 * @param differentialDays for how long a full backup is the base of differential ones; absent if
 *     the owner has not chosen
 * @param allVolumes present if the schedule includes each {@code RAW_VOLUME}
 * @param allVolumesByDefault present if that key is absent
 */
public record BackupSettings(
    RepositoryAddress repository,
    Optional<String> schedule,
    RestoreTestSettings restoreTest,
    String zone,
    Retention keep,
    Optional<Long> bytesPerSecond,
    List<ResourceId> exclude,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) SortedMap<String, String> schedules,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Integer> checkParts,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Integer> differentialDays,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> allVolumes,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> allVolumesByDefault) {
  public static final String SECTION = "backup";

  /** The value that turns a schedule off. */
  public static final String NEVER = "never";

  /** The value that turns the rate limit off. */
  public static final String UNLIMITED = "unlimited";

  /**
   * The settings of the restore tests.
   *
   * @param schedule a Quartz expression; absent if they run only on request
   * @param timeout how long a test waits for the guest agent
   * @param skipBoot the VMs of which only the checksums are verified
   * @param count the number of VMs and volumes that one run tests; absent if it tests all
   */
  public record RestoreTestSettings(
      Optional<String> schedule,
      Duration timeout,
      List<ResourceId> skipBoot,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Integer> count) {
    public RestoreTestSettings {
      skipBoot = List.copyOf(skipBoot);
    }
  }

  public BackupSettings {
    exclude = List.copyOf(exclude);
    schedules = FixedMap.copyOf(schedules);
  }

  /** The Quartz expression for the subject's backups; empty if they run only on request. */
  public Optional<String> scheduleOf(BackupSubject subject) {
    return Optional.ofNullable(schedules.get(subject.name()))
        .filter(_ -> subject.kind() != BackupSubject.SubjectKind.CLUSTER)
        .or(() -> schedule)
        .filter(_ -> includes(subject));
  }

  /** False if the subject is excluded from the schedule. */
  public boolean includes(BackupSubject subject) {
    return switch (subject.kind()) {
      case CLUSTER -> true;
      case VM, VOLUME -> !exclude.contains(new ResourceId(subject.name()));
      case RAW_VOLUME ->
          allVolumes.isPresent() && !exclude.contains(new ResourceId(subject.name()));
    };
  }

  /** The same without the default of {@code all-volumes}. */
  public BackupSettings withoutRawVolumes() {
    return new BackupSettings(
        repository,
        schedule,
        restoreTest,
        zone,
        keep,
        bytesPerSecond,
        exclude,
        schedules,
        checkParts,
        differentialDays,
        Optional.empty(),
        allVolumesByDefault);
  }

  /** The age at which a base is replaced. Empty if all backups are full. */
  public Optional<Duration> maxBaseAge() {
    return differentialDays.filter(days -> days > 0).map(Duration::ofDays);
  }
}
