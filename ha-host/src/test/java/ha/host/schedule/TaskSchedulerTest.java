package ha.host.schedule;

import static ha.host.schedule.TaskScheduler.Urgency.DEFERRABLE;
import static ha.host.schedule.TaskScheduler.Urgency.URGENT;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import ha.model.MonoTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class TaskSchedulerTest {
  private long second = 3;
  private final List<Runnable> started = new ArrayList<>();
  private final List<Long> runs = new ArrayList<>();
  private final TaskScheduler scheduler =
      new TaskScheduler(() -> new MonoTime(ofSeconds(second).toNanos()), started::add);

  private void record() {
    runs.add(second);
  }

  private void runUntil(long end) {
    for (; second <= end; second++) {
      scheduler.runDue();
      started.forEach(Runnable::run);
      started.clear();
    }
    second = end;
  }

  @Test
  void runsAtMultiplesOfTheIntervalAndOnRequest() {
    PeriodicTask task = scheduler.repeat("a", ofSeconds(5), URGENT, this::record);
    assertThat(scheduler.runDue()).contains(ofSeconds(2));
    runUntil(6);
    task.runSoon();
    task.runSoon();
    task.runAfter(ofSeconds(2));
    runUntil(11);
    task.repeatEvery(ofSeconds(20));
    runUntil(30);
    assertThat(runs).containsExactly(5L, 6L, 8L, 10L, 20L);
  }

  @Test
  void needsNoWakeupWithoutARepeatingTask() {
    scheduler.onRequest("a", URGENT, this::record);
    scheduler.repeat("b", ofSeconds(1), URGENT, this::record).close();
    scheduler.repeat("c", ofSeconds(1), URGENT, this::record).stopRepeating();
    assertThat(scheduler.runDue()).isEmpty();
  }

  @Test
  void requestDuringARunWaitsForItsEnd() {
    PeriodicTask task = scheduler.repeat("a", ofSeconds(5), URGENT, this::record);
    task.runSoon();
    scheduler.runDue();
    Runnable slow = started.removeFirst();
    task.runSoon();
    runUntil(21);
    assertThat(runs).isEmpty();
    slow.run();
    runUntil(25);
    assertThat(runs).containsExactly(21L, 21L, 25L);
  }

  @Test
  void repeatsAfterAnException() {
    scheduler.repeat(
        "a",
        ofSeconds(5),
        URGENT,
        () -> {
          record();
          throw new IllegalStateException("expected");
        });
    runUntil(10);
    assertThat(runs).containsExactly(5L, 10L);
  }

  @Test
  void onlyDeferrableTasksWaitAndRunOnceAfterwards() {
    scheduler.repeat("a", ofSeconds(5), DEFERRABLE, this::record);
    scheduler.repeat("b", ofSeconds(12), URGENT, this::record);
    scheduler.beginDeferral();
    runUntil(17);
    scheduler.endDeferral();
    runUntil(20);
    assertThat(runs).containsExactly(12L, 17L, 20L);
  }

  @Test
  void deferralIsBounded() {
    scheduler.repeat("a", ofSeconds(5), DEFERRABLE, this::record);
    scheduler.beginDeferral();
    assertThat(scheduler.runDue()).contains(TaskScheduler.MAX_DEFERRAL);
    runUntil(190);
    assertThat(runs).containsExactly(183L, 185L, 190L);
  }

  @Test
  @Timeout(120)
  void hungTaskDelaysNoOtherAndCanBeCancelled() throws InterruptedException {
    Semaphore progress = new Semaphore(0);
    TaskScheduler shared = TaskScheduler.shared();
    PeriodicTask hung =
        shared.onRequest(
            "hung",
            URGENT,
            () -> {
              try {
                progress.release();
                new CountDownLatch(1).await();
              } finally {
                progress.release();
              }
            });
    hung.runSoon();
    progress.acquire();
    try (PeriodicTask other = shared.onRequest("other", URGENT, progress::release)) {
      for (int i = 0; i < 100; i++) {
        other.runSoon();
        progress.acquire();
      }
    }
    hung.cancel();
    progress.acquire();
  }
}
