package ha.vm.snapshot;

import ha.agents.command.MonoClock;
import ha.api.job.VolumeRequest.ReportLostSnapshot;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.ClusterRecord;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.model.volume.SnapshotSpec;
import ha.model.volume.VolumeSnapshot;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import ha.vm.snapshot.LvmSnapshots.ListedVolume;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The work for snapshots that no job does: it thaws guests at their deadline, extends snapshots,
 * reports lost ones and deletes forgotten ones. Only the last two need a leader.
 */
public final class SnapshotKeeper {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotKeeper.class);

  private final StorageHost host;
  private final NodeName self;
  private final MonoClock clock;
  private final LvmSnapshots lvm;
  private final Map<String, String> warnings = new ConcurrentHashMap<>();
  private volatile List<String> unknown = List.of();

  public SnapshotKeeper(StorageHost host, NodeName self, MonoClock clock) {
    this.host = host;
    this.self = self;
    this.clock = clock;
    lvm = new LvmSnapshots(new StorageTools(host));
  }

  /** The IDs of the LVM snapshots that a node must keep. */
  public static Set<String> wanted(ClusterRecord record, NodeName node) {
    Set<String> ids = new TreeSet<>();
    Stream.concat(
            record.volumes().stream()
                .flatMap(volume -> volume.snapshots().stream())
                .map(VolumeSnapshot::spec),
            record.activeJobs().flatMap(job -> job.plan().snapshot().stream()))
        .filter(spec ->
            spec.nodes().contains(node)
                && record.volume(spec.volume()).filter(ManagedVolume::hasFiles).isEmpty())
        .forEach(spec -> ids.add(spec.id()));
    return ids;
  }

  /**
   * Undoes what an earlier daemon has left. The disks come first, because a thaw writes to them.
   */
  public void recover() throws InterruptedException {
    attempt("resume the logical volumes", lvm::resumeInterrupted);
    releaseGuests();
  }

  public void releaseGuests() throws InterruptedException {
    attempt(
        "thaw the guests",
        () -> {
          for (ResourceId volume : GuestHold.volumes(host)) {
            attempt("thaw the guest on " + volume, new GuestHold(host, volume, clock)::release);
          }
        });
  }

  /** Returns true if a guest may still be frozen or paused. */
  public boolean releaseOverdueGuests() throws IOException, InterruptedException {
    for (ResourceId volume : GuestHold.volumes(host)) {
      attempt("thaw the guest on " + volume, new GuestHold(host, volume, clock)::releaseIfDue);
    }
    return !GuestHold.volumes(host).isEmpty();
  }

  void reportFailedThaws(Predicate<ResourceId> report) throws IOException, InterruptedException {
    for (ResourceId volume : GuestHold.volumes(host)) {
      attempt(
          "report the guest on " + volume,
          () -> new GuestHold(host, volume, clock).reportFailedThaw(report));
    }
  }

  void thawReported(VmRecord vm, Runnable thawed) throws InterruptedException {
    attempt(
        "thaw " + vm.name(),
        () -> {
          if (new GuestHold(host, vm.volume(), clock).thawReported(vm.name())) {
            thawed.run();
          }
        });
  }

  /**
   * Checks all snapshots on this node.
   *
   * @param state the latest cluster state; empty if it may lack a job that has run on this node
   * @return true if this node has a snapshot, so that the check must be repeated soon
   */
  public boolean check(Supplier<Optional<ClusterRecord>> state, Consumer<ReportLostSnapshot> lost)
      throws IOException, InterruptedException {
    return check(state, lost, (_, _) -> 0);
  }

  /**
   * {@code withheld} gets a snapshot's ID and group, and returns the bytes that it must leave free.
   */
  boolean check(
      Supplier<Optional<ClusterRecord>> state,
      Consumer<ReportLostSnapshot> lost,
      ToLongBiFunction<String, String> withheld)
      throws IOException, InterruptedException {
    // A job can take a snapshot at any time, so the order of these three lines matters.
    Optional<ClusterRecord> before = state.get();
    List<ListedVolume> all = lvm.list();
    Optional<ClusterRecord> after = state.get();

    List<String> kept = new ArrayList<>();
    for (ListedVolume listed : all) {
      Optional<ClusterRecord> unwantedIn = after.filter(record -> isUnwanted(listed, record));
      if (unwantedIn.filter(record -> mayDelete(listed, record)).isPresent()) {
        LOG.info("deleting the forgotten snapshot {}", listed.row().name());
        attempt("delete the snapshot " + listed.row().name(), () -> lvm.delete(listed));
      } else if (listed.snapshotId().isPresent() && !listed.isInvalid()) {
        if (unwantedIn.isPresent()) {
          kept.add("/dev/" + listed.row().name());
        }
        long free = withheld.applyAsLong(listed.snapshotId().get(), listed.row().group());
        attempt(
            "extend the snapshot " + listed.row().name(), () -> lvm.extendIfNeeded(listed, free));
      }
    }
    if (after.isPresent()) {
      unknown = List.copyOf(kept);
    }
    for (ManagedVolume volume : before.map(ClusterRecord::volumes).orElse(List.of())) {
      volume.snapshots().stream()
          .filter(snapshot -> isLost(volume, snapshot, all))
          .forEach(snapshot ->
              lost.accept(new ReportLostSnapshot(volume.name(), snapshot.spec().id(), self)));
    }
    return all.stream().anyMatch(listed -> listed.snapshotId().isPresent());
  }

  /** The devices of the snapshots that the cluster state did not know at the latest check. */
  List<String> unknown() {
    return unknown;
  }

  private static boolean mayDelete(ListedVolume listed, ClusterRecord record) {
    return listed.isInvalid()
        || listed.snapshotId().stream().allMatch(id -> UnwantedSnapshots.mayDelete(record, id));
  }

  /** The snapshots of an unknown volume may belong to an earlier cluster. */
  private boolean isUnwanted(ListedVolume listed, ClusterRecord record) {
    return record.volumes().stream().anyMatch(listed::isSnapshotOf)
        && listed.deletableId().filter(id -> !wanted(record, self).contains(id)).isPresent();
  }

  /** If the origin is missing too, the disk may only be unplugged. */
  private boolean isLost(ManagedVolume volume, VolumeSnapshot snapshot, List<ListedVolume> all) {
    SnapshotSpec spec = snapshot.spec();
    return spec.nodes().contains(self)
        && snapshot.disks().stream()
            .filter(disk -> volume.numbers().contains(disk.number()))
            .flatMap(disk -> volume.disk(disk.number()).on(self).stream())
            .anyMatch(origin ->
                all.stream().anyMatch(one -> one.is(origin))
                    && all.stream().noneMatch(one -> one.is(spec.of(origin)) && !one.isInvalid()));
  }

  /** Logs a repeated failure only once. */
  private void attempt(String action, StorageTools.StorageTask task) throws InterruptedException {
    try {
      task.run();
      warnings.remove(action);
    } catch (IOException e) {
      String cause = String.valueOf(e.getMessage());
      if (!cause.equals(warnings.put(action, cause))) {
        LOG.warn("cannot {}: {}", action, cause);
      }
    }
  }
}
