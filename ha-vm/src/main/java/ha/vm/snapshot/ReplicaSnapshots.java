package ha.vm.snapshot;

import ha.host.drbd.DrbdDriver;
import ha.host.drbd.DrbdStatistics;
import ha.jobs.NodeStep;
import ha.model.NodeName;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.volume.ManagedVolume;
import ha.model.volume.SnapshotSpec;
import ha.model.volume.VolumeSnapshot.SnapshotDisk;
import ha.storage.host.DrbdDevice;
import ha.storage.host.StorageTools;
import ha.vm.snapshot.LvmSnapshots.ListedVolume;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * A snapshot of the logical volumes below DRBD. The guest is paused instead of DRBD, because {@code
 * drbdadm resume-io} would also end a suspension that waits for fencing.
 */
final class ReplicaSnapshots implements SnapshotStore {
  private static final Duration MAX_DRAIN = Duration.ofSeconds(15);

  private final NodeName self;
  private final Job job;
  private final SnapshotSpec spec;
  private final ManagedVolume volume;
  private final StorageTools tools;
  private final DrbdDevice drbd;
  private final LvmSnapshots lvm;

  ReplicaSnapshots(NodeStep run, StorageTools tools) {
    self = run.self();
    job = run.job();
    spec = job.plan().snapshot().orElseThrow();
    volume = job.plan().volume(run.step());
    this.tools = tools;
    drbd = new DrbdDevice(tools, volume);
    lvm = new LvmSnapshots(tools);
  }

  @Override
  public StoreState prepare() throws IOException, InterruptedException {
    if (spec.nodes().contains(self)) {
      lvm.prepare(volume, self);
    }
    return state();
  }

  @Override
  public boolean needsPause() {
    return hasSeveralDisks();
  }

  @Override
  public void settle() throws IOException, InterruptedException {
    if (hasSeveralDisks()) {
      // Xen completes the requests of a paused guest in the background.
      StorageTools.await(
          MAX_DRAIN,
          "the disks of " + volume.name() + " have not completed their requests",
          () -> drbd.is(state -> state.io().userPending() == 0));
    }
  }

  /** LVM takes one snapshot at a time. They show one instant if nothing was written in between. */
  @Override
  public List<SnapshotDisk> create(IntConsumer progress) throws IOException, InterruptedException {
    // The guest is waiting, so LVM is not asked unless an earlier attempt has left a device.
    ManagedVolume.Backing first = spec.of(volume.on(self).orElseThrow());
    if (tools.host().list("/dev/" + first.volumeGroup()).contains(first.logicalVolume())) {
      lvm.delete(spec.id());
    }
    DrbdStatistics before = requireCurrent();

    for (int number : volume.numbers()) {
      lvm.create(spec, volume, number, self);
    }
    DrbdStatistics after = requireCurrent();
    if (hasSeveralDisks() && (written(before) != written(after) || after.io().diskPending() > 0)) {
      throw new IOException(
          "the disks of %s were written to while the snapshot was taken; a guest is resumed after %ds, so retry when the nodes are less busy"
              .formatted(volume.name(), GuestHold.LIMIT.toSeconds()));
    }
    List<SnapshotDisk> disks = new ArrayList<>();
    for (int number : volume.numbers()) {
      long kib = drbd.only(number).statistics().map(DrbdStatistics::sizeKib).orElse(0L);
      if (kib * 1024 < volume.disk(number).bytes()) {
        throw new IOException(volume.disk(number).device() + " does not have its full size");
      }
      disks.add(new SnapshotDisk(number, kib * 1024));
    }
    return disks;
  }

  @Override
  public StoreState finish() throws IOException, InterruptedException {
    if (spec.nodes().contains(self)) {
      lvm.flush(volume, self);
    }
    return state();
  }

  @Override
  public void delete() throws IOException, InterruptedException {
    lvm.delete(spec.id());
  }

  @Override
  public void requireValid(List<SnapshotDisk> disks) throws IOException, InterruptedException {
    List<ListedVolume> all = lvm.list();
    for (SnapshotDisk disk : disks) {
      ManagedVolume.Backing copy = spec.of(volume.disk(disk.number()).on(self).orElseThrow());
      if (all.stream().noneMatch(one -> one.is(copy) && !one.isInvalid())) {
        throw new IOException(copy.path() + " is missing, or has run out of space");
      }
    }
  }

  private StoreState state() throws IOException, InterruptedException {
    DrbdStatistics replica = requireCurrent();
    return new StoreState(generations(replica), replica.isPrimary());
  }

  /** A replica without its peer is known to have every write only if it is the Primary (S15). */
  private DrbdStatistics requireCurrent() throws IOException, InterruptedException {
    boolean alone =
        job.plan().steps().stream()
            .anyMatch(step -> step.action() == JobAction.FREEZE_GUEST && step.nodes().size() == 1);
    boolean stores = spec.nodes().contains(self);
    return drbd.statistics()
        .filter(state -> alone ? state.isPrimary() : state.isConnected())
        .filter(state -> stores ? state.disk().equals("UpToDate") : state.isPeerUpToDate())
        .orElseThrow(() ->
            new IOException(
                alone
                    ? "the replica is no longer the Primary, or its disk has failed"
                    : "the replicas are no longer connected and up to date"));
  }

  /** All disks share one connection, so those of the first disk are enough. */
  private String generations(DrbdStatistics state) throws IOException, InterruptedException {
    if (!state.disk().equals("UpToDate")) {
      return "";
    }
    return String.join(":", tools.query(DrbdDriver.generationUuids(volume.name() + "/0")));
  }

  private boolean hasSeveralDisks() {
    return !volume.extraDisks().isEmpty();
  }

  private static long written(DrbdStatistics state) {
    return state.io().diskProgress() - state.readKib();
  }
}
