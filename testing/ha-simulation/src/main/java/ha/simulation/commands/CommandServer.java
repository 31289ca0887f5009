package ha.simulation.commands;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ha.agents.AttributeSink;
import ha.agents.command.MonoClock;
import ha.api.job.HostInventory;
import ha.api.job.HostInventory.InventoryQuery;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.VolumeRequest;
import ha.backup.changes.ChangeTracking;
import ha.core.api.config.JobFeatures;
import ha.host.domain.VmRenderer;
import ha.jobs.NodeServices;
import ha.jobs.runtime.NodeSteps;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.ledger.ClusterRecord;
import ha.model.vm.VmRecord;
import ha.model.volume.VolumeFiles;
import ha.model.xml.XmlTree;
import ha.storage.host.StorageTools;
import ha.storage.host.WaitClock;
import ha.storage.simulated.SimulatedDrbd;
import ha.storage.simulated.SimulatedDrbdSetup;
import ha.storage.simulated.SimulatedHost;
import ha.vm.host.NodeInventory;
import ha.vm.image.ImageFiles;
import ha.vm.simulated.SimulatedDomain;
import ha.vm.simulated.SimulatedImages;
import ha.vm.simulated.SimulatedLibvirt;
import ha.vm.snapshot.FileSystemWatch;
import ha.vm.snapshot.SnapshotKeeper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** A simulated KVM host that runs the real step handlers, and the guests on it. */
final class CommandServer {
  static final String ISO = "/srv/setup.iso";
  static final String IMAGE = "/srv/old.raw";
  static final String GROUP = "vg0";
  static final DiskStamps IMAGE_CONTENT = DiskStamps.BLANK.with(-1).with(-2).with(-3);
  private static final byte[] IMAGE_BYTES = IMAGE_CONTENT.image();

  /** Longer than each limit for which a step waits. */
  private static final Duration MAX_WAIT = Duration.ofMinutes(20);

  static {
    // It would report each leftover of a power loss in the middle of the results.
    if (LoggerFactory.getLogger(SnapshotKeeper.class) instanceof Logger log) {
      log.setLevel(Level.WARN);
    }
  }

  final NodeName name;
  final SimulatedHost host;

  final SimulatedBitmaps bitmaps = new SimulatedBitmaps(this);

  /** The volumes that the cluster has started here. A job can have started others. */
  final Set<ResourceId> volumes = new TreeSet<>();

  private final String address;
  private final SimulatedDrbdSetup drbd;
  private final SimulatedLibvirt libvirt;
  private final NodeSteps steps;
  private final Map<String, SortedMap<String, String>> disksByDefinition = new HashMap<>();
  private int domainIds;
  private boolean off;
  private Duration waited = Duration.ZERO;

  CommandServer(
      NodeName name,
      String address,
      SimulatedHost host,
      SimulatedHost peer,
      MemoryRepository repository,
      Path files) {
    this.name = name;
    this.address = address;
    this.host = host;
    drbd = SimulatedDrbdSetup.installOn(host, peer);
    libvirt = SimulatedLibvirt.installOn(host);
    libvirt.cpuModels.add(new SimulatedLibvirt.CpuModel("qemu64", "unknown", true, List.of()));
    SimulatedImages images = SimulatedImages.installOn(host);
    images.add(ISO, IMAGE_BYTES);
    images.add(IMAGE, IMAGE_BYTES);
    host.lvm.addGroup(GROUP, "/dev/sdb", 500L << 30);
    host.install(_ -> "512\n", "lsblk");
    host.write("/proc/sys/kernel/hostname", name + "\n");
    host.write("/proc/meminfo", "MemTotal: 67108864 kB\nMemAvailable: 60000000 kB\n");
    Stream.of("/dev/kvm", "/sys/class/net/br0/bridge/stp_state", "/usr/bin/qemu-system-x86_64")
        .forEach(path -> host.write(path, ""));
    steps =
        new NodeSteps(
            JobFeatures.ALL,
            name,
            NodeServices.of(
                host,
                repository.opener(),
                new ChangeTracking(files.resolve(name.value()), bitmaps)));
  }

  boolean isOff() {
    return off;
  }

