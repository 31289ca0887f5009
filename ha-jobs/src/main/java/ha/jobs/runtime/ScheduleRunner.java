package ha.jobs.runtime;

import ha.api.job.JobMessages.JobRequest;
import ha.api.job.VolumeRequest;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.DaemonTasks;
import ha.host.schedule.PeriodicTask;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.jobs.JobLocks;
import ha.jobs.JobSchedule;
import ha.jobs.JobSchedule.DueRequest;
import ha.jobs.JobSchedule.PerCheck;
import ha.jobs.JobTypes;
import ha.model.MonoTime;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** On the leader, makes the requests of one schedule, one after the other. */
final class ScheduleRunner {
  private static final Logger LOG = LoggerFactory.getLogger("had");

  private record Postponement(MonoTime until, String cause) {}

  private final JobSchedule schedule;
  private final JobTypes types;
  private final DaemonTasks tasks;
  private final JobEnvironment environment;
  private final Map<VolumeRequest, Postponement> postponed = new HashMap<>();
  private final AtomicBoolean checking = new AtomicBoolean();

  ScheduleRunner(
      JobSchedule schedule, JobTypes types, DaemonTasks tasks, JobEnvironment environment) {
    this.schedule = schedule;
    this.types = types;
    this.tasks = tasks;
    this.environment = environment;
  }

  void start() {
    PeriodicTask task =
        tasks.repeatWhile(
            schedule.name(),
            schedule.interval(),
            Urgency.DEFERRABLE,
            state ->
                state.leading()
                    && schedule.used().test(state.definitions().orElseThrow(), state.record()),
            this::check);
    tasks.onChange((before, after) -> {
      if (before.revision() != after.revision()) {
        task.runSoon();
      }
    });
  }

  private void check(CoreSnapshot state) {
    boolean admitted =
        schedule.duringServerJobs() || new JobLocks(types, state.record().jobs()).admitsSchedules();
    if (!admitted || checking.getAndSet(true)) {
      return;
    }
    try {
      List<DueRequest> due =
          schedule
              .due()
              .apply(
                  new JobSchedule.ScheduleInput(
                      state.definitions().orElseThrow(),
                      state.record(),
                      environment.cronTimes(),
                      environment.now()));
      postponed.keySet().retainAll(due.stream().map(DueRequest::request).toList());
      request(due.stream().filter(this::mayTry).toList().iterator(), true);
    } catch (RuntimeException | Error e) {
      checking.set(false); // The next check must still run after a bug.
      throw e;
    }
  }

  private boolean mayTry(DueRequest due) {
    Postponement earlier = postponed.get(due.request());
    return earlier == null || !tasks.now().before(earlier.until());
  }

  private void request(Iterator<DueRequest> rest, boolean proceed) {
    if (!proceed || !rest.hasNext()) {
      checking.set(false);
      return;
    }
    DueRequest due = rest.next();
    MonoTime retry = tasks.now().plus(schedule.retry());
    boolean several = schedule.perCheck() != PerCheck.ONE_REQUEST;
    environment.start(
        new JobRequest(due.request(), false, due.reason()),
        answer -> {
          postponed.remove(due.request());
          if (answer.job().isEmpty()) {
            answer.warnings().forEach(cause -> LOG.warn("the {} failed: {}", due.label(), cause));
          }
          request(rest, answer.job().isEmpty() ? several : schedule.perCheck() == PerCheck.ALL);
        },
        error -> {
          Postponement earlier =
              postponed.put(due.request(), new Postponement(retry, error.message()));
          if (earlier == null || !earlier.cause().equals(error.message())) {
            LOG.warn("the {} is postponed: {}", due.label(), error.message());
          }
          request(rest, several);
        });
  }
}
