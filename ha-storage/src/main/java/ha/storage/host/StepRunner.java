package ha.storage.host;

import ha.agents.drbd.DrbdStatistics;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.VmHost.InspectedImage;
import ha.model.NodeName;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobResult;
import ha.model.job.JobStep;
import ha.model.vm.PlannedVm;
import ha.model.volume.ManagedVolume;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs this node's part of a job's current step. Every step can be repeated after a crash. */
public final class StepRunner {
  private static final Logger LOG = LoggerFactory.getLogger(StepRunner.class);
  private static final long ZERO_CHUNK_BYTES = 1L << 30;
  private static final String INCONSISTENT = "Inconsistent";

  private final JobPlan plan;
  private final JobResult earlier;
  private final JobAction action;
  private final ManagedVolume volume;
  private final ManagedVolume.Backing replica;
  private final StorageTools tools;
  private final Lvm lvm;
  private final DrbdDevice drbd;
  private final IntConsumer listener;
  private int percent = -1;

  /** {@code listener} gets the percentage of a long step whenever that changes. */
  public StepRunner(StorageHost host, NodeName self, Job job, IntConsumer listener) {
    JobStep step = job.step().orElseThrow();
    this.plan = job.plan();
    this.earlier = job.result();
    this.action = step.action();
    this.volume = plan.volume(step);
    this.replica = volume.on(self).orElseThrow();
    this.tools = new StorageTools(host);
    this.lvm = new Lvm(tools);
    this.drbd = new DrbdDevice(tools, volume);
    this.listener = listener;
  }

  public StepOutcome run() {
    try {
      return new StepOutcome.StepDone(result());
    } catch (InterruptedException e) {
      return new StepOutcome.StepInterrupted();
    } catch (IOException e) {
      // Some file operations report an interruption as an I/O error.
      return Thread.interrupted()
          ? new StepOutcome.StepInterrupted()
          : new StepOutcome.StepFailed(String.valueOf(e.getMessage()));
    }
  }

  private JobResult result() throws IOException, InterruptedException {
    switch (action) {
      case CREATE_VOLUME_GROUP -> lvm.createVolumeGroup(volume, replica);
      case CREATE_LOGICAL_VOLUME -> lvm.createLogicalVolume(volume, replica);
      case ZERO -> zero();
      case CREATE_METADATA -> {
        lvm.requireUnused(volume, replica);
        drbd.createMetadata(replica);
      }
      case CONNECT -> connect();
      case INITIALIZE -> initialize();
      case CREATE_FILE_SYSTEM -> createFileSystem();
      case CREATE_SSH_KEY -> {
        return new JobResult(Optional.empty(), List.of(), List.of(ssh().identity()));
      }
      case TRUST_SSH_KEY -> ssh().trust(earlier.identities());
      case CHECK_SSH -> ssh().check();
      case COPY_IMAGE -> copyImage();
      case WRITE_SEED -> new SeedFile(tools, volume.seed().orElseThrow()).write();
      case RESIZE_GUEST_DISK -> resizeGuestDisk();
      case DISCONNECT -> {
        lvm.requireUnused(volume, replica);
        drbd.down();
      }
      case WRITE_CONFIGURATION ->
          drbd.writeConfiguration(file -> file.withFencing(tools.host().fenceHandler()));
      case CONFIGURE_OCFS2 -> Ocfs2Files.install(tools, volume);
      case PROTECT -> lvm.protect(volume, replica);
      case EXTEND -> extend();
      case RESIZE -> resize();
      case GROW_FILE_SYSTEM -> {
        StorageTools.await(fileSystem()::isMounted);
        fileSystem().grow();
      }
      case ATTACH -> attach();
      case WAIT_UNTIL_SYNCED -> StorageTools.await(this::isSynced);
      case DELETE_REPLACED -> deleteReplaced();
      case DELETE -> delete();
      case DISCARD_CONFIGURATION -> discardConfiguration();
      case DISCARD_LOGICAL_VOLUME -> lvm.discard(volume, replica);
      case VERIFY -> {
        return new JobResult(
            Optional.of(new ReplicaComparison(tools, drbd, this::progress).differentBytes()),
            List.of(),
            List.of());
      }
      case MEASURE_DISK,
          MEASURE_ONE_WRITER,
          MEASURE_TWO_WRITERS,
          MEASURE_BOTH_DIRECTIONS,
          MEASURE_FILE_SYSTEM -> {
        return new FioBenchmark(tools, plan, replica.node()).measure(action);
      }
      case JobAction other -> throw new IOException(other + " is a step for the leader");
    }
    return JobResult.NONE;
  }

