package ha.vm.snapshot;

import ha.agents.command.MonoClock;
import ha.agents.libvirt.TpmState;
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
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.IntConsumer;

/** Runs this node's part of a step for a snapshot. */
public final class SnapshotRunner {

  public static final NodeHandlers<SnapshotRunner> HANDLERS =
      new NodeHandlers<SnapshotRunner>(SnapshotRunner::new)
          .reporting(JobAction.FREEZE_GUEST, s -> JobResult.of(s.freeze()))
          .reporting(JobAction.CREATE_SNAPSHOT, s -> JobResult.of(s.create()))
          .reporting(JobAction.THAW_GUEST, s -> s.thaw().map(JobResult::of).orElse(JobResult.NONE))
          .on(JobAction.CANCEL_FREEZE, s -> s.guest.release())
          .on(JobAction.DELETE_SNAPSHOT, s -> s.store.delete())
          .on(JobAction.CHECK_SNAPSHOT, s -> s.store.requireValid(s.recorded().disks()))
          .on(
              JobAction.RESERVE_SNAPSHOT_SPACE,
              s -> new LvmSnapshots(s.tools).reserveForRollback(s.volume, s.spec.id()))
          .on(JobAction.WRITE_SNAPSHOT, SnapshotRunner::write)
          .givesWay(JobAction.WRITE_SNAPSHOT, OverwriteSteps::blocksDemotion);

  private final NodeName self;
  private final Job job;
  private final SnapshotSpec spec;
  private final ManagedVolume volume;
  private final StorageTools tools;
  private final SnapshotStore store;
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
    store =
        volume.hasFiles()
            ? new FileSnapshots(run, tools, spec, volume)
            : new ReplicaSnapshots(run, tools);
    guest = new GuestHold(host, volume.name(), MonoClock.SYSTEM);
  }

  private ReplicaPrepared freeze() throws IOException, InterruptedException {
    SnapshotStore.StoreState state = store.prepare();
    Optional<SnapshotConsistency> held = Optional.empty();
    if (state.writable()) {
      if (spec.vm().isPresent()) {
        held = guest.hold(spec.id(), spec.vm().get(), store.needsPause());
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
      store.settle();
    }
    return new ReplicaPrepared(self, state.generations(), held);
  }

  private SnapshotCreated create() throws IOException, InterruptedException {
    // The schedule compares this time with the leader's clock, which has dated the step.
    return new SnapshotCreated(job.changed(), store.create(progress));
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
    SnapshotStore.StoreState after = store.finish();
    if (!after.generations().equals(before.generations())) {
      throw new IOException(
          "the replicas were disconnected, or changed their roles, while the snapshot was taken");
    }
    if (thawed.isEmpty() && after.writable() && spec.vm().isPresent() && isHere(spec.vm().get())) {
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
    store.requireValid(snapshot.disks());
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

  private VolumeSnapshot recorded() {
    return volume.snapshot(spec.name().orElseThrow()).orElseThrow();
  }
}
