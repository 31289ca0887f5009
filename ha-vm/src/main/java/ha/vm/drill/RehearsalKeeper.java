package ha.vm.drill;

import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.DaemonTasks;
import ha.host.schedule.PeriodicTask;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.jobs.NodeHandlers;
import ha.model.NodeName;
import ha.model.job.Job;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.Rehearsals;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns this node's part of a rehearsal. A file has the job for as long as anything may be left of
 * it, so the node cleans up after a crash, and the job need not wait for a node that is off.
 * Thread-safe.
 */
public final class RehearsalKeeper {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration POLL = Duration.ofSeconds(3);
  private static final Duration RETRY = Duration.ofMinutes(2);

  /** Shorter than the watchdog of the service. */
  private static final Duration MAX_CLOSE = Duration.ofSeconds(8);

  private final NodeName self;
  private final StorageHost host;
  private final String file;
  private final RehearsalSteps.GuestOperations guest;
  private final LongConsumer cancelJob;
  private final StepLock lock = new StepLock();

  /** The reason why no further step of the current rehearsal may run. */
  private volatile Optional<String> aborted = Optional.empty();

  /** Lets an abort interrupt the running step. */
  private static final class StepLock {
    private final ReentrantLock lock = new ReentrantLock(true);
    private Optional<Thread> owner = Optional.empty();

    void run(StorageTools.StorageTask task) throws IOException, InterruptedException {
      lock.lockInterruptibly();
      try {
        setOwner(Optional.of(Thread.currentThread()));
        task.run();
      } finally {
        setOwner(Optional.empty());
        lock.unlock();
      }
    }

    private synchronized void setOwner(Optional<Thread> thread) {
      owner = thread;
    }

    synchronized void interrupt() {
      owner.ifPresent(Thread::interrupt);
    }
  }

  public RehearsalKeeper(
      NodeName self,
      StorageHost host,
      String file,
      RehearsalSteps.GuestOperations guest,
      LongConsumer cancelJob) {
    this.self = self;
    this.host = host;
    this.file = file;
    this.guest = guest;
    this.cancelJob = cancelJob;
  }

  /** Without a rehearsal, the task only looks for the file. */
  public void schedule(DaemonTasks tasks) {
    PeriodicTask task = tasks.onRequest("rehearsal", Urgency.URGENT, () -> check(tasks.latest()));
    tasks.onChange((before, after) -> {
      boolean active = Rehearsals.active(after.record()).isPresent();
      if (active
          || Rehearsals.active(before.record()).isPresent()
          || (after.recent() && !before.recent())) {
        task.repeatEvery(active ? POLL : RETRY);
        task.runAfter(POLL);
      }
    });
  }

  void create(Job job) throws IOException, InterruptedException {
    lock.run(() -> {
      delete();
      aborted = Optional.empty();
      host.write(file, Json.text(job));
      steps(job).create();
    });
  }

  void run(NodeHandlers.NodeWork<RehearsalSteps> work) throws IOException, InterruptedException {
    lock.run(() -> {
      Job job =
          stored()
              .filter(_ -> aborted.isEmpty())
              .orElseThrow(
                  () -> new IOException(aborted.orElse("the test volume no longer exists")));
      work.run(steps(job));
    });
  }

  void cleanUp() throws IOException, InterruptedException {
    lock.run(this::delete);
  }

  /** Ends a rehearsal that cannot continue, even without a leader, and deletes leftovers. */
  void check(CoreSnapshot state) throws InterruptedException {
    try {
      Job job = stored().orElse(null);
      if (job == null || state.definitions().isEmpty()) {
        return;
      }
      if (state.recent() && hasEnded(job, state.record())) {
        if (!state.inMaintenance(self)) {
          lock.run(() -> {
            if (stored().equals(Optional.of(job))) {
              delete();
            }
          });
        }
      } else if (job.plan().volumes().getFirst().nodes().stream().anyMatch(state::inMaintenance)) {
        if (aborted.isEmpty()) {
          cancelJob.accept(job.id());
          abort(job, "maintenance mode has started");
        }
      } else if (steps(job).replica.isSuspended()) {
        abort(job, "the replicas have lost their connection; check the replication link");
      }
    } catch (IOException e) {
      LOG.warn("cannot remove the test VM of the rehearsal yet: {}", e.getMessage());
    }
  }

  /** The state may be older than the job, or so new that it no longer lists the job. */
  private static boolean hasEnded(Job job, ClusterRecord record) {
    return record.activeJobs().noneMatch(other -> other.id() == job.id())
        && record.jobs().stream().anyMatch(other -> other.id() >= job.id());
  }

  /**
   * A host's shutdown would otherwise wait minutes for the guest, which ignores the power button.
   */
  public void close() {
    FutureTask<Void> stop =
        new FutureTask<>(() -> {
          Optional<Job> job = stored();
          if (job.isPresent()) {
            abort(job.get(), "the daemon is stopping");
          }
          return null;
        });
    Thread.ofPlatform().daemon().name("rehearsal-stop").start(stop);
    try {
      stop.get(MAX_CLOSE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("the test VM of the rehearsal may still be running: {}", e.toString());
    }
  }

  private void abort(Job job, String cause) throws IOException, InterruptedException {
    aborted = Optional.of(cause);
    lock.interrupt();
    lock.run(steps(job)::stopAll);
  }

  private void delete() throws IOException, InterruptedException {
    Optional<RehearsalSteps> steps = stored().map(this::steps);
    if (steps.isPresent()) {
      steps.get().stopAll();
      steps.get().replica.delete();
      host.delete(file);
    }
  }

  private Optional<Job> stored() throws IOException, InterruptedException {
    try {
      return host.read(file).map(text -> Json.read(text, Job.class));
    } catch (IllegalArgumentException e) {
      throw new IOException(file + " is damaged; delete it", e);
    }
  }

  private RehearsalSteps steps(Job job) {
    return new RehearsalSteps(self, host, guest, job.plan());
  }
}
