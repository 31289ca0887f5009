package ha.storage.host;

import ha.agents.command.MonoClock;
import ha.host.drbd.DrbdAction;
import ha.host.drbd.DrbdStatistics;
import ha.host.lvm.LvmRow;
import ha.jobs.NodeHandlers;
import ha.jobs.NodeStep;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobResult;
import ha.model.job.JobStep;
import ha.model.volume.ManagedVolume;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The steps that create, change or delete this node's replica of a volume. */
public final class ReplicaSteps {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaSteps.class);

  public static final NodeHandlers<ReplicaSteps> HANDLERS =
      new NodeHandlers<ReplicaSteps>(ReplicaSteps::new)
          .on(JobAction.CREATE_VOLUME_GROUP, s -> s.lvm.createVolumeGroup(s.volume, s.replica))
          .on(JobAction.CREATE_LOGICAL_VOLUME, s -> s.lvm.createLogicalVolume(s.volume, s.replica))
          .on(JobAction.ZERO, ReplicaSteps::zero)
          .on(JobAction.CREATE_METADATA, s -> s.unusedDrbd().createMetadata(s.replica))
          .on(JobAction.CONNECT, ReplicaSteps::connect)
          .on(JobAction.CHECK_ALONE, s -> new SingleReplica(s.drbd, s.replica).requireAlone())
          .on(JobAction.REMOVE_PEER, s -> new SingleReplica(s.drbd, s.replica).removePeer())
          .on(JobAction.ADD_PEER, s -> new SingleReplica(s.drbd, s.replica).addPeer())
          .on(JobAction.RETIRE_REPLICA, s -> s.drbd.removeConfiguration())
          .on(JobAction.INITIALIZE, ReplicaSteps::initialize)
          .on(JobAction.INITIALIZE_SINGLE, ReplicaSteps::initialize)
          .on(JobAction.CREATE_FILE_SYSTEM, ReplicaSteps::createFileSystem)
          .on(JobAction.RESIZE_GUEST_DISK, ReplicaSteps::resizeGuestDisk)
          .on(JobAction.DISCONNECT, s -> s.unusedDrbd().down())
          .on(JobAction.WRITE_CONFIGURATION, ReplicaSteps::writeConfiguration)
          .on(JobAction.CONFIGURE_OCFS2, s -> Ocfs2Files.install(s.tools, s.volume))
          .on(JobAction.PROTECT, s -> s.lvm.protect(s.volume, s.replica))
          .on(JobAction.UNCONFIGURE, s -> s.unusedDrbd().removeConfiguration())
          .on(JobAction.JOIN_DISKS, s -> s.disks().join())
          .on(JobAction.DEMOTE_DISK, s -> s.disks().demote(s.step.disk().orElseThrow()))
          .on(JobAction.UNLIST_DISK, s -> s.disks().unlist(s.step.disk().orElseThrow()))
          .on(JobAction.STOP_DISK, s -> s.disks().stop(s.step.disk().orElseThrow()))
          .on(JobAction.ZERO_NEW_SPACE, s -> s.growth().zeroNewSpace())
          .on(JobAction.DISCARD_NEW_SPACE, s -> s.lvm.discard(s.volume, s.replica.newSpace()))
          .on(JobAction.APPEND_NEW_SPACE, s -> s.growth().appendNewSpace())
          .on(JobAction.USE_NEW_SPACE, s -> s.growth().useNewSpace())
          .on(JobAction.ADD_DISK, s -> new DiskMove(s.lvm, s.volume, s.replica).addDisk())
          .on(JobAction.MOVE, s -> new DiskMove(s.lvm, s.volume, s.replica).move(s.progress))
          .on(JobAction.CHANGE_ADDRESSES, ReplicaSteps::changeAddresses)
          .on(JobAction.REPAIR, ReplicaSteps::repair)
          .on(JobAction.EXTEND, ReplicaSteps::extend)
          .on(JobAction.RESIZE, ReplicaSteps::resize)
          .on(JobAction.GROW_FILE_SYSTEM, ReplicaSteps::growFileSystem)
          .on(JobAction.ATTACH, ReplicaSteps::attach)
          .on(JobAction.WAIT_UNTIL_SYNCED, ReplicaSteps::awaitSync)
          .on(JobAction.DELETE_REPLACED, ReplicaSteps::deleteReplaced)
          .on(JobAction.DELETE, ReplicaSteps::delete)
          .on(JobAction.DISCARD_CONFIGURATION, ReplicaSteps::discardConfiguration)
          .on(JobAction.DISCARD_LOGICAL_VOLUME, s -> s.lvm.discard(s.volume, s.replica))
          .reporting(JobAction.VERIFY, ReplicaSteps::verify);

  private final JobPlan plan;

  private final JobStep step;

  /** The step's disk, or disk 0. {@link DrbdDevice#volume} has all disks. */
  private final ManagedVolume volume;

  private final ManagedVolume.Backing replica;
  private final StorageTools tools;
  private final Lvm lvm;
  private final DrbdDevice drbd;
  private final IntConsumer progress;

  public ReplicaSteps(NodeStep run) {
    this.step = run.step();
    this.plan = run.job().plan();
    ManagedVolume whole = plan.volume(step).asOnDisk();
    // The planned volume no longer has a disk that the job deletes.
    this.volume = whole.disk(step.disk().filter(whole.numbers()::contains).orElse(0));
    this.replica = volume.on(run.self()).orElseThrow();
    this.tools = new StorageTools(run.service(StorageHost.class));
    this.lvm = new Lvm(tools);
    this.drbd = new DrbdDevice(tools, whole, step.disk());
    this.progress = run.progress();
  }

  private DrbdDevice unusedDrbd() throws IOException, InterruptedException {
    lvm.requireUnused(volume, replica);
    return drbd;
  }

  /** The job continues only when both replicas are zeroed, so one node's mark applies to both. */
  private void zero() throws IOException, InterruptedException {
    lvm.zero(volume, replica, progress);
    if (plan.steps().stream()
        .anyMatch(next ->
            next.action() == JobAction.COPY_IMAGE
                && next.volume().equals(step.volume())
                && next.nodes().contains(replica.node()))) {
      lvm.markBlank(replica);
    }
  }

  private void connect() throws IOException, InterruptedException {
    lvm.requireUnused(volume, replica);
    drbd.writeConfiguration(DrbdConfigFile::withoutFencing);
    drbd.connect();
  }

  private void initialize() throws IOException, InterruptedException {
    if (volume.isSingle()) {
      new SingleReplica(drbd, replica).initialize();
      return;
    }
    connect();
    drbd.skipInitialSync();
  }

  private void createFileSystem() throws IOException, InterruptedException {
    initialize();
    drbd.changeRole(DrbdAction.PRIMARY);
    fileSystem().create();
    drbd.changeRole(DrbdAction.SECONDARY);
    requireInSync("the file system was created");
  }

  /**
   * Promotes the unused volume while {@code filler} writes to it. {@code during} ends an error
   * message.
   */
  void fill(String during, DiskAccess.DiskFiller filler) throws IOException, InterruptedException {
    initialize();
    drbd.changeRole(DrbdAction.PRIMARY);
    filler.fill(() -> requireInSync(during));
    drbd.changeRole(DrbdAction.SECONDARY);
    requireInSync(during);
  }

  private void requireInSync(String during) throws IOException, InterruptedException {
    if (!drbd.is(drbd::isCurrent)) {
      throw new IOException(
          (volume.isSingle() ? "the disk failed while " : "the replicas were disconnected while ")
              + during);
    }
  }

  /** This step and {@link #resize} finish the stored jobs of older releases. */
  private void extend() throws IOException, InterruptedException {
    if (lvm.requireOwn(volume, replica).bytes() < volume.backingBytes()) {
      drbd.saveBackingSize();
      lvm.extend(volume, replica, List.of());
    }
  }

  /** After a reconnection, DRBD may already have grown the device. */
  private void resize() throws IOException, InterruptedException {
    Predicate<DrbdStatistics> grown = state -> state.sizeKib() * 1024 >= volume.bytes();
    StorageTools.await(() ->
        drbd.is(state ->
            state.isPrimary() && (state.isInSync() || (state.isResyncing() && grown.test(state)))));
    if (drbd.is(DrbdStatistics::isInSync) && !tools.succeeds(DrbdAction.RESIZE.on(drbd.name()))) {
      // The peer may have been lost at that moment.
      StorageTools.await(() -> drbd.is(DrbdStatistics::isInSync));
      drbd.admin(DrbdAction.RESIZE);
    }
    // The command succeeds even if the peer's disk is too small, so the size is read back.
    drbd.awaitPeer(
        "DRBD did not grow the device; compare the sizes of the logical volumes on both nodes",
        grown);
  }

  private void growFileSystem() throws IOException, InterruptedException {
    drbd.await(fileSystem()::isMounted);
    fileSystem().grow();
  }

  private void resizeGuestDisk() throws IOException, InterruptedException {
    if (drbd.is(DrbdStatistics::isPrimary)) {
      new GuestDiskSize(tools).reportNewSize(drbd.volume());
    }
  }

  private VolumeGrowth growth() {
    return new VolumeGrowth(lvm, drbd.only(step.disk().orElse(0)), replica, progress);
  }

  private void writeConfiguration() throws IOException, InterruptedException {
    drbd.writeConfiguration(file -> file.withFencing(tools.host().fenceHandler()));
  }

  private JobResult verify() throws IOException, InterruptedException {
    List<Integer> numbers = drbd.volume().numbers();
    long bytes = 0;
    for (int number : numbers) {
      IntConsumer share =
          done -> progress.accept((100 * numbers.indexOf(number) + done) / numbers.size());
      bytes += new ReplicaComparison(tools, drbd.only(number), share).differentBytes();
    }
    return new JobResult(Optional.of(bytes), List.of(), List.of());
  }

  private void awaitSync() throws IOException, InterruptedException {
    awaitResync(state -> state.filter(DrbdStatistics::isInSync).isPresent());
  }

  private void awaitResync(Predicate<Optional<DrbdStatistics>> done)
      throws IOException, InterruptedException {
    ResyncStall stall = new ResyncStall(MonoClock.SYSTEM.now());
    StorageTools.await(() -> {
      if (plan.kind() == JobPlan.JobKind.REPLICATE
          && step.action() == JobAction.WAIT_UNTIL_SYNCED) {
        new SingleReplica(drbd, replica).awaitConnection();
      }
      Optional<DrbdStatistics> state = drbd.statistics();
      state
          .filter(DrbdStatistics::isResyncing)
          .ifPresent(resync -> progress.accept(resync.percentInSync()));
      if (stall.isStalled(state, MonoClock.SYSTEM.now())) {
        throw new IOException(
            "the resynchronization has stopped; a disk may have failed or have unreadable blocks,"
                + " so check the kernel logs of both nodes and see"
                + " docs/guides/storage/disk-failures.md"
                + plan.replaced()
                    .map(old -> "; the old replica " + old.path() + " was not deleted")
                    .orElse(""));
      }
      return done.test(state);
    });
  }

  /** Copies the blocks that a verification has marked from the Primary. */
  private void repair() throws IOException, InterruptedException {
    awaitSync();
    if (drbd.is(state -> state.outOfSyncKib() > 0)) {
      if (!drbd.is(state -> !state.isPrimary() && state.peerRole().equals("Primary"))) {
        throw new IOException(
            volume.peerOf(replica).node()
                + " is no longer the only Primary, so nothing was copied");
      }
      drbd.copyMarkedBlocks();
      awaitSync();
    }
  }

  /** Two primaries keep their connection, because a disconnection would get a node fenced. */
  private void changeAddresses() throws IOException, InterruptedException {
    // If the old addresses still work, a Primary may need the connection until it is in sync.
    awaitResync(state -> state.map(now -> !now.isConnected() || now.isInSync()).orElse(true));
    if (drbd.is(state -> !(state.isPrimary() && state.peerRole().equals("Primary")))
        && !tools.succeeds(DrbdAction.ADJUST.on(drbd.name()))) {
      // The agent may have connected the replica at that moment.
      drbd.admin(DrbdAction.ADJUST);
    }
  }

  /** A stopped replica attaches the new disk when the cluster starts it. */
  private void attach() throws IOException, InterruptedException {
    // After a reboot in an earlier step, the cluster may have started the replica on its old disk.
    if (drbd.is(state -> !state.isDiskless()) && !lvm.requireOwn(volume, replica).isOpen()) {
      StorageTools.await(() -> drbd.statistics().map(DrbdStatistics::isPeerUpToDate).orElse(true));
      if (drbd.statistics().isPresent()) {
        drbd.admin(DrbdAction.DETACH);
        StorageTools.await(() -> !drbd.is(state -> !state.isDiskless()));
      }
    }
    if (drbd.is(DrbdStatistics::isDiskless)) {
      drbd.admin(DrbdAction.ATTACH);
    }
  }

  /**
   * This includes the leftovers of earlier attempts and of a failed growth. The old disk has
   * probably failed, so an error does not make the job fail.
   */
  private void deleteReplaced() throws InterruptedException {
    try {
      lvm.removeAllExcept(volume, replica);
    } catch (IOException e) {
      LOG.warn(
          "cannot delete the replaced logical volume of {}: {}", volume.name(), e.getMessage());
    }
  }

  /** This includes logical volumes that an interrupted {@code replace-disk} has left. */
  private void delete() throws IOException, InterruptedException {
    removeFiles();
    for (LvmRow row : lvm.logicalVolumes()) {
      if (drbd.volume().disks().stream().anyMatch(disk -> Lvm.belongsTo(row, disk))) {
        lvm.remove(row);
      }
    }
  }

  private void discardConfiguration() throws IOException, InterruptedException {
    if (lvm.find(replica).filter(row -> Lvm.belongsTo(row, volume)).isPresent()) {
      lvm.requireUnused(volume, replica);
    }
    removeFiles();
  }

  private void removeFiles() throws IOException, InterruptedException {
    drbd.removeConfiguration();
    for (ManagedVolume disk : drbd.volume().disks()) {
      tools.host().delete(new UdevRules(disk).path());
    }
    if (volume.seed().isPresent()) {
      new SeedFile(tools, volume.seed().get()).delete();
    }
  }

  private ResourceDisks disks() {
    return new ResourceDisks(new DrbdDevice(tools, drbd.volume()), replica.node());
  }

  private FileSystemTools fileSystem() {
    return new FileSystemTools(tools, volume, volume.fileSystem().orElseThrow());
  }
}
