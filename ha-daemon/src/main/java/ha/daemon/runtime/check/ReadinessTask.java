package ha.daemon.runtime.check;

import ha.core.controller.state.HostProblem;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.DaemonTasks;
import ha.host.schedule.PeriodicTask;
import ha.host.schedule.TaskScheduler;
import ha.model.Durations;
import ha.model.MonoTime;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats one check when its inputs change or its result expires. Not thread-safe. */
final class ReadinessTask {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration INTERVAL = Duration.ofSeconds(15);
  private static final Duration VALID = Duration.ofHours(1);
  private static final Duration MAX_RETRY = Duration.ofMinutes(5);

  /** A problem must be seen twice, because a job or a package update may be replacing a file. */
  private static final Duration CONFIRMATION = Duration.ofSeconds(5);

  private final ReadinessCheck check;
  private final DaemonTasks tasks;
  private final Consumer<Optional<HostProblem>> report;
  private final PeriodicTask task;
  private Optional<String> inputs = Optional.empty();
  private MonoTime expiry;
  private int failures;

  ReadinessTask(
      ReadinessCheck check,
      DaemonTasks tasks,
      Predicate<CoreSnapshot> needed,
      Function<CoreSnapshot, CheckedServer> server,
      Consumer<Optional<HostProblem>> report) {
    this.check = check;
    this.tasks = tasks;
    this.report = report;
    expiry = tasks.now();
    task =
        tasks.repeatWhile(
            check.getClass().getSimpleName(),
            INTERVAL,
            TaskScheduler.Urgency.DEFERRABLE,
            CoreSnapshot::recent,
            state -> {
              if (!needed.test(state)) {
                inputs = Optional.empty();
                failures = 0;
                report.accept(Optional.empty());
              } else if (state.operations().stream().noneMatch(one -> one.interval().isZero())) {
                run(server.apply(state));
              }
            });
  }

  private void run(CheckedServer server) throws InterruptedException {
    Optional<String> current = check.inputs(server);
    if (!current.equals(inputs)) {
      inputs = current;
      failures = 0;
    } else if (current.isPresent() && tasks.now().before(expiry)) {
      return;
    }
    try {
      Optional<HostProblem> found = check.run(server);
      failures = found.isPresent() ? failures + 1 : 0;
      expiry =
          tasks
              .now()
              .plus(
                  found.isPresent()
                      ? Durations.min(INTERVAL.multipliedBy(failures - 1L), MAX_RETRY)
                      : VALID);
      if (failures == 1) {
        task.runAfter(CONFIRMATION);
      } else if (failures <= 2 || current.isEmpty()) {
        // Later runs keep the text, because a tool's error can contain a time or a process ID.
        report.accept(found);
      }
    } catch (IOException e) {
      // An overloaded host proves neither a problem nor its end.
      LOG.debug("a host check has no result: {}", e.getMessage());
      expiry = tasks.now().plus(CheckedServer.TIMEOUT);
    }
  }
}
