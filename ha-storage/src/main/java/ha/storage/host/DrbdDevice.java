package ha.storage.host;

import ha.host.drbd.DrbdAction;
import ha.host.drbd.DrbdDriver;
import ha.host.drbd.DrbdStatistics;
import ha.host.drbd.ProcDrbd;
import ha.model.Phrases;
import ha.model.volume.ManagedVolume;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** The DRBD commands for one managed volume, or for its disk {@code number}. */
public record DrbdDevice(StorageTools tools, ManagedVolume volume, Optional<Integer> number) {
  private static final String INCONSISTENT = "Inconsistent";
  private static final Duration CONNECT_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration SINGLE_TIMEOUT = Duration.ofMinutes(10);

  public DrbdDevice(StorageTools tools, ManagedVolume volume) {
    this(tools, volume, Optional.empty());
  }

  public DrbdDevice only(int disk) {
    return new DrbdDevice(tools, volume, Optional.of(disk));
  }

  ManagedVolume disk() {
    return volume.disk(number.orElse(0));
  }

  /** The argument for {@code drbdadm}. */
  public String target() {
    return volume.extraDisks().isEmpty() || number.isEmpty() ? name() : name() + "/" + number.get();
  }

  static boolean isModuleLoaded(StorageHost host) throws IOException, InterruptedException {
    return host.read("/proc/drbd").isPresent();
  }

  /** Loads the kernel module, whose version decides the syntax of the tools. */
  boolean isDrbd9() throws IOException, InterruptedException {
    if (!isModuleLoaded(tools.host())) {
      tools.run("modprobe", "drbd");
    }
    return new ProcDrbd(tools.host().read("/proc/drbd").orElse("")).isDrbd9();
  }

  /** Empty if the replica is stopped. */
  public Optional<DrbdStatistics> statistics() throws IOException, InterruptedException {
    return DrbdStatistics.parse(name(), states(), disk -> number.orElse(disk) == disk);
  }

  /** The input for {@link DrbdStatistics}. */
  String states() throws IOException, InterruptedException {
    return isModuleLoaded(tools.host()) ? tools.query(DrbdDriver.statistics(DrbdDriver.ALL)) : "";
  }

  public boolean is(Predicate<DrbdStatistics> state) throws IOException, InterruptedException {
    return statistics().filter(state).isPresent();
  }

  /** True if every replica that the volume has is up to date. */
  public boolean isCurrent(DrbdStatistics state) {
    return volume.isSingle() ? state.disk().equals("UpToDate") : state.isInSync();
  }

  /** Only two replicas wait without a limit, because a resynchronization can take any time. */
  void await(StorageTools.Check check) throws IOException, InterruptedException {
    if (volume.isSingle()) {
      StorageTools.await(
          SINGLE_TIMEOUT, "the replica is not ready; run: hactl volume show " + name(), check);
    } else {
      StorageTools.await(check);
    }
  }

  void admin(DrbdAction command) throws IOException, InterruptedException {
    tools.run(command.on(target()));
  }

  /**
   * {@code drbdadm create-md} would need the configuration, and may report to LINBIT's usage
   * counter.
   */
  void createMetadata(ManagedVolume.Backing replica) throws IOException, InterruptedException {
    // drbdmeta refuses a minor that is attached, even to the logical volume that this one replaces.
    String minor = is(state -> !state.isDiskless()) ? "-" : Integer.toString(disk().minor());
    tools.run(DrbdDriver.createMetadata(minor, replica.path(), isDrbd9(), volume.isSingle()));
  }

