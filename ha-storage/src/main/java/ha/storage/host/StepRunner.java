package ha.storage.host;

import ha.agents.command.MonoClock;
import ha.api.job.VmHost.InspectedImage;
import ha.host.drbd.DrbdAction;
import ha.host.drbd.DrbdStatistics;
import ha.host.lvm.LvmRow;
import ha.model.NodeName;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobResult;
import ha.model.job.JobStep;
import ha.model.job.VmTarget;
import ha.model.vm.FirmwareVolume;
import ha.model.vm.PlannedVm;
import ha.model.volume.ManagedVolume;
import ha.storage.host.StorageTools.StorageTask;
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

  private static final String INCONSISTENT = "Inconsistent";

  private final JobPlan plan;
  private final JobResult earlier;
  private final JobStep step;

  /** The step's disk, or disk 0. {@link DrbdDevice#volume} has all disks. */
  private final ManagedVolume volume;

  private final ManagedVolume.Backing replica;
  private final StorageTools tools;
  private final Lvm lvm;
  private final DrbdDevice drbd;
  private final IntConsumer listener;
  private int percent = -1;

  private StepRunner(StorageHost host, NodeName self, Job job, IntConsumer listener) {
    this.step = job.step().orElseThrow();
    this.plan = job.plan();
    this.earlier = job.result();
    ManagedVolume whole = plan.volume(step).asOnDisk();
    // The planned volume no longer has a disk that the job deletes.
    this.volume = whole.disk(step.disk().filter(whole.numbers()::contains).orElse(0));
    this.replica = volume.on(self).orElseThrow();
    this.tools = new StorageTools(host);
    this.lvm = new Lvm(tools);
    this.drbd = new DrbdDevice(tools, whole, step.disk());
    this.listener = listener;
  }

  /** {@code listener} gets the percentage of a long step whenever that changes. */
  public static JobResult run(StorageHost host, NodeName self, Job job, IntConsumer listener)
      throws IOException, InterruptedException {
    Optional<VmTarget> vm = job.plan().target();
    Optional<JobResult> result =
        vm.isEmpty()
            ? Optional.empty()
            : new VmStepRunner(new StorageTools(host), vm.get())
                .run(job.plan(), job.step().orElseThrow());
    return result.isPresent() ? result.get() : new StepRunner(host, self, job, listener).result();
  }

  /** Writes to the device of a new disk. {@code check} fails if a replica has missed a write. */
  @FunctionalInterface
  public interface DiskFiller {
    void fill(StorageTask check) throws IOException, InterruptedException;
  }

  /** Promotes the unused volume of the job's step while {@code filler} writes a backup to it. */
  public static void fillNewDisk(StorageHost host, NodeName self, Job job, DiskFiller filler)
      throws IOException, InterruptedException {
    new StepRunner(host, self, job, _ -> {}).fill("the backup was copied", filler);
  }

  private JobResult result() throws IOException, InterruptedException {
    return switch (step.action()) {
      case CREATE_VOLUME_GROUP -> perform(() -> lvm.createVolumeGroup(volume, replica));
      case CREATE_LOGICAL_VOLUME -> perform(() -> lvm.createLogicalVolume(volume, replica));
      case ZERO -> perform(() -> lvm.zero(volume, replica, this::progress));
      case CREATE_METADATA -> performIfUnused(() -> drbd.createMetadata(replica));
      case CONNECT -> perform(this::connect);
      case CHECK_ALONE -> perform(new SingleReplica(drbd, replica)::requireAlone);
      case REMOVE_PEER -> perform(new SingleReplica(drbd, replica)::removePeer);
      case ADD_PEER -> perform(new SingleReplica(drbd, replica)::addPeer);
      case INITIALIZE, INITIALIZE_SINGLE -> perform(this::initialize);
      case CREATE_FILE_SYSTEM -> perform(this::createFileSystem);
      case CREATE_SSH_KEY -> new JobResult(Optional.empty(), List.of(), List.of(ssh().identity()));
      case TRUST_SSH_KEY -> perform(() -> ssh().trust(earlier.identities()));
      case CHECK_SSH -> perform(ssh()::check);
      case COPY_IMAGE -> perform(this::copyImage);
      case CREATE_FIRMWARE -> perform(this::createFirmware);
      case WRITE_SEED -> perform(new SeedFile(tools, volume.seed().orElseThrow())::write);
      case RESIZE_GUEST_DISK -> perform(this::resizeGuestDisk);
      case DISCONNECT -> performIfUnused(drbd::down);
      case WRITE_CONFIGURATION -> perform(this::writeConfiguration);
      case CONFIGURE_OCFS2 -> perform(() -> Ocfs2Files.install(tools, volume));
      case PROTECT -> perform(() -> lvm.protect(volume, replica));
      case UNCONFIGURE -> performIfUnused(drbd::removeConfiguration);
      case JOIN_DISKS -> perform(disks()::join);
      case DEMOTE_DISK -> perform(() -> disks().demote(step.disk().orElseThrow()));
      case UNLIST_DISK -> perform(() -> disks().unlist(step.disk().orElseThrow()));
      case STOP_DISK -> perform(() -> disks().stop(step.disk().orElseThrow()));
      case ZERO_NEW_SPACE -> perform(growth()::zeroNewSpace);
      case DISCARD_NEW_SPACE -> perform(() -> lvm.discard(volume, replica.newSpace()));
      case APPEND_NEW_SPACE -> perform(growth()::appendNewSpace);
      case USE_NEW_SPACE -> perform(growth()::useNewSpace);
      case ADD_DISK -> perform(new DiskMove(lvm, volume, replica)::addDisk);
      case MOVE -> perform(() -> new DiskMove(lvm, volume, replica).move(this::progress));
      case CHANGE_ADDRESSES -> perform(this::changeAddresses);
      case REPAIR -> perform(this::repair);
      case EXTEND -> perform(this::extend);
      case RESIZE -> perform(this::resize);
      case GROW_FILE_SYSTEM -> perform(this::growFileSystem);
      case ATTACH -> perform(this::attach);
      case WAIT_UNTIL_SYNCED -> perform(this::awaitSync);
      case DELETE_REPLACED -> perform(this::deleteReplaced);
      case DELETE -> perform(this::delete);
      case DISCARD_CONFIGURATION -> perform(this::discardConfiguration);
      case DISCARD_LOGICAL_VOLUME -> perform(() -> lvm.discard(volume, replica));
      case VERIFY -> verify();
      case MEASURE_DISK,
          MEASURE_ONE_WRITER,
          MEASURE_TWO_WRITERS,
          MEASURE_BOTH_DIRECTIONS,
          MEASURE_FILE_SYSTEM ->
          new FioBenchmark(tools, plan, replica.node()).measure(step.action());
      case JobAction _ -> throw new IOException(step.action() + " is not a step for a replica");
    };
  }

  private static JobResult perform(StorageTask task) throws IOException, InterruptedException {
    task.run();
    return JobResult.NONE;
  }

  private JobResult performIfUnused(StorageTask task) throws IOException, InterruptedException {
    lvm.requireUnused(volume, replica);
    return perform(task);
  }

  private void progress(int value) {
    if (value != percent) {
      percent = value;
      listener.accept(value);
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
    drbd.awaitPeer(
        "the peer has not attached its disk", state -> !state.peerDisk().equals("DUnknown"));
    if (drbd.is(
        state -> state.disk().equals(INCONSISTENT) && state.peerDisk().equals(INCONSISTENT))) {
      tools.run(DrbdAction.SKIP_INITIAL_SYNC.on(drbd.name() + "/0"));
    }
    drbd.awaitPeer("the replicas did not become up to date", DrbdStatistics::isInSync);
  }

  private void createFileSystem() throws IOException, InterruptedException {
    initialize();
    drbd.changeRole(DrbdAction.PRIMARY);
    fileSystem().create();
    drbd.changeRole(DrbdAction.SECONDARY);
    requireInSync("the file system was created");
  }

  /** The image is checked again, because it may have been replaced since the job was planned. */
  private void copyImage() throws IOException, InterruptedException {
    ImageTools image =
        new ImageTools(
            tools, step.image().or(() -> plan.vm().flatMap(PlannedVm::image)).orElseThrow());
    String version = image.version();
    InspectedImage found = image.inspect();
    if (found.obstacle().isPresent() || found.bytes() > volume.bytes()) {
      throw new IOException(
          "the image cannot be used any longer, because "
              + found.obstacle().orElse("it has become larger than the volume"));
    }
    fill(
        "the image was copied",
        check -> image.copyAll(volume.device(), found.bytes(), version, this::progress, check));
  }

  private void createFirmware() throws IOException, InterruptedException {
    FirmwareVolume firmware =
        plan.target().flatMap(VmTarget::record).orElseThrow().stored().stream()
            .filter(device -> device.source().equals(volume.device()))
            .flatMap(device -> FirmwareVolume.of(device).stream())
            .findFirst()
            .orElseThrow();
    lvm.requireUnused(volume, replica);
    fill(
        "the firmware state was written", _ -> NewFirmware.write(tools, firmware, volume.device()));
  }

  private void fill(String during, DiskFiller filler) throws IOException, InterruptedException {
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

  /** This step and {@link #resize} are used only while a node runs an older version. */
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
      new LibvirtTools(tools).reportNewSize(drbd.volume());
    }
  }

  private VolumeGrowth growth() {
    return new VolumeGrowth(lvm, drbd.only(step.disk().orElse(0)), replica, this::progress);
  }

  private void writeConfiguration() throws IOException, InterruptedException {
    drbd.writeConfiguration(file -> file.withFencing(tools.host().fenceHandler()));
  }

  private JobResult verify() throws IOException, InterruptedException {
    List<Integer> numbers = drbd.volume().numbers();
    long bytes = 0;
    for (int number : numbers) {
      IntConsumer share = done -> progress((100 * numbers.indexOf(number) + done) / numbers.size());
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
          .ifPresent(resync -> progress(resync.percentInSync()));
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

  /** At a reconnection, DRBD copies the blocks that a verification has marked from the Primary. */
  private void repair() throws IOException, InterruptedException {
    awaitSync();
    if (drbd.is(state -> state.outOfSyncKib() > 0)) {
      if (!drbd.is(state -> !state.isPrimary() && state.peerRole().equals("Primary"))) {
        throw new IOException(
            volume.peerOf(replica).node()
                + " is no longer the only Primary, so nothing was copied");
      }
      drbd.admin(DrbdAction.DISCONNECT);
      // This fails if the agent has already reconnected the replica.
      tools.succeeds(DrbdAction.CONNECT.on(drbd.name()));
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

  private MigrationSsh ssh() {
    return new MigrationSsh(tools, replica, volume.peerOf(replica), MigrationKeys.SSH_DIRECTORY);
  }

  private FileSystemTools fileSystem() {
    return new FileSystemTools(tools, volume, volume.fileSystem().orElseThrow());
  }
}