  void losePower() {
    off = true;
    libvirt.domains.clear();
    host.shell.openFiles.clear();
    volumes.clear();
    drbd.losePower();
  }

  void boot() {
    off = false;
    host.files.contents.keySet().removeIf(path -> path.startsWith("/run/"));
  }

  HostInventory inventory(InventoryQuery query) {
    return unchecked(
        () -> new NodeInventory(host, ImageFiles.LOCAL).inventory(name, List.of(address), query));
  }

  /**
   * A step that would wait for the other server is interrupted, so that one thread can run both. If
   * it is {@code patient}, it first waits in virtual time.
   */
  StepOutcome run(Job job, boolean patient) {
    waited = Duration.ZERO;
    WaitClock clock =
        new WaitClock(
            () -> new MonoTime(waited.toNanos()),
            _ -> {
              waited = waited.plusSeconds(20);
              if (!patient || waited.compareTo(MAX_WAIT) > 0) {
                throw new InterruptedException();
              }
            });
    host.clearCommands();
    return ScopedValue.where(WaitClock.SIMULATED, clock).call(() -> steps.run(job, _ -> {}));
  }

  /** Deletes forgotten snapshots and reports lost ones, as the daemon does. */
  void checkSnapshots(ClusterRecord record, Consumer<VolumeRequest.ReportLostSnapshot> lost) {
    var _ =
        unchecked(() ->
            new SnapshotKeeper(host, name, MonoClock.SYSTEM)
                .check(() -> Optional.of(record), lost));
    FileSystemWatch files = new FileSystemWatch(host, name, AttributeSink.NONE, lost);
    for (VolumeFiles place : FileSystemWatch.places(record)) {
      var _ =
          unchecked(() -> {
            files.checkSnapshots(place, () -> Optional.of(record));
            return true;
          });
    }
  }

  /** Runs a command of the DRBD agent. */
  boolean succeeds(List<String> command) {
    return unchecked(() -> new StorageTools(host).succeeds(command));
  }

  boolean isPrimary(ResourceId volume) {
    return volumes.contains(volume) && host.drbd.up(volume.value()).primary;
  }

  /** In the words of the DRBD agent. */
  String replicaState(ResourceId volume) {
    SimulatedDrbd.Resource resource = host.drbd.up(volume.value());
    return "resource=%s role=%s disk=%s peer=peer,%s,%s,%s"
        .formatted(
            volume,
            resource.primary ? "Primary" : "Secondary",
            resource.disk(),
            resource.connected ? "Connected" : "Connecting",
            !resource.connected ? "Unknown" : resource.peerPrimary ? "Primary" : "Secondary",
            resource.peerDisk().orElse("DUnknown"));
  }

  List<SimulatedDomain> guests() {
    return List.copyOf(libvirt.domains);
  }

  /** The devices that a guest has open, by the serial numbers that it sees. */
  SortedMap<String, String> disksOf(SimulatedDomain guest) {
    return disksByDefinition.computeIfAbsent(
        guest.xml,
        xml -> {
          SortedMap<String, String> disks = new TreeMap<>();
          for (XmlTree disk : XmlTree.parse(xml).all("devices/disk")) {
            disk.text("serial")
                .ifPresent(serial ->
                    disks.put(
                        serial,
                        disk.attribute("source", "dev") + disk.attribute("source", "file")));
          }
          return disks;
        });
  }

  void start(VmRecord vm) {
    SimulatedDomain guest = new SimulatedDomain(++domainIds, vm.name().value());
    guest.uuid = vm.uuid();
    guest.xml = VmRenderer.render(vm);
    libvirt.domains.add(guest);
  }

  void stop(SimulatedDomain guest) {
    libvirt.domains.remove(guest);
  }

  /** Records which devices the guests have open. */
  void updateOpenFiles() {
    bitmaps.forgetUnpluggedDisks();
    host.shell.openFiles.clear();
    libvirt.domains.forEach(
        guest -> disksOf(guest).values().forEach(disk -> host.shell.openFiles.put(disk, guest.id)));
  }

  static <T> T unchecked(Callable<T> work) {
    try {
      return work.call();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
