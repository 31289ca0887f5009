package ha.storage.host;

import ha.host.drbd.DrbdAction;
import ha.host.drbd.DrbdDriver;
import ha.host.drbd.DrbdStatistics;
import ha.host.lvm.LvmRow;
import ha.model.NodeName;
import ha.model.volume.ManagedVolume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;

/**
 * This node's replica of a rehearsal's volume. Its logical volume always keeps the tag "unused".
 */
public final class RehearsalReplica {
  /** The kernel runs a failing handler four times, and each last request can take 25 s more. */
  public static final Duration MAX_PROMOTION = Duration.ofSeconds(150);

  private static final String HANDLER_TIMEOUT = "HAD_FENCE_PEER_TIMEOUT=10s ";
  private static final Duration BOOT = Duration.ofMinutes(3);

  private final StorageTools tools;
  private final ManagedVolume volume;
  private final ManagedVolume.Backing replica;
  private final DrbdDevice drbd;
  private final Lvm lvm;

  public RehearsalReplica(StorageHost host, ManagedVolume volume, NodeName self) {
    this.volume = volume;
    tools = new StorageTools(host);
    replica = volume.on(self).orElseThrow();
    drbd = new DrbdDevice(tools, volume);
    lvm = new Lvm(tools);
  }

  /** Both nodes write the same image, so the replicas are equal. */
  public void create(byte[] image) throws IOException, InterruptedException {
    lvm.createLogicalVolume(volume, replica);
    lvm.zero(volume, replica, _ -> {});
    try (DiskFile disk = tools.host().open(replica.path(), true)) {
      disk.write(ByteBuffer.wrap(image), 0);
      disk.flush();
    }
    drbd.createMetadata(replica);
    drbd.writeConfiguration(
        file -> file.withFencing(HANDLER_TIMEOUT + tools.host().fenceHandler()));
  }

  public void connect() throws IOException, InterruptedException {
    drbd.connect();
    if (replica.equals(volume.replicas().getFirst())) {
      drbd.skipInitialSync();
    }
    drbd.awaitPeer("the replicas did not become up to date", DrbdStatistics::isInSync);
  }

  /** The kernel promotes a disconnected replica only if its fence-peer handler allows that. */
  public void promoteAlone() throws IOException, InterruptedException {
    if (!drbd.is(
        state -> state.isInSync() && !state.isPrimary() && state.peerRole().equals("Secondary"))) {
      throw new IOException("the replicas are not both Secondary and in sync");
    }
    drbd.admin(DrbdAction.DISCONNECT);
    try {
      drbd.admin(DrbdAction.PRIMARY);
    } catch (IOException e) {
      throw new IOException(handlerProblem() + " (" + e.getMessage() + ")", e);
    }
    if (!drbd.is(state -> state.isPrimary() && state.peerDisk().equals("Outdated"))) {
      throw new IOException(handlerProblem());
    }
    demote();
  }

  private String handlerProblem() {
    return "the kernel could not run the fence-peer handler "
        + tools.host().fenceHandler()
        + ", or the handler could not reach the daemon; check that file,"
        + " /sys/module/drbd/parameters/usermode_helper, and the kernel log for denials by AppArmor"
        + " or SELinux";
  }

  public void promote() throws IOException, InterruptedException {
    drbd.changeRole(DrbdAction.PRIMARY);
  }

  public void promoteBesidePeer() throws IOException, InterruptedException {
    drbd.admin(DrbdAction.ALLOW_TWO_PRIMARIES);
    promote();
  }

  public void demote() throws IOException, InterruptedException {
    drbd.changeRole(DrbdAction.SECONDARY);
  }

  /** Only writes are sent to the peer. */
  public void awaitWrite() throws IOException, InterruptedException {
    long before = drbd.statistics().map(state -> state.io().peerProgress()).orElse(0L);
    StorageTools.await(
        BOOT,
        "the guest does not write to its disk",
        () -> drbd.is(state -> state.io().peerProgress() > before));
  }

  public boolean isSuspended() throws IOException, InterruptedException {
    return drbd.is(DrbdStatistics::isSuspended);
  }

  /**
   * A process cannot exit while its writes are suspended. The peer may be Primary too, so they must
   * fail instead of reaching the disk.
   */
  public void stop(StorageTools.StorageTask stopGuest) throws IOException, InterruptedException {
    if (isSuspended()) {
      tools.run(DrbdDriver.forceDetach(volume.minor()));
      tools.run(DrbdDriver.resumeIo(volume.minor()));
    }
    stopGuest.run();
    drbd.removeConfiguration();
  }

  /** Call {@link #stop} first. */
  public void delete() throws IOException, InterruptedException {
    tools.host().delete(new UdevRules(volume).path());
    for (LvmRow row : lvm.logicalVolumes()) {
      if (Lvm.belongsTo(row, volume) && Lvm.isUnused(row)) {
        lvm.remove(row);
      }
    }
  }
}
