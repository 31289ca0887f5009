package ha.setup.preflight;

import ha.host.DiskSignatures;
import ha.host.lvm.LvmDriver;
import ha.host.lvm.LvmRow;
import ha.setup.preflight.FactSource.ToolFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The facts and changes that make a server ready for VMs. */
public final class HostPreparation {
  /** At boot, these would start VMs or DRBD without the cluster. */
  private static final List<String> SERVICES = List.of("libvirt-guests", "xendomains", "drbd");

  private final FactSource source;

  /** A change that the host has refused. */
  public static final class PreparationFailure extends Exception {
    private static final long serialVersionUID = 1L;

    PreparationFailure(String cause) {
      super(cause);
    }
  }

  HostPreparation(FactSource source) {
    this.source = source;
  }

  public static HostPreparation here() {
    return new HostPreparation(FactSource.here());
  }

  /** See {@link InterfacesAdvice#of}. */
  public NetworkAdvice networkAdvice(int number, boolean directLink) {
    return InterfacesAdvice.of(source, number, directLink);
  }

  public List<String> missingSoftware() {
    return VmReadiness.missingSoftware(source);
  }

  /** Describes the work of {@link #makeChanges}. */
  public List<String> pendingChanges() {
    List<String> changes = new ArrayList<>();
    enabledServices().forEach(service -> changes.add("disable the service " + service));
    return changes;
  }

  /** Stops nothing that is running. Returns an issue for each change that has failed. */
  public List<PreflightIssue> makeChanges() {
    List<PreflightIssue> issues = new ArrayList<>();
    for (String service : enabledServices()) {
      try {
        var _ = source.output("systemctl", "disable", service);
      } catch (ToolFailure e) {
        issues.add(
            PreflightIssue.warns(
                SetupCode.HOST_NOT_PREPARED, String.valueOf(e.getMessage()), e.remedy()));
      }
    }
    return issues;
  }

  private List<String> enabledServices() {
    return SERVICES.stream()
        .filter(name -> source.says("systemctl", "is-enabled", name).isPresent())
        .toList();
  }

  private List<LvmRow> physicalVolumes() {
    try {
      return source.query(LvmDriver.physicalVolumes());
    } catch (ToolFailure e) {
      return List.of();
    }
  }

  /** The volume group that new volumes use by default. */
  public Optional<String> clusterVolumeGroup() {
    return physicalVolumes().stream().filter(LvmRow::isClusterGroup).map(LvmRow::group).findFirst();
  }

  /** Empty if the disks cannot be listed. */
  public List<String> blankDisks() {
    try {
      return VmReadiness.blankDisks(source);
    } catch (ToolFailure e) {
      return List.of();
    }
  }

  /** One line for each disk, with its size and model. */
  public List<String> describeDisks(List<String> disks) {
    return disks.stream()
        .map(disk ->
            source.says("lsblk", "-dnpo", "NAME,SIZE,MODEL,SERIAL", disk).orElse(disk).strip())
        .toList();
  }

  /** Resolves a name in {@code /dev/disk}. */
  public String canonicalPath(String disk) {
    try {
      return disk.startsWith("/dev/disk/") ? Path.of(disk).toRealPath().toString() : disk;
    } catch (IOException e) {
      return disk;
    }
  }

  /** Returns the name of the new group. The disk must have no signature of any kind. */
  public String createVolumeGroup(String disk) throws PreparationFailure {
    List<String> taken = physicalVolumes().stream().map(LvmRow::group).toList();
    String name =
        LvmDriver.newGroupName(
            used -> taken.contains(used) || Files.exists(source.at("/dev/" + used)));
    try {
      List<String> found = source.query(DiskSignatures.of(disk));
      if (!found.isEmpty()) {
        throw new PreparationFailure(disk + " contains data (" + String.join(", ", found) + ")");
      }
      List<String> create = LvmDriver.createGroup(name, disk, LvmRow.VOLUME_TAG + "setup");
      var _ = source.output(create.getFirst(), create.stream().skip(1).toArray(String[]::new));
      // LVM does not flush the disk's write cache, and the fence test cuts the power soon.
      var _ = source.output("sync", disk);
      return name;
    } catch (ToolFailure e) {
      throw new PreparationFailure(
          "cannot create a volume group on " + disk + ": " + e.getMessage());
    }
  }
}
