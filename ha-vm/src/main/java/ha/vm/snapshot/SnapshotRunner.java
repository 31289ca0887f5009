package ha.vm.snapshot;

import ha.agents.command.MonoClock;
import ha.agents.libvirt.TpmState;
import ha.host.drbd.DrbdDriver;
import ha.host.drbd.DrbdStatistics;
import ha.jobs.NodeHandlers;
import ha.jobs.NodeStep;
import ha.model.NodeName;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.SnapshotFindings.GuestThawed;
import ha.model.job.SnapshotFindings.ReplicaPrepared;
import ha.model.job.SnapshotFindings.SnapshotCreated;
import ha.model.vm.HypervisorType;
import ha.model.vm.VmDevice;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.model.volume.SnapshotSpec;
import ha.model.volume.VolumeSnapshot;
import ha.model.volume.VolumeSnapshot.SnapshotConsistency;
import ha.model.volume.VolumeSnapshot.SnapshotDisk;
import ha.storage.host.DiskOverwrite;
import ha.storage.host.DiskStream;
import ha.storage.host.DrbdDevice;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import ha.vm.snapshot.LvmSnapshots.ListedVolume;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;

/**
 * Runs this node's part of a step for a snapshot. The guest is paused instead of DRBD, because
 * {@code drbdadm resume-io} would also end a suspension that waits for fencing.
 */
public final class SnapshotRunner {

  private static final Duration MAX_DRAIN = Duration.ofSeconds(15);

  public static final NodeHandlers<SnapshotRunner> HANDLERS =
      new NodeHandlers<SnapshotRunner>(SnapshotRunner::new)
          .reporting(JobAction.FREEZE_GUEST, s -> JobResult.of(s.freeze()))
          .reporting(JobAction.CREATE_SNAPSHOT, s -> JobResult.of(s.create()))
          .reporting(JobAction.THAW_GUEST, s -> s.thaw().map(JobResult::of).orElse(JobResult.NONE))
          .on(JobAction.CANCEL_FREEZE, s -> s.guest.release())
          .on(JobAction.DELETE_SNAPSHOT, s -> s.lvm.delete(s.spec.id()))
          .on(JobAction.CHECK_SNAPSHOT, s -> s.requireValid(s.recorded().disks()))
          .on(
              JobAction.RESERVE_SNAPSHOT_SPACE,
              s -> s.lvm.reserveForRollback(s.volume, s.spec.id()))
          .on(JobAction.WRITE_SNAPSHOT, SnapshotRunner::write)
          .givesWay(JobAction.WRITE_SNAPSHOT, OverwriteSteps::blocksDemotion);

  private final NodeName self;
  private final Job job;
  private final SnapshotSpec spec;
  private final ManagedVolume volume;
  private final StorageTools tools;
  private final DrbdDevice drbd;
  private final LvmSnapshots lvm;
  private final GuestHold guest;
  private final IntConsumer progress;

  private SnapshotRunner(NodeStep run) {
    StorageHost host = run.service(StorageHost.class);
    self = run.self();
    job = run.job();
    progress = run.progress();
    spec = job.plan().snapshot().orElseThrow();
    volume = job.plan().volume(job.step().orElseThrow());
    tools = new StorageTools(host);
    drbd = new DrbdDevice(tools, volume);
    lvm = new LvmSnapshots(tools);
    guest = new GuestHold(host, volume.name(), MonoClock.SYSTEM);
  }

  private ReplicaPrepared freeze() throws IOException, InterruptedException {
    if (spec.nodes().contains(self)) {
      lvm.prepare(volume, self);
    }
    DrbdStatistics replica = requireCurrent();
    String generations = generations(replica);
    Optional<SnapshotConsistency> held = Optional.empty();
    if (replica.isPrimary()) {
      if (spec.vm().isPresent()) {
        held = guest.hold(spec.id(), spec.vm().get(), hasSeveralDisks());
      } else if (volume.fileSystem().isPresent()) {
        // The directory need not exist while the file system is stopped.
        tools.succeeds("sync", "--file-system", volume.fileSystem().get().directory());
      }
      if (held.isPresent()) {
        // QEMU has flushed the UEFI variables at the pause.
        for (VmDevice tpm : spec.vm().orElseThrow().attached(VmDevice.DeviceType.TPM)) {
          new TpmState(Path.of(tpm.source())).flush();
        }
      }
      if (hasSeveralDisks()) {
        // Xen completes the requests of a paused guest in the background.
        StorageTools.await(
            MAX_DRAIN,
            "the disks of " + volume.name() + " have not completed their requests",
            () -> drbd.is(state -> state.io().userPending() == 0));
      }
    }
    return new ReplicaPrepared(self, generations, held);
  }

  /** LVM takes one snapshot at a time. They show one instant if nothing was written in between. */
  private SnapshotCreated create() throws IOException, InterruptedException {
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
    // The schedule compares this time with the leader's clock, which has dated the step.
    return new SnapshotCreated(job.changed(), disks);
  }

  private Optional<GuestThawed> thaw() throws IOException, InterruptedException {
    ReplicaPrepared before =
        job.result().findings(ReplicaPrepared.class).stream()
            .filter(prepared -> prepared.node().equals(self))
            .findFirst()
            .orElseThrow();
    Optional<GuestThawed> thawed =
        before.guest().isPresent()
            ? Optional.of(guest.finish(spec.id(), before.guest().get()))
            : Optional.empty();
    if (spec.nodes().contains(self)) {
      lvm.flush(volume, self);
    }
    DrbdStatistics replica = requireCurrent();
    if (!generations(replica).equals(before.generations())) {
      throw new IOException(
          "the replicas were disconnected, or changed their roles, while the snapshot was taken");
    }
    if (thawed.isEmpty()
        && replica.isPrimary()
        && spec.vm().isPresent()
        && isHere(spec.vm().get())) {
      throw new IOException("the VM has started while the snapshot was taken");
    }
    return thawed;
  }

  private boolean isHere(VmRecord vm) throws IOException, InterruptedException {
    return new GuestControl(tools, vm.hypervisor() == HypervisorType.XEN)
        .find(vm.name().value())
        .isPresent();
  }

  private void write() throws IOException, InterruptedException {
    VolumeSnapshot snapshot = recorded();
    requireValid(snapshot.disks());
    long total = snapshot.disks().stream().mapToLong(SnapshotDisk::bytes).sum();
    long done = 0;
    for (SnapshotDisk disk : snapshot.disks()) {
      long earlier = done;
      String device = snapshot.device(volume, disk, self);
      try (InputStream source = new DiskStream(tools.host(), device, disk.bytes())) {
        new DiskOverwrite(tools.host(), volume)
            .write(
                disk.number(),
                source,
                disk.bytes(),
                bytes -> progress.accept((int) (100 * (earlier + bytes) / total)));
      }
      done += disk.bytes();
    }
  }

  private void requireValid(List<SnapshotDisk> disks) throws IOException, InterruptedException {
    List<ListedVolume> all = lvm.list();
    for (SnapshotDisk disk : disks) {
      ManagedVolume.Backing copy = spec.of(volume.disk(disk.number()).on(self).orElseThrow());
      if (all.stream().noneMatch(one -> one.is(copy) && !one.isInvalid())) {
        throw new IOException(copy.path() + " is missing, or has run out of space");
      }
    }
  }

  private VolumeSnapshot recorded() {
    return volume.snapshot(spec.name().orElseThrow()).orElseThrow();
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
