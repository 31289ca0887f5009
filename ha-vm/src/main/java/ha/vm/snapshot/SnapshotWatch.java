package ha.vm.snapshot;

import ha.agents.AttributeSink;
import ha.api.job.VolumeRequest.ReportLostSnapshot;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.DaemonTasks;
import ha.host.schedule.PeriodicTask;
import ha.host.schedule.TaskScheduler.Urgency;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.FrozenGuest;
import ha.model.vm.VmRecord;
import ha.vm.snapshot.SnapshotProblems.SnapshotUnknown;
import ha.vm.usage.ReservedSpace;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides when the {@link SnapshotKeeper} runs. A node without snapshots starts no programs. */
public final class SnapshotWatch {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final Duration FAILURE_INTERVAL = Duration.ofMinutes(1);
  private static final Duration THAW_INTERVAL = Duration.ofSeconds(15);

  private final NodeName self;
  private final SnapshotKeeper keeper;
  private final DaemonTasks tasks;
  private final AttributeSink attributes;

  // A hanging LVM command must not delay a thaw, so each has its own task.
  private final RepeatedCheck guests;
  private final RepeatedCheck snapshots;
  private final AtomicBoolean recovered = new AtomicBoolean();
  private volatile boolean jobActive;
  private volatile Set<String> wanted = Set.of();

  public SnapshotWatch(
      NodeName self,
      SnapshotKeeper keeper,
      DaemonTasks tasks,
      AttributeSink attributes,
      Consumer<ReportLostSnapshot> lost) {
    this.self = self;
    this.keeper = keeper;
    this.tasks = tasks;
    this.attributes = attributes;
    guests = new RepeatedCheck("snapshot-guests", () -> checkGuests() || jobActive);
    snapshots = new RepeatedCheck("snapshots", () -> checkSnapshots(lost));
    tasks.onChange(this::changed);
    tasks.repeatWhile(
        "frozen-guests",
        THAW_INTERVAL,
        Urgency.URGENT,
        state -> !frozenHere(state).isEmpty(),
        this::thawReported);
  }

  /** True if the node may act, and its cluster state lists every snapshot that it must keep. */
  public static boolean mayDelete(CoreSnapshot state, NodeName self) {
    return !state.record().volumes().isEmpty()
        && state.recent()
        && state.definitions().isPresent()
        && !state.inMaintenance(self);
  }

  private Optional<ClusterRecord> trusted() {
    return tasks.current().filter(state -> mayDelete(state, self)).map(CoreSnapshot::record);
  }

  /** A named snapshot must not grow into the space for backups. */
  private long withheld(String snapshot, String group) {
    CoreSnapshot state = tasks.latest();
    ClusterRecord record = state.record();
    boolean named =
        record.volumes().stream()
            .flatMap(volume -> volume.snapshots().stream())
            .anyMatch(one -> one.spec().id().equals(snapshot));
    return state
        .definitions()
        .filter(_ -> named)
        .map(definitions ->
            ReservedSpace.of(definitions, record.volumes(), record.vms())
                .stillFreeForBackups(self, group, record.activeJobs().toList()))
        .orElse(0L);
  }

  private void changed(CoreSnapshot before, CoreSnapshot after) {
    ClusterRecord record = after.record();
    Set<String> earlier = wanted;
    if (!record.position().equals(before.record().position())) {
      wanted = SnapshotKeeper.wanted(record, self);
      jobActive = record.activeJobs().anyMatch(job -> job.plan().snapshot().isPresent());
    }
    // Only a daemon that has started completely may undo the work of its predecessor.
    if (jobActive || !recovered.get()) {
      guests.request();
    }
    if ((!wanted.equals(earlier) || (mayDelete(after, self) && !mayDelete(before, self)))
        && record.volumes().stream().anyMatch(volume -> volume.on(self).isPresent())) {
      snapshots.request();
    }
  }

  /** The node may keep its VMs while no daemon runs. */
  public void stop() {
    try {
      keeper.releaseGuests();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean checkSnapshots(Consumer<ReportLostSnapshot> lost)
      throws IOException, InterruptedException {
    boolean hadUnknown = !keeper.unknown().isEmpty();
    boolean any = keeper.check(this::trusted, lost, this::withheld);
    if (hadUnknown || !keeper.unknown().isEmpty()) {
      SnapshotUnknown.report(attributes, Optional.empty(), keeper.unknown());
    }
    return any || !wanted.isEmpty();
  }

  private boolean checkGuests() throws IOException, InterruptedException {
    if (!recovered.getAndSet(true)) {
      keeper.recover();
    }
    keeper.reportFailedThaws(this::report);
    return keeper.releaseOverdueGuests();
  }

  /** A request can be lost, so it is repeated until this returns true. */
  private boolean report(ResourceId vm) {
    FrozenGuest guest = new FrozenGuest(vm, self);
    if (tasks
        .current()
        .filter(state -> state.recent() && guest.isRecorded(state.record()))
        .isPresent()) {
      return true;
    }
    setAttribute(guest, Optional.of("true"));
    return false;
  }

  private void setAttribute(FrozenGuest guest, Optional<String> value) {
    if (tasks.latest().recent()) {
      attributes.order(guest.reporter(), guest.attribute(), value, /* lasting= */ true);
    }
  }

  private List<FrozenGuest> frozenHere(CoreSnapshot state) {
    return FrozenGuest.running(state.definitions().orElseThrow(), state.record()).stream()
        .filter(guest -> state.record().outages().nodes(guest.vm()).contains(self))
        .toList();
  }

  private void thawReported(CoreSnapshot state) throws InterruptedException {
    for (FrozenGuest guest : frozenHere(state)) {
      Optional<VmRecord> vm = state.record().vm(guest.vm());
      if (vm.isPresent()) {
        keeper.thawReported(vm.get(), () -> setAttribute(guest, Optional.empty()));
      }
    }
  }

  /** Runs on request, and then again for as long as it returns true or fails. */
  private final class RepeatedCheck {
    private final Callable<Boolean> check;
    private final PeriodicTask task;
    private volatile MonoTime notBefore = tasks.now();
    private int failures;

    RepeatedCheck(String name, Callable<Boolean> check) {
      this.check = check;
      this.task = tasks.onRequest(name, Urgency.URGENT, this::run);
    }

    void request() {
      task.runAfter(notBefore.since(tasks.now()));
    }

    private void run() {
      notBefore = tasks.now().plus(INTERVAL);
      try {
        if (check.call()) {
          request();
        }
        failures = 0;
      } catch (Exception e) {
        if (failures == 0) {
          LOG.warn("cannot check the snapshots: {}", e.toString());
        }
        if (++failures > 5) {
          notBefore = tasks.now().plus(FAILURE_INTERVAL);
        }
        request();
      }
    }
  }
}