  private void progress(int value) {
    if (value != percent) {
      percent = value;
      listener.accept(value);
    }
  }

  /** Each node zeroes its own disk, which is much faster than copying one disk to the other. */
  private void zero() throws IOException, InterruptedException {
    lvm.requireUnused(volume, replica);
    long size = lvm.requireOwn(volume, replica).number("lv_size");
    for (long offset = 0; offset < size; offset += ZERO_CHUNK_BYTES) {
      if (offset > 0) {
        progress((int) (100 * offset / size));
      }
      tools.run(
          "blkdiscard",
          "--force",
          "--zeroout",
          "--offset=" + offset,
          "--length=" + Math.min(ZERO_CHUNK_BYTES, size - offset),
          replica.path());
    }
    tools.run("sync", replica.path());
  }

  private void connect() throws IOException, InterruptedException {
    lvm.requireUnused(volume, replica);
    drbd.writeConfiguration(DrbdConfigFile::withoutFencing);
    drbd.connect();
  }

  private void initialize() throws IOException, InterruptedException {
    connect();
    drbd.awaitPeer(
        "the peer has not attached its disk", state -> !state.peerDisk().equals("DUnknown"));
    if (drbd.is(
        state -> state.disk().equals(INCONSISTENT) && state.peerDisk().equals(INCONSISTENT))) {
      tools.run("drbdadm", "new-current-uuid", "--clear-bitmap", drbd.name() + "/0");
    }
    drbd.awaitPeer("the replicas did not become up to date", DrbdStatistics::isInSync);
  }

  private void createFileSystem() throws IOException, InterruptedException {
    initialize();
    drbd.changeRole("primary");
    fileSystem().create();
    drbd.changeRole("secondary");
    requireInSync("the file system was created");
  }

  /** The image is checked again, because it may have been replaced since the job was planned. */
  private void copyImage() throws IOException, InterruptedException {
    ImageTools image = new ImageTools(tools, plan.vm().flatMap(PlannedVm::image).orElseThrow());
    String version = image.version();
    InspectedImage found = image.inspect();
    if (found.obstacle().isPresent() || found.bytes() > volume.bytes()) {
      throw new IOException(
          "the image cannot be used any longer, because "
              + found.obstacle().orElse("it has become larger than the volume"));
    }
    initialize();
    drbd.changeRole("primary");
    for (long offset = 0; offset < found.bytes(); offset += ImageTools.CHUNK_BYTES) {
      progress((int) (100 * offset / found.bytes()));
      image.copy(volume.device(), offset, Math.min(ImageTools.CHUNK_BYTES, found.bytes() - offset));
      requireInSync("the image was copied");
    }
    if (!image.version().equals(version)) {
      throw new IOException(
          "the image has changed while it was copied; stop what writes to it, and repeat the"
              + " command");
    }
    drbd.changeRole("secondary");
    requireInSync("the image was copied");
  }

  private void requireInSync(String during) throws IOException, InterruptedException {
    if (!drbd.is(DrbdStatistics::isInSync)) {
      throw new IOException("the replicas were disconnected while " + during);
    }
  }

  /**
   * The metadata lies at the end of the logical volume. If the node reboots before DRBD has moved
   * it, DRBD finds it only through the size that {@code check-resize} has saved.
   */
  private void extend() throws IOException, InterruptedException {
    if (lvm.requireOwn(volume, replica).number("lv_size") < volume.backingBytes()) {
      drbd.isDrbd9();
      drbd.admin("check-resize");
      tools.run("sync", "-f", "/var/lib/drbd");
      lvm.extend(volume, replica);
    }
  }

