package ha.storage.host;

import ha.agents.drbd.ManagedDrbdFile;
import ha.host.drbd.DrbdAction;
import ha.host.drbd.DrbdDriver;
import ha.host.drbd.DrbdStatistics;
import ha.host.drbd.ProcDrbd;
import ha.model.NodeName;
import ha.model.definition.ResyncRates;
import ha.model.volume.ManagedVolume;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Adds disks to a DRBD resource that may be in use, and removes them. Both nodes do this at the
 * same time.
 *
 * <p>The agent and {@code drbdadm} ignore a device that the resource's file does not list. A disk
 * enters the file last and leaves it first, so its intermediate states cannot prevent a failover.
 *
 * <p>If DRBD 8.4 connects while only one node has a device, that node refuses most state changes,
 * including the start of a resynchronization. A reboot can cause this, and a reconnection ends it.
 */
record ResourceDisks(DrbdDevice drbd, NodeName self) {
  private static final Set<String> STALE = Set.of("Outdated", "Inconsistent");

  /** The agent promotes the new devices, because a promotion here could overtake its demotion. */
  void join() throws IOException, InterruptedException {
    drbd.await(this::advance);
    List<Integer> minors = drbd.volume().disks().stream().map(ManagedVolume::minor).toList();
    drbd.await(() ->
        !new ProcDrbd(drbd.tools().host().read("/proc/drbd").orElse("")).hasMixedRoles(minors));
  }

  /** Does what is possible without waiting. Returns true if all disks have joined. */
  boolean advance() throws IOException, InterruptedException {
    boolean joined = true;
    for (ManagedVolume.ExtraDisk disk : drbd.volume().extraDisks()) {
      joined &= advance(disk.number());
    }
    return joined;
  }

  private boolean advance(int number) throws IOException, InterruptedException {
    boolean listed = ManagedDrbdFile.disks(file()).contains(number);
    String states = drbd.states();
    DrbdStatistics state = DrbdStatistics.parse(drbd.name(), states, n -> n == number).orElse(null);
    ManagedVolume disk = drbd.volume().disk(number);
    if (state != null && !DrbdStatistics.minors(drbd.name(), states).containsValue(disk.minor())) {
      drbd.tools().run(DrbdDriver.addMinor(drbd.name(), disk.minor(), number));
      if (listed || drbd.isDrbd9()) {
        attach(disk);
      }
      if (drbd.only(0).is(now -> now.replication().startsWith("WF"))) {
        whileDisconnected(() -> {});
      }
      return false;
    }
    if (listed) {
      return true;
    }
    // The target of a resynchronization must be listed, because DRBD calls drbdadm for it.
    if (state == null || drbd.isCurrent(state) || STALE.contains(state.disk())) {
      list(number);
    } else if (state.isDiskless()
        && (!state.isConnected() || (isPaired(state) && (isFirst() || state.isPeerUpToDate())))) {
      attach(disk);
    }
    return false;
  }

  private void attach(ManagedVolume disk) throws IOException, InterruptedException {
    ManagedVolume.Backing replica = disk.on(self).orElseThrow();
    new Lvm(drbd.tools()).requireOwn(disk, replica);
    String minor = Integer.toString(disk.minor());
    boolean drbd9 = drbd.isDrbd9();
    drbd.tools().run(DrbdDriver.applyActivityLog(minor, replica.path(), drbd9));
    Map<String, String> options = new LinkedHashMap<>(Map.of("on-io-error", "detach"));
    if (disk.hasExactSize()) {
      options.put("size", DrbdConfigFile.exactSize(disk));
    }
    if (!drbd9) {
      options.put("fencing", DrbdConfigFile.FENCING);
      options.putAll(DrbdConfigFile.diskOptions(ResyncRates.DEFAULT));
    }
    drbd.tools().run(DrbdDriver.attach(minor, replica.path(), options));
  }

  private void list(int number) throws IOException, InterruptedException {
    Set<Integer> listed = ManagedDrbdFile.disks(file());
    write(drbd.volume().keepingDisks(other -> other == number || listed.contains(other)), number);
  }

  /** Fails if the device is open. DRBD 9 has no role for a single device. */
  void demote(int number) throws IOException, InterruptedException {
    Optional<String> minor = minor(number);
    if (minor.isPresent() && !drbd.isDrbd9()) {
      drbd.tools().run(DrbdDriver.demote(minor.get()));
    }
  }

  /** The agent may have promoted the device again while it was listed. */
  void unlist(int number) throws IOException, InterruptedException {
    write(drbd.volume(), number);
    demote(number);
  }

  /** The nodes take turns, because a request for a deleted device would break the connection. */
  void stop(int number) throws IOException, InterruptedException {
    demote(number);
    drbd.await(() -> {
      String minor = minor(number).orElse(null);
      DrbdStatistics state = drbd.only(number).statistics().orElse(null);
      if (minor == null || state == null) {
        return true;
      }
      boolean peerDetached = state.peerDisk().equals("Diskless");
      if (!isPaired(state) && !(state.isConnected() && state.isDiskless())) {
        whileDisconnected(() -> {
          drbd.tools().run(DrbdDriver.detach(minor));
          drbd.tools().run(DrbdDriver.deleteMinor(minor));
        });
      } else if (!state.isDiskless()) {
        if (isFirst() || peerDetached) {
          // This fails if the peer is lost at that moment, and is then repeated.
          drbd.tools().succeeds(DrbdDriver.detach(minor));
        }
      } else if (!isPaired(state) || (isFirst() && peerDetached)) {
        drbd.tools().run(DrbdDriver.deleteMinor(minor));
      }
      return false;
    });
  }

  /** The agent also reconnects the replica, so an interruption or a failure here is harmless. */
  private void whileDisconnected(StorageTools.StorageTask task)
      throws IOException, InterruptedException {
    boolean connected = drbd.is(DrbdStatistics::isConnected);
    if (connected) {
      drbd.tools().run(DrbdAction.FORCE_DISCONNECT.on(drbd.name()));
    }
    task.run();
    if (connected) {
      drbd.tools().succeeds(DrbdAction.CONNECT.on(drbd.name()));
    }
  }

  private void write(ManagedVolume next, int changed) throws IOException, InterruptedException {
    String old = file();
    boolean known =
        ManagedDrbdFile.disks(old).stream()
            .allMatch(number -> number == changed || next.numbers().contains(number));
    String text =
        new DrbdConfigFile(next, drbd.isDrbd9())
            .withCurrentDisks(old)
            .filter(_ -> known)
            .orElseThrow(() ->
                new IOException(
                    "the disks in "
                        + DrbdConfigFile.path(next)
                        + " were edited; undo that, and repeat the command"));
    new DrbdDevice(drbd.tools(), next).writeConfiguration(_ -> text);
  }

  private String file() throws IOException, InterruptedException {
    String path = DrbdConfigFile.path(drbd.volume());
    return drbd.tools().host().read(path).orElseThrow(() -> new IOException(path + " is missing"));
  }

  private Optional<String> minor(int number) throws IOException, InterruptedException {
    return Optional.ofNullable(DrbdStatistics.minors(drbd.name(), drbd.states()).get(number))
        .map(String::valueOf);
  }

  /** True if the peer is connected, and also has this device. */
  private static boolean isPaired(DrbdStatistics state) {
    return state.isConnected() && !state.replication().equals("Off");
  }

  private boolean isFirst() {
    return drbd.volume().nodes().getFirst().equals(self);
  }
}
