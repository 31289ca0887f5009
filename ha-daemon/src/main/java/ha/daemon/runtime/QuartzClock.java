package ha.daemon.runtime;

import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Properties;
import org.quartz.Job;
import org.quartz.JobBuilder;
import org.quartz.JobDetail;
import org.quartz.JobExecutionContext;
import org.quartz.JobKey;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.TriggerBuilder;
import org.quartz.impl.StdSchedulerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Schedules wall-clock wake-ups for time-based decisions with Quartz. Do not use it for timeouts,
 * because the wall clock can jump. A job only starts a task. A late job runs once, immediately. Not
 * thread-safe.
 */
final class QuartzClock implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(QuartzClock.class);
  private static final String TASK = "task";
  private static final Duration MAX_WAIT = Duration.ofDays(365);

  private final Scheduler scheduler;
  private long jobs;

  QuartzClock(String name) throws StartupException {
    Properties settings = new Properties();
    settings.setProperty("org.quartz.scheduler.instanceName", "had-" + name);
    settings.setProperty("org.quartz.scheduler.skipUpdateCheck", "true");
    settings.setProperty("org.quartz.scheduler.makeSchedulerThreadDaemon", "true");
    settings.setProperty("org.quartz.threadPool.class", "org.quartz.simpl.SimpleThreadPool");
    settings.setProperty("org.quartz.threadPool.threadCount", "1");
    settings.setProperty("org.quartz.threadPool.makeThreadsDaemons", "true");
    settings.setProperty("org.quartz.jobStore.class", "org.quartz.simpl.RAMJobStore");
    try {
      scheduler = new StdSchedulerFactory(settings).getScheduler();
      scheduler.start();
    } catch (SchedulerException e) {
      throw new StartupException(
          "cannot start the scheduler for time-based rules: " + e.getMessage());
    }
  }

  /**
   * Runs {@code task} on a new thread at the given time, or immediately if that has passed.
   * Replaces any pending task. A time more than a year away is reduced to one year.
   */
  void set(Instant moment, Runnable task) {
    // Date cannot represent every Instant.
    Instant limit = Instant.now().plus(MAX_WAIT);
    Date start = Date.from(moment.isAfter(limit) ? limit : moment);
    JobKey former = new JobKey(Long.toString(jobs));
    JobDetail job = JobBuilder.newJob(Wake.class).withIdentity(Long.toString(++jobs)).build();
    job.getJobDataMap().put(TASK, task);
    try {
      scheduler.deleteJob(former);
      scheduler.scheduleJob(job, TriggerBuilder.newTrigger().startAt(start).build());
    } catch (SchedulerException e) {
      LOG.warn("cannot schedule: {}", e.getMessage());
    }
  }

  @Override
  public void close() {
    try {
      scheduler.shutdown(false);
    } catch (SchedulerException e) {
      LOG.debug("closing", e);
    }
  }

  /** Starts the task that the job carries. */
  public static final class Wake implements Job {
    @Override
    public void execute(JobExecutionContext context) {
      Thread.ofVirtual().start((Runnable) context.getMergedJobDataMap().get(TASK));
    }
  }
}
