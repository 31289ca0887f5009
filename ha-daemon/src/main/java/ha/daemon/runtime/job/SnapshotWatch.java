package ha.daemon.runtime.job;

import ha.api.job.VolumeRequest.ReportLostSnapshot;
import ha.daemon.controller.plan.EffectiveConfig;
import ha.daemon.core.NodeCore;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.storage.snapshot.SnapshotKeeper;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides when the {@link SnapshotKeeper} runs. A node without snapshots starts no programs. */
public final class SnapshotWatch {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final Duration FAILURE_INTERVAL = Duration.ofMinutes(1);

  private final NodeName self;
  private final SnapshotKeeper keeper;
  private final Executor executor;

  // A hanging LVM command must not delay a thaw, so each has its own thread.
  private final RepeatedCheck guests;
  private final RepeatedCheck snapshots;
  private final AtomicBoolean recovered = new AtomicBoolean();
  private volatile Optional<ClusterRecord> trusted = Optional.empty();

  // Used by the core thread.
  private ClusterRecord seen = ClusterRecord.EMPTY;
  private Set<String> wanted = Set.of();
  private boolean jobActive;
  private boolean hasVolumes;

  SnapshotWatch(
      NodeName self, SnapshotKeeper keeper, Executor executor, Consumer<ReportLostSnapshot> lost) {
    this.self = self;
    this.keeper = keeper;
    this.executor = executor;
    guests = new RepeatedCheck(this::checkGuests);
    snapshots = new RepeatedCheck(() -> keeper.check(() -> trusted, lost));
    guests.request();
  }

  /** True if the node may act, and its cluster state lists every snapshot that it must keep. */
  public static boolean mayDelete(NodeCore core, NodeName self, MonoTime now) {
    ClusterRecord record = core.controller().record();
    Optional<Definitions> definitions = core.controller().definitions();
    return !record.volumes().isEmpty()
        && core.mayAct(now)
        && SnapshotKeeper.isRecent(record, self, core.incarnation())
        && definitions.isPresent()
        && !EffectiveConfig.inMaintenance(definitions.get(), record)
        && record.override("maintenance/" + self).isEmpty();
  }

  /** Called by the core thread, with the result of {@link #mayDelete}. */
  void tick(ClusterRecord record, boolean mayDelete, MonoTime now) {
    boolean changed = mayDelete && trusted.isEmpty();
    if (!record.position().equals(seen.position())) {
      seen = record;
      Set<String> next = SnapshotKeeper.wanted(record, self);
      changed |= !next.equals(wanted);
      wanted = next;
      hasVolumes = record.volumes().stream().anyMatch(volume -> volume.on(self).isPresent());
      jobActive =
          record.jobs().stream()
              .anyMatch(job -> job.state().isActive() && job.plan().snapshot().isPresent());
    }
    trusted = mayDelete ? Optional.of(record) : Optional.empty();
    if (jobActive) {
      guests.request();
    }
    if (hasVolumes && (changed || !wanted.isEmpty())) {
      snapshots.request();
    }
    guests.startIfDue(now);
    snapshots.startIfDue(now);
  }

  /** The node may keep its VMs while no daemon runs. */
  void stop() {
    trusted = Optional.empty();
    try {
      keeper.releaseGuests();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean checkGuests() throws IOException, InterruptedException {
    if (!recovered.getAndSet(true)) {
      keeper.recover();
    }
    return keeper.releaseOverdueGuests();
  }

  /** Runs on request, and then again for as long as it returns true or fails. */
  private final class RepeatedCheck {
    private final Callable<Boolean> check;
    private final AtomicBoolean requested = new AtomicBoolean();
    private final AtomicBoolean running = new AtomicBoolean();
    private volatile int failures;
    private Optional<MonoTime> last = Optional.empty();

    RepeatedCheck(Callable<Boolean> check) {
      this.check = check;
    }

    void request() {
      requested.set(true);
    }

    void startIfDue(MonoTime now) {
      Duration interval = failures > 5 ? FAILURE_INTERVAL : INTERVAL;
      if (requested.get()
          && (last.isEmpty() || !now.before(last.get().plus(interval)))
          && running.compareAndSet(false, true)) {
        requested.set(false);
        last = Optional.of(now);
        executor.execute(this::run);
      }
    }

    private void run() {
      int earlier = failures;
      try {
        if (check.call()) {
          request();
        }
        failures = 0;
      } catch (Exception e) {
        if (earlier == 0) {
          LOG.warn("cannot check the snapshots: {}", e.toString());
        }
        failures = earlier + 1;
        request();
      } finally {
        running.set(false);
      }
    }
  }
}
