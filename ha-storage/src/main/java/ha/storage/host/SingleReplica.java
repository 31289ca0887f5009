package ha.storage.host;

import ha.agents.drbd.ManagedDrbdFile;
import ha.host.drbd.DrbdAction;
import ha.host.drbd.DrbdDriver;
import ha.host.drbd.DrbdOptions;
import ha.host.drbd.DrbdStatistics;
import ha.model.volume.ManagedVolume;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Creates a replica without a peer, and removes or adds the peer while the volume is in use. */
record SingleReplica(DrbdDevice drbd, ManagedVolume.Backing replica) {
  /** The cluster has to start the other replica first. */
  private static final Duration CONNECT_TIMEOUT = Duration.ofMinutes(5);

  void requireAlone() throws IOException, InterruptedException {
    if (drbd.isDrbd9()) {
      throw new IOException(
          "a volume with one replica needs the kernel's DRBD 8.4, but this node has DRBD 9");
    }
    if (drbd.is(DrbdStatistics::isConnected)) {
      throw new IOException("DRBD is still connected to the other node, so that node is not off");
    }
  }

  void initialize() throws IOException, InterruptedException {
    new Lvm(drbd.tools()).requireUnused(drbd.disk(), replica);
    requireAlone();
    drbd.writeConfiguration(DrbdConfigFile::withoutFencing);
    if (!drbd.is(drbd::isCurrent)) {
      drbd.down();
      drbd.admin(DrbdAction.UP);
      disconnect();
      drbd.tools().run(DrbdAction.FORCE_PRIMARY.on(drbd.name()));
    }
    drbd.changeRole(DrbdAction.SECONDARY);
  }

  /** The file changes first, because the agent would reconnect with the old one. */
  void removePeer() throws IOException, InterruptedException {
    write(DrbdConfigFile.withoutPeer(file(), replica.node()));
    disconnect();
  }

  /** The cluster's fence handler is in the file before the peer can connect. */
  void addPeer() throws IOException, InterruptedException {
    String old = file();
    if (ManagedDrbdFile.isSingle(old)) {
      disconnect();
      write(
          new DrbdConfigFile(drbd.volume(), false)
              .withPeer(old, drbd.tools().host().fenceHandler()));
      // If this fails, the agent connects the replica.
      drbd.tools().succeeds(DrbdAction.CONNECT.on(drbd.name()));
    }
    awaitConnection();
  }

  void awaitConnection() throws IOException, InterruptedException {
    StorageTools.await(
        CONNECT_TIMEOUT,
        "the replicas did not connect; check hactl status, and that no firewall blocks TCP port "
            + drbd.volume().port(),
        () -> drbd.is(DrbdStatistics::isConnected));
  }

  /** DRBD 8.4 identifies a connection by its addresses, which may no longer be in the file. */
  void disconnect() throws IOException, InterruptedException {
    if (drbd.is(state -> !state.connection().equals("StandAlone"))) {
      Optional<DrbdOptions.DrbdEndpoints> link =
          drbd.tools().query(DrbdDriver.options(drbd.name())).endpoints();
      if (link.isPresent()) {
        drbd.tools().run(DrbdDriver.disconnect(link.get()));
      }
    }
  }

  private void write(Optional<String> next) throws IOException, InterruptedException {
    String text =
        next.orElseThrow(() ->
            new IOException(
                "the hosts or handlers in "
                    + DrbdConfigFile.path(drbd.volume())
                    + " were edited; undo that, and repeat the command"));
    drbd.writeConfiguration(_ -> text);
  }

  private String file() throws IOException, InterruptedException {
    String path = DrbdConfigFile.path(drbd.volume());
    return drbd.tools().host().read(path).orElseThrow(() -> new IOException(path + " is missing"));
  }
}
