package ha.daemon.runtime;

import ha.host.schedule.DaemonTasks;
import ha.host.schedule.PeriodicTask;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.model.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Wakes the core for time-based rules. Do not use it for timeouts: the wall clock can jump. */
final class WallClockAlarm {
  /** Limits the delay after a jump of the wall clock. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(20);

  private record PendingAlarm(Instant moment, Runnable action) {}

  private final InstantSource wall;
  private final PeriodicTask task;
  private final AtomicReference<Optional<PendingAlarm>> pending =
      new AtomicReference<>(Optional.empty());

  WallClockAlarm(DaemonTasks tasks, InstantSource wall) {
    this.wall = wall;
    this.task = tasks.onRequest("timed-rules", Urgency.URGENT, this::check);
  }

  /** Runs {@code action} at that time, or now if it has passed. Replaces any pending action. */
  void set(Instant moment, Runnable action) {
    pending.set(Optional.of(new PendingAlarm(moment, action)));
    task.runSoon();
  }

  private void check() {
    Optional<PendingAlarm> current = pending.get();
    current.ifPresent(alarm -> {
      Duration remaining = Duration.between(wall.instant(), alarm.moment());
      if (remaining.isPositive()) {
        task.runAfter(Durations.min(remaining, MAX_WAIT));
      } else if (pending.compareAndSet(current, Optional.empty())) {
        alarm.action().run();
      }
    });
  }
}
