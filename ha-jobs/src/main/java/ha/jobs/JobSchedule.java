package ha.jobs;

import ha.api.job.VolumeRequest;
import ha.model.backup.CronTimes;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Decides which requests the leader makes without a user.
 *
 * @param retry the pause before a refused request is repeated, because each one queries all servers
 * @param used false while the cluster does not use the feature; must be cheap
 * @param due the most urgent request first
 * @param duringServerJobs true if the schedule is also checked while a job takes servers down
 */
public record JobSchedule(
    String name,
    Duration interval,
    Duration retry,
    PerCheck perCheck,
    BiPredicate<Definitions, ClusterRecord> used,
    Function<ScheduleInput, List<DueRequest>> due,
    boolean duringServerJobs) {
  /** A schedule that pauses while a job takes servers down. */
  public JobSchedule(
      String name,
      Duration interval,
      Duration retry,
      PerCheck perCheck,
      BiPredicate<Definitions, ClusterRecord> used,
      Function<ScheduleInput, List<DueRequest>> due) {
    this(name, interval, retry, perCheck, used, due, false);
  }

  /** The amount of work that one check starts. */
  public enum PerCheck {
    ONE_REQUEST,
    ONE_JOB,
    ALL
  }

  /** The leader's state and time. */
  public record ScheduleInput(
      Definitions definitions, ClusterRecord record, CronTimes times, Instant now) {}

  /** {@code reason} is for the history, and {@code label} names the job in the daemon's log. */
  public record DueRequest(VolumeRequest request, String reason, String label) {}
}
