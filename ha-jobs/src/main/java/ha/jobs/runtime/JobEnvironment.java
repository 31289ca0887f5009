package ha.jobs.runtime;

import ha.api.ApiError;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.JobMessages.StepReport;
import ha.api.job.JobMessages.StepVerdict;
import ha.model.backup.CronTimes;
import ha.model.job.Job;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/** The I/O of a {@link JobRunner}. A callback may come on any thread. */
public interface JobEnvironment {
  Instant now();

  CronTimes cronTimes();

  /** Queries the servers, and submits the request. Only this method may block. */
  void start(JobRequest request, Consumer<JobAnswer> accepted, Consumer<ApiError> refused);

  /** The verdict is absent if the report or its answer was lost. */
  void report(StepReport report, Consumer<Optional<StepVerdict>> answered);

  /** Begins the job's current step, and reports its progress and its end. */
  void run(Job job, Consumer<StepOutcome> reached);

  void interrupt(Job.StepId step);
}
