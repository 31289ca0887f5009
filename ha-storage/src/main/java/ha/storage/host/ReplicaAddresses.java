package ha.storage.host;

import ha.agents.drbd.ManagedDrbdFile;
import ha.host.drbd.DrbdAction;
import ha.host.drbd.DrbdDriver;
import ha.model.volume.ManagedVolume;
import java.io.IOException;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Moves this node's replica to the addresses that the cluster state has for it. */
record ReplicaAddresses(DrbdDevice drbd, ManagedVolume.Backing own, ReplicationLinks links) {
  /**
   * Updates the DRBD file. A working connection is given up only by a Secondary that is in sync,
   * and only when both nodes have their new addresses. The Primary then follows.
   *
   * @return true if the file has changed
   */
  boolean updateFile(BooleanSupplier permitted) throws IOException, InterruptedException {
    String old = file();
    String next = withRecordedAddresses(old);
    if (next.equals(old)
        || drbd.is(state ->
            state.isConnected()
                && (state.isPrimary() || !state.isInSync() || !links.areCurrent(drbd.volume())))
        || !permitted.getAsBoolean()) {
      return false;
    }
    drbd.writeConfiguration(_ -> next);
    if (drbd.statistics().isPresent()) {
      reconnect();
    }
    return true;
  }

  /** A start may have read the old file, or the daemon may have ended before it reconnected. */
  void updateKernel() throws IOException, InterruptedException {
    if (drbd.isDrbd9() || !drbd.is(state -> !state.isConnected())) {
      return;
    }
    String file = file();
    Set<String> wanted =
        drbd.volume().nodes().stream()
            .flatMap(node -> DrbdConfigFile.addressIn(file, node).stream())
            .collect(Collectors.toSet());
    if (wanted.size() == 2
        && drbd.tools()
            .query(DrbdDriver.options(drbd.name()))
            .endpoints()
            .filter(used -> !used.connect(wanted))
            .isPresent()) {
      reconnect();
    }
  }

  /** An address that the administrator has written into the file is kept while it is usable. */
  private String withRecordedAddresses(String old) throws IOException {
    String text = old;
    for (ManagedVolume.Backing replica : drbd.volume().replicas()) {
      String written = DrbdConfigFile.addressIn(old, replica.node()).orElse(replica.address());
      if (!written.equals(replica.address())
          && (links.wasLink(replica.node(), written)
              || !drbd.tools()
                  .host()
                  .hasAddress(DrbdConfigFile.addressIn(old, own.node()).orElse(own.address())))) {
        text = DrbdConfigFile.withAddress(text, replica);
      }
    }
    return text;
  }

  private void reconnect() throws IOException, InterruptedException {
    if (drbd.isDrbd9()) {
      drbd.admin(DrbdAction.ADJUST);
      return;
    }
    new SingleReplica(drbd, own).disconnect();
    // If this fails, the agent connects the replica.
    drbd.tools().succeeds(DrbdAction.CONNECT.on(drbd.name()));
  }

  /** Empty unless it is this volume's file, and has a peer. */
  private String file() throws IOException, InterruptedException {
    return drbd.tools()
        .host()
        .read(DrbdConfigFile.path(drbd.volume()))
        .filter(text ->
            text.startsWith(DrbdConfigFile.mark(drbd.volume())) && !ManagedDrbdFile.isSingle(text))
        .orElse("");
  }
}
