package ha.storage.host;

import static ha.host.ToolText.found;

import ha.agents.Tools;
import ha.agents.command.Command;
import ha.api.job.HostInventory;
import ha.api.job.HostInventory.InspectedDisk;
import ha.api.job.HostInventory.InventoryQuery;
import ha.api.job.HostInventory.VolumeGroup;
import ha.api.job.VmHost;
import ha.host.drbd.DrbdDriver;
import ha.host.drbd.DrbdDump;
import ha.host.drbd.ProcDrbd;
import ha.host.lvm.ExtentRange;
import ha.host.lvm.LvmDriver;
import ha.host.lvm.LvmRow;
import ha.model.NodeName;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Takes the inventory of a node's storage. It changes nothing. */
public final class HostInspector {
  /** The Debian package of each program that a job may need. */
  public static final Map<String, String> PACKAGES =
      Map.ofEntries(
          Map.entry(LvmDriver.PROGRAM, "lvm2"),
          Map.entry(DrbdDriver.ADMIN, "drbd-utils"),
          Map.entry(DrbdDriver.META, "drbd-utils"),
          Map.entry("blkdiscard", "util-linux"),
          Map.entry("mkfs.ext4", "e2fsprogs"),
          Map.entry("mkfs.xfs", "xfsprogs"),
          Map.entry("mkfs.ocfs2", "ocfs2-tools"),
          Map.entry("fio", "fio"),
          Map.entry("xorrisofs", "xorriso"),
          Map.entry(DrbdConfigFile.HANDLER, "ha"),
          Map.entry(HostInventory.DRBD_MODULE, "linux-image-generic"));

  private static final Pattern RESOURCE_FILE = Pattern.compile("(?m)^(.+)\\.res$");

  private static final Pattern DEVICE_NODE = Pattern.compile("(?m)^drbd([0-9]{1,7})$");

  /** A socket in {@code /proc/net/tcp} in the state LISTEN. */
  private static final Pattern LISTENER =
      Pattern.compile("(?m)^\\s*\\d+: \\p{XDigit}+:(\\p{XDigit}{4}) \\S+ 0A ");

  private final StorageHost host;
  private final StorageTools tools;

  public HostInspector(StorageHost host) {
    this.host = host;
    this.tools = new StorageTools(host);
  }

  public HostInventory inventory(
      NodeName node, List<String> addresses, InventoryQuery query, Optional<VmHost> vm)
      throws IOException, InterruptedException {
    List<String> missing = missingPrograms();
    boolean hasLvm = !missing.contains(LvmDriver.PROGRAM);
    DrbdDump configuration =
        missing.contains(DrbdDriver.ADMIN) ? DrbdDump.EMPTY : drbdConfiguration();
    List<String> resources = new ArrayList<>(configuration.resources().toList());
    // A new volume needs the file name too, whatever the file contains.
    found(RESOURCE_FILE, String.join("\n", host.list("/etc/drbd.d"))).forEach(resources::add);
    if (DrbdDevice.isModuleLoaded(host) && !missing.contains(DrbdDriver.ADMIN)) {
      resources.addAll(tools.query(DrbdDriver.runningResources()));
    }
    boolean drbd9 = new ProcDrbd(host.read("/proc/drbd").orElse("")).isDrbd9();
    List<String> devices = host.list("/dev");
    String sockets = host.read("/proc/net/tcp").orElse("") + host.read("/proc/net/tcp6").orElse("");
    Optional<InspectedDisk> disk =
        query.disk().isPresent() && hasLvm
            ? Optional.of(new DiskInspector(tools).inspect(query.disk().get()))
            : Optional.empty();
    return new HostInventory(
        node,
        host.read("/proc/sys/kernel/hostname").orElse("").strip(),
        addresses,
        missing,
        hasLvm ? volumeGroups() : List.of(),
        devices.stream().filter(name -> name.startsWith("ha")).toList(),
        resources.stream().distinct().toList(),
        Stream.concat(
                configuration.minors(),
                found(DEVICE_NODE, String.join("\n", devices)).map(Integer::valueOf))
            .distinct()
            .toList(),
        Stream.concat(
                configuration.ports(),
                found(LISTENER, sockets).map(hex -> Integer.valueOf(hex, 16)))
            .distinct()
            .toList(),
        disk,
        query.mountPoint().isPresent() && !host.list(query.mountPoint().get()).isEmpty(),
        host.read(Ocfs2Files.CLUSTER_CONF),
        new OpenDevices(host)
            .among(found(DEVICE_NODE, String.join("\n", devices)).map(Integer::valueOf).toList()),
        vm,
        Optional.empty(),
        Optional.of(true).filter(_ -> drbd9),
        MountedFiles.usages(tools),
        Optional.empty());
  }

  /** {@code drbdadm dump all} fails if no resource is defined, depending on its version. */
  private DrbdDump drbdConfiguration() throws IOException, InterruptedException {
    Command dump = Command.of(DrbdDriver.dumpAll().words(), Tools.environment());
    boolean empty = DrbdDriver.reportsNoResources(host.run(dump, Duration.ofSeconds(30)).output());
    return empty ? DrbdDump.EMPTY : tools.query(DrbdDriver.dumpAll());
  }

  private List<String> missingPrograms() throws IOException, InterruptedException {
    List<String> missing = new ArrayList<>();
    for (String program : new TreeSet<>(PACKAGES.keySet())) {
      boolean present =
          switch (program) {
            case HostInventory.DRBD_MODULE ->
                DrbdDevice.isModuleLoaded(host) || tools.succeeds("modprobe", "--dry-run", "drbd");
            case DrbdConfigFile.HANDLER -> host.hasProgram(host.fenceHandler());
            default -> host.hasProgram(program);
          };
      if (!present) {
        missing.add(program);
      }
    }
    return missing;
  }

  private HostInventory.PhysicalVolume physicalVolume(LvmRow row, List<ExtentRange> ranges)
      throws InterruptedException {
    String path = row.disk();
    SortedMap<String, Long> used = new TreeMap<>();
    ranges.stream()
        .filter(range -> range.disk().equals(path))
        .forEach(range ->
            used.merge(range.logicalVolume(), range.count() * row.extentBytes(), Long::sum));
    return new HostInventory.PhysicalVolume(
        path, row.uuid(), row.diskFreeBytes(), new DiskInspector(tools).sectorBytes(path), used);
  }

  private List<VolumeGroup> volumeGroups() throws IOException, InterruptedException {
    Lvm lvm = new Lvm(tools);
    List<LvmRow> logicalVolumes = lvm.logicalVolumes();
    Map<String, VolumeGroup> groups = new TreeMap<>();
    List<ExtentRange> ranges = lvm.extents();
    for (LvmRow row : lvm.physicalVolumes()) {
      String name = row.group();
      SortedMap<String, Long> sizes = new TreeMap<>();
      logicalVolumes.stream()
          .filter(lv -> lv.group().equals(name))
          .forEach(lv -> sizes.put(lv.volume(), lv.bytes()));
      List<HostInventory.PhysicalVolume> disks =
          new ArrayList<>(groups.containsKey(name) ? groups.get(name).disks() : List.of());
      disks.add(physicalVolume(row, ranges));
      groups.put(
          name,
          new VolumeGroup(
              name,
              row.groupFreeBytes(),
              row.extentBytes(),
              row.isClusterGroup(),
              row.missingDisks() > 0,
              sizes,
              disks));
    }
    groups.remove("");
    return List.copyOf(groups.values());
  }
}
