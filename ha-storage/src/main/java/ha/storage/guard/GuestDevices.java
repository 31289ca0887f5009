package ha.storage.guard;

import ha.agents.guest.DiskLocator;
import ha.host.drbd.DrbdDump.LocalDevice;
import ha.host.schedule.CoreSnapshot;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.DeviceName;
import ha.model.definition.DrbdVolumes;
import ha.model.definition.MountedFileSystem;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.ledger.ClusterRecord;
import ha.model.ownership.DrbdFencingReport;
import ha.model.ownership.VmDiskSource;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.model.yaml.check.ResourceDependencies;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The devices and files on this server whose content belongs to a guest. It has only what a VM's
 * definition names, so it never has a physical volume that the host itself needs.
 *
 * @param replicas the DRBD devices
 * @param logicalVolumes the guests' own, and those below the DRBD devices, as {@code /dev/VG/LV}
 * @param files the disk files, and with a final slash their directories on the cluster's file
 *     systems. Xen attaches each file through a loop device.
 */
public record GuestDevices(
    List<LocalDevice> replicas, SortedSet<String> logicalVolumes, SortedSet<String> files) {
  private static final Pattern LOGICAL_VOLUME =
      Pattern.compile("/dev/(?!(?:disk|mapper|drbd|block|md|shm)/)[\\w+.-]+/[\\w+.-]+");

  public GuestDevices {
    replicas = List.copyOf(replicas);
    logicalVolumes = Collections.unmodifiableSortedSet(new TreeSet<>(logicalVolumes));
    files = Collections.unmodifiableSortedSet(new TreeSet<>(files));
  }

  /**
   * @param paths those to which the VMs can write, apart from the disks of typed VMs
   */
  public static GuestDevices of(
      CoreSnapshot state,
      NodeName self,
      List<String> paths,
      ManualVolumes manual,
      DiskLocator locator)
      throws InterruptedException {
    Definitions definitions = state.definitions().orElseThrow();
    ClusterRecord record = state.record();
    List<String> all = new ArrayList<>(paths);
    for (VmRecord vm : record.vms()) {
      vm.stored().forEach(disk -> all.add(disk.source()));
    }
    List<String> named =
        all.stream().flatMap(path -> DeviceName.of(path).stream()).map(DeviceName::path).toList();
    List<LocalDevice> replicas = new ArrayList<>();
    for (ManagedVolume volume : record.volumes()) {
      replicas.addAll(devices(volume, self));
    }
    for (Primitive volume : DrbdFencingReport.manualVolumes(definitions, record)) {
      String name = DrbdVolumes.name(volume).orElseThrow();
      manual.dump(name).ifPresent(dump -> replicas.addAll(dump.devices(name, self.value())));
    }
    replicas.removeIf(device -> Collections.disjoint(device.names(), named));
    replicas.sort(Comparator.comparingInt(LocalDevice::minor));
    return new GuestDevices(
        replicas,
        Stream.concat(
                named.stream(),
                replicas.stream()
                    .flatMap(one -> DeviceName.of(one.backing()).stream())
                    .map(DeviceName::path))
            .filter(LOGICAL_VOLUME.asMatchPredicate())
            .collect(Collectors.toCollection(TreeSet::new)),
        files(named, definitions, locator));
  }

  private static List<LocalDevice> devices(ManagedVolume volume, NodeName self) {
    List<LocalDevice> devices = new ArrayList<>();
    for (int number : volume.hasFiles() ? List.<Integer>of() : volume.numbers()) {
      ManagedVolume disk = volume.disk(number);
      disk.on(self)
          .map(replica -> "/dev/" + replica.volumeGroup() + "/" + replica.logicalVolume())
          .ifPresent(backing ->
              devices.add(new LocalDevice(volume.name().value(), number, disk.minor(), backing)));
    }
    return devices;
  }

  /** A directory also covers the files of snapshots, and those that a job is creating. */
  private static SortedSet<String> files(
      List<String> paths, Definitions definitions, DiskLocator locator) {
    List<MountedFileSystem> mounts =
        definitions.primitives().stream()
            .flatMap(resource -> MountedFileSystem.of(resource).stream())
            .filter(mount -> mount.directory().length() > 1)
            .toList();
    SortedSet<String> files = new TreeSet<>();
    for (String path : paths) {
      if (mounts.stream().anyMatch(mount -> path.startsWith(mount.directory() + "/"))) {
        // A cluster file system may be frozen, so the links in it are not followed.
        files.add(path.substring(0, path.lastIndexOf('/') + 1));
      } else if (!path.startsWith("/dev/")) {
        files.add(locator.resolve(path));
      }
    }
    // Such a definition may be unreadable until the failover that needs the rules.
    for (VmDiskSource vm : VmDiskSource.all(definitions)) {
      if (vm.xen() && vm.file().isPresent()) {
        var dependencies = new ResourceDependencies(definitions);
        mounts.stream()
            .filter(mount -> dependencies.dependsOn(vm.vm(), mount.resource().id()))
            .forEach(mount -> files.add(mount.directory() + "/"));
      }
    }
    return files;
  }

  boolean isEmpty() {
    return replicas.isEmpty() && logicalVolumes.isEmpty() && files.isEmpty();
  }
}
