package ha.storage.host;

import static ha.storage.host.StorageTools.found;

import ha.agents.Tools;
import ha.agents.command.Command;
import ha.api.job.HostInventory;
import ha.api.job.HostInventory.InspectedDisk;
import ha.api.job.HostInventory.InventoryQuery;
import ha.api.job.HostInventory.VolumeGroup;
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
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Takes the inventory of a node. It changes nothing. */
public final class HostInspector {
  /** The Debian package of each program that a job may need. */
  public static final Map<String, String> PACKAGES =
      Map.ofEntries(
          Map.entry("lvm", "lvm2"),
          Map.entry("drbdadm", "drbd-utils"),
          Map.entry("drbdmeta", "drbd-utils"),
          Map.entry("blkdiscard", "util-linux"),
          Map.entry("mkfs.ext4", "e2fsprogs"),
          Map.entry("mkfs.xfs", "xfsprogs"),
          Map.entry("mkfs.ocfs2", "ocfs2-tools"),
          Map.entry("fio", "fio"),
          Map.entry("xorrisofs", "xorriso"),
          Map.entry(DrbdConfigFile.HANDLER, "ha"),
          Map.entry(HostInventory.DRBD_MODULE, "linux-image-generic"));

  private static final Pattern RESOURCE = Pattern.compile("(?m)^resource\\s+\"?([^\\s\"{]+)");
  private static final Pattern RESOURCE_FILE = Pattern.compile("(?m)^(.+)\\.res$");
  private static final Pattern MINOR =
      Pattern.compile("(?m)^\\s*device\\s[^;]*?(?:minor\\s+|/dev/drbd)([0-9]{1,7})\\s*;");
  private static final Pattern PORT =
      Pattern.compile("(?m)^\\s*(?:address|host)\\s[^;]*:([0-9]{1,5})\\s*;");
  private static final Pattern RUNNING_RESOURCE =
      Pattern.compile("(?m)^exists resource name:(\\S+)");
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

  /**
   * Stops its programs at the limit. Otherwise the abandoned queries of a slow node would delay
   * each retry beyond the limit too.
   */
  public HostInventory inventory(
      NodeName node, List<String> addresses, InventoryQuery query, Duration limit)
      throws IOException, InterruptedException, TimeoutException {
    FutureTask<HostInventory> task = new FutureTask<>(() -> inventory(node, addresses, query));
    Thread.ofPlatform().daemon().name("inventory").start(task);
    try {
      return task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
    } finally {
      task.cancel(true);
    }
  }

  public HostInventory inventory(NodeName node, List<String> addresses, InventoryQuery query)
      throws IOException, InterruptedException {
    if (query.image().isPresent()) {
      return HostInventory.of(
          node, addresses, new ImageInspector(tools, node).facts(query.image().get()));
    }
    List<String> missing = missingPrograms();
    boolean hasLvm = !missing.contains("lvm");
    String configuration = missing.contains("drbdadm") ? "" : drbdConfiguration();
    List<String> resources = new ArrayList<>(found(RESOURCE, configuration).toList());
    // A new volume needs the file name too, whatever the file contains.
    found(RESOURCE_FILE, String.join("\n", host.list("/etc/drbd.d"))).forEach(resources::add);
    if (DrbdDevice.isModuleLoaded(host) && !missing.contains("drbdadm")) {
      found(RUNNING_RESOURCE, tools.query("drbdsetup", "events2", "--now", "all"))
          .forEach(resources::add);
    }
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
        Stream.concat(found(MINOR, configuration), found(DEVICE_NODE, String.join("\n", devices)))
            .map(Integer::valueOf)
            .distinct()
            .toList(),
        Stream.concat(
                found(PORT, configuration).map(Integer::valueOf),
                found(LISTENER, sockets).map(hex -> Integer.valueOf(hex, 16)))
            .distinct()
            .toList(),
        disk,
        query.mountPoint().isPresent() && !host.list(query.mountPoint().get()).isEmpty(),
        host.read(Ocfs2Files.CLUSTER_CONF),
        new OpenDevices(host)
            .among(found(DEVICE_NODE, String.join("\n", devices)).map(Integer::valueOf).toList()),
        query.vm().isPresent()
            ? Optional.of(new VmHostInspector(tools, node, query.vm().get()).inspect())
            : Optional.empty());
  }

  /** {@code drbdadm dump all} fails if no resource is defined, depending on its version. */
  private String drbdConfiguration() throws IOException, InterruptedException {
    Command dump = Command.of(List.of("drbdadm", "dump", "all"), Tools.environment());
    boolean empty =
        host.run(dump, Duration.ofSeconds(30)).output().contains("no resources defined");
    return empty ? "" : tools.query(dump.arguments());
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

  private HostInventory.PhysicalVolume physicalVolume(Lvm.LvmRow row, List<Lvm.ExtentRange> ranges)
      throws InterruptedException {
    String path = row.text("pv_name");
    SortedMap<String, Long> used = new TreeMap<>();
    ranges.stream()
        .filter(range -> range.disk().equals(path))
        .forEach(range ->
            used.merge(
                range.logicalVolume(), range.count() * row.number("vg_extent_size"), Long::sum));
    return new HostInventory.PhysicalVolume(
        path, row.uuid(), row.number("pv_free"), new DiskInspector(tools).sectorBytes(path), used);
  }

  private List<VolumeGroup> volumeGroups() throws IOException, InterruptedException {
    Lvm lvm = new Lvm(tools);
    List<Lvm.LvmRow> logicalVolumes = lvm.logicalVolumes();
    Map<String, VolumeGroup> groups = new TreeMap<>();
    List<Lvm.ExtentRange> ranges = lvm.extents();
    for (Lvm.LvmRow row : lvm.physicalVolumes()) {
      String name = row.text("vg_name");
      SortedMap<String, Long> sizes = new TreeMap<>();
      logicalVolumes.stream()
          .filter(lv -> lv.text("vg_name").equals(name))
          .forEach(lv -> sizes.put(lv.text("lv_name"), lv.number("lv_size")));
      List<HostInventory.PhysicalVolume> disks =
          new ArrayList<>(groups.containsKey(name) ? groups.get(name).disks() : List.of());
      disks.add(physicalVolume(row, ranges));
      groups.put(
          name,
          new VolumeGroup(
              name,
              row.number("vg_free"),
              row.number("vg_extent_size"),
              row.isInOwnGroup(),
              row.number("vg_missing_pv_count") > 0,
              sizes,
              disks));
    }
    groups.remove("");
    return List.copyOf(groups.values());
  }
}