  /**
   * One invalid file would stop {@code drbdadm} for all resources, so the old state is restored.
   */
  void writeConfiguration(Function<DrbdConfigFile, String> variant)
      throws IOException, InterruptedException {
    StorageHost host = tools.host();
    String path = DrbdConfigFile.path(volume);
    String text = variant.apply(new DrbdConfigFile(volume, isDrbd9()));
    Optional<String> old = host.read(path);
    if (old.isPresent() && !old.get().startsWith(DrbdConfigFile.mark(volume))) {
      throw new IOException(path + " exists, and does not belong to this volume");
    }
    for (ManagedVolume disk : volume.disks()) {
      new UdevRules(disk).writeTo(host);
    }
    synchronized (host) {
      host.write(path, SecretLines.replacing(host.read(path), text, host.secrets().of(volume)));
    }
    try {
      admin(DrbdAction.CHECK_CONFIGURATION);
    } catch (IOException e) {
      if (old.isPresent()) {
        host.write(path, old.get());
      } else {
        host.delete(path);
      }
      throw new IOException(
          "DRBD does not accept "
              + path
              + ", or /etc/drbd.conf does not include it: "
              + e.getMessage(),
          e);
    }
  }

  /** Stops the replica and deletes its file, unless that file belongs to another resource. */
  void removeConfiguration() throws IOException, InterruptedException {
    String path = DrbdConfigFile.path(volume);
    if (tools
        .host()
        .read(path)
        .filter(text -> text.startsWith(DrbdConfigFile.mark(volume)))
        .isPresent()) {
      down();
      tools.host().delete(path);
    }
  }

  /**
   * The metadata lies at the end of the logical volume. If the node reboots before DRBD has moved
   * it, DRBD finds it only through the size that {@code check-resize} has saved.
   */
  void saveBackingSize() throws IOException, InterruptedException {
    isDrbd9();
    admin(DrbdAction.CHECK_RESIZE);
    tools.run("sync", "-f", "/var/lib/drbd");
  }

  /** Starts the replica if necessary, and waits for the peer. */
  void connect() throws IOException, InterruptedException {
    isDrbd9();
    if (!is(DrbdStatistics::isConnected)) {
      admin(DrbdAction.ADJUST);
    }
    String addresses =
        Phrases.all(volume.replicas().stream().map(ManagedVolume.Backing::address).toList());
    awaitPeer(
        "the replicas did not connect; the other node has restarted, or a firewall blocks TCP port "
            + volume.port()
            + " between "
            + addresses
            + "; allow the firewall service had-replication on that link",
        DrbdStatistics::isConnected);
  }

  /** For two connected replicas with equal data. Only one of their nodes may call this. */
  void skipInitialSync() throws IOException, InterruptedException {
    awaitPeer("the peer has not attached its disk", state -> !state.peerDisk().equals("DUnknown"));
    if (is(state -> state.disk().equals(INCONSISTENT) && state.peerDisk().equals(INCONSISTENT))) {
      tools.run(DrbdAction.SKIP_INITIAL_SYNC.on(name() + "/0"));
    }
    awaitPeer("the replicas did not become up to date", DrbdStatistics::isInSync);
  }

  /** DRBD 8.4 does that at a reconnection, at which DRBD 9 would only clear the marks. */
  void copyMarkedBlocks() throws IOException, InterruptedException {
    if (!isDrbd9()) {
      admin(DrbdAction.DISCONNECT);
      // This fails if the agent has already reconnected the replica.
      tools.succeeds(DrbdAction.CONNECT.on(name()));
      return;
    }
    for (int disk : volume.numbers()) {
      if (only(disk).is(state -> state.outOfSyncKib() > 0)) {
        only(disk).admin(DrbdAction.RESYNC_MARKED_BLOCKS);
      }
    }
  }

  void awaitPeer(String failure, Predicate<DrbdStatistics> state)
      throws IOException, InterruptedException {
    StorageTools.await(CONNECT_TIMEOUT, failure, () -> is(state));
  }

  /** DRBD refuses this while the device is open. */
  void down() throws IOException, InterruptedException {
    if (statistics().isPresent()) {
      tools.run(DrbdDriver.down(name()));
    }
  }

  /** Retries, because DRBD refuses a role change while the peer is making one. */
  public void changeRole(DrbdAction role) throws IOException, InterruptedException {
    for (int attempt = 0; attempt < 5; attempt++) {
      if (tools.succeeds(role.on(name()))) {
        return;
      }
      WaitClock.current().sleep(Duration.ofMillis(500));
    }
    admin(role);
  }

  String name() {
    return volume.name().value();
  }
}