  /** After a reconnection, DRBD may already have grown the device. */
  private void resize() throws IOException, InterruptedException {
    Predicate<DrbdStatistics> grown = state -> state.sizeKib() * 1024 >= volume.bytes();
    StorageTools.await(() ->
        drbd.is(state ->
            state.isPrimary() && (state.isInSync() || (state.isResyncing() && grown.test(state)))));
    if (drbd.is(DrbdStatistics::isInSync) && !tools.succeeds("drbdadm", "resize", drbd.name())) {
      // The peer may have been lost at that moment.
      StorageTools.await(() -> drbd.is(DrbdStatistics::isInSync));
      drbd.admin("resize");
    }
    // The command succeeds even if the peer's disk is too small, so the size is read back.
    drbd.awaitPeer(
        "DRBD did not grow the device; compare the sizes of the logical volumes on both nodes",
        grown);
  }

  private void resizeGuestDisk() throws IOException, InterruptedException {
    if (drbd.is(DrbdStatistics::isPrimary)) {
      new LibvirtTools(tools).reportNewSize(volume);
    }
  }

  private boolean isSynced() throws IOException, InterruptedException {
    Optional<DrbdStatistics> state = drbd.statistics();
    state.filter(DrbdStatistics::isResyncing).ifPresent(resync -> progress(resync.percentInSync()));
    return state.filter(DrbdStatistics::isInSync).isPresent();
  }

  /** A stopped replica attaches the new disk when the cluster starts it. */
  private void attach() throws IOException, InterruptedException {
    // After a reboot in an earlier step, the cluster may have started the replica on its old disk.
    if (drbd.is(state -> !state.isDiskless()) && !lvm.requireOwn(volume, replica).isOpen()) {
      StorageTools.await(() -> drbd.statistics().map(DrbdStatistics::isPeerUpToDate).orElse(true));
      if (drbd.statistics().isPresent()) {
        drbd.admin("detach");
        StorageTools.await(() -> !drbd.is(state -> !state.isDiskless()));
      }
    }
    if (drbd.is(DrbdStatistics::isDiskless)) {
      drbd.admin("attach");
    }
  }

  /** The old disk has probably failed, so an error does not make the job fail. */
  private void deleteReplaced() throws InterruptedException {
    ManagedVolume.Backing old = plan.replaced().orElseThrow();
    try {
      Optional<Lvm.LvmRow> found =
          lvm.find(old).filter(row -> row.isOf(volume) && !old.path().equals(replica.path()));
      if (found.isPresent()) {
        lvm.remove(found.get());
      }
    } catch (IOException e) {
      LOG.warn("cannot delete the replaced logical volume {}: {}", old.path(), e.getMessage());
    }
  }

  /** This includes logical volumes that an interrupted {@code replace-disk} has left. */
  private void delete() throws IOException, InterruptedException {
    removeFiles();
    for (Lvm.LvmRow row : lvm.logicalVolumes()) {
      if (row.isOf(volume)) {
        lvm.remove(row);
      }
    }
  }

  private void discardConfiguration() throws IOException, InterruptedException {
    if (lvm.find(replica).filter(row -> row.isOf(volume)).isPresent()) {
      lvm.requireUnused(volume, replica);
    }
    removeFiles();
  }

  private void removeFiles() throws IOException, InterruptedException {
    drbd.removeConfiguration();
    if (volume.seed().isPresent()) {
      new SeedFile(tools, volume.seed().get()).delete();
    }
  }

  private MigrationSsh ssh() {
    return new MigrationSsh(
        tools, replica, volume.peerOf(replica), System.getProperty("user.home") + "/.ssh/");
  }

  private FileSystemTools fileSystem() {
    return new FileSystemTools(tools, volume, volume.fileSystem().orElseThrow());
  }
}
