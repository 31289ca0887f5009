package ha.agents.guest;

import ha.agents.vm.VmDefinition;
import ha.model.ownership.DiskLocation;
import ha.model.ownership.DiskLocation.StorageClass;
import ha.model.ownership.VmDiskSource;
import ha.model.system.OptionalFiles;
import ha.model.system.TextFile;
import ha.model.vm.HypervisorType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the storage behind the paths to which a VM can write. It runs no program, but blocks on a
 * file system that hangs.
 *
 * @param root the root of the host's file system
 */
public record DiskLocator(Path root) {
  private static final Set<String> SHARED_FILE_SYSTEMS =
      Set.of(
          "ocfs2",
          "gfs2",
          "nfs",
          "nfs4",
          "ceph",
          "cifs",
          "smb3",
          "lustre",
          "gpfs",
          "fuse.glusterfs",
          "fuse.ceph-fuse");

  private static final Pattern OCTAL = Pattern.compile("\\\\([0-7]{3})");

  /** The other forms, such as {@code t10.ATA QEMU HARDDISK}, can be equal on different disks. */
  private static final Pattern UNIQUE_WWID = Pattern.compile("(naa|eui|uuid)\\.0*[1-9a-fA-F].*");

  private record MountLine(String source, String directory, String type) {}

  /** Empty if the definition is invalid, or is a file that this server cannot read now. */
  public Optional<VmDefinition> definition(VmDiskSource source) {
    try {
      String text =
          source.file().isPresent() ? TextFile.readAny(at(source.file().get())) : source.text();
      return Optional.of(
          StartCheck.parse(source.xen() ? HypervisorType.XEN : HypervisorType.KVM, text));
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /**
   * Omits the disks that are on DRBD, and devices that do not exist.
   *
   * @return empty without a {@link #definition}
   */
  public Optional<List<DiskLocation>> locate(VmDiskSource source) {
    return definition(source)
        .map(vm ->
            vm.writablePaths(root).stream()
                .distinct()
                .flatMap(path -> locate(path, source).stream())
                .toList());
  }

  /** Only one server may have mounted a file system of the cluster, but all can check its disk. */
  private Optional<DiskLocation> locate(String path, VmDiskSource source) {
    String file = resolve(path);
    String target = source.diskOf(file).map(this::resolve).orElse(file);
    if (!target.startsWith("/dev/") || target.startsWith("/dev/shm/")) {
      return storageOfFile(target).map(storage -> new DiskLocation(path, target, storage, ""));
    }
    if (isReplicated(target) || Files.notExists(at(target))) {
      return Optional.empty();
    }
    String name = String.valueOf(Path.of(target).getFileName());
    List<String> disks = disksBelow(name);
    StorageClass storage =
        related(name, "holders").stream().anyMatch(holder -> holder.startsWith("drbd"))
            ? StorageClass.BACKING_DEVICE
            : disks.stream().allMatch(disk -> disk.matches("(rbd|nbd)\\d+"))
                ? StorageClass.SHARED
                : StorageClass.DEVICE;
    List<String> wwids = disks.stream().map(this::wwid).distinct().sorted().toList();
    return Optional.of(
        new DiskLocation(path, target, storage, wwids.contains("") ? "" : String.join(" ", wwids)));
  }

  private Optional<StorageClass> storageOfFile(String file) {
    Optional<MountLine> mount = mountOf(file);
    if (mount
        .filter(one -> one.source().startsWith("/dev/") && isReplicated(resolve(one.source())))
        .isPresent()) {
      return Optional.empty();
    }
    if (mount.filter(one -> SHARED_FILE_SYSTEMS.contains(one.type())).isPresent()) {
      return Optional.of(StorageClass.SHARED);
    }
    return Optional.of(
        Files.exists(at(file)) ? StorageClass.LOCAL_FILE : StorageClass.MISSING_FILE);
  }

  /** A later mount hides the earlier ones at and below its directory. */
  private Optional<MountLine> mountOf(String file) {
    List<MountLine> above =
        OptionalFiles.text(at("/proc/mounts"))
            .orElse("")
            .lines()
            .map(line -> line.split(" ", 4))
            .filter(fields -> fields.length == 4)
            .map(fields -> new MountLine(fields[0], unescaped(fields[1]), fields[2]))
            .filter(mount -> Path.of(file).startsWith(mount.directory()))
            .toList();
    // The root file system is not always listed first.
    return above.stream()
        .filter(mount -> !mount.directory().equals("/"))
        .reduce((_, later) -> later)
        .or(() -> above.reversed().stream().findFirst());
  }

  private static String unescaped(String field) {
    return OCTAL
        .matcher(field)
        .replaceAll(code ->
            Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 8))));
  }

  /** A DRBD device counts by its name, because it exists only while its replica runs. */
  private boolean isReplicated(String device) {
    return device.startsWith("/dev/drbd")
        || disksBelow(String.valueOf(Path.of(device).getFileName())).stream()
            .allMatch(disk -> disk.startsWith("drbd"));
  }

  /** The disks or DRBD devices below a partition, a logical volume, an array or a multipath map. */
  private List<String> disksBelow(String name) {
    String directory = "/sys/class/block/" + name;
    List<String> lower =
        Files.exists(at(directory + "/partition"))
            ? List.of(String.valueOf(Path.of(resolve(directory + "/..")).getFileName()))
            : related(name, "slaves");
    return name.startsWith("drbd") || lower.isEmpty()
        ? List.of(name)
        : lower.stream().flatMap(device -> disksBelow(device).stream()).toList();
  }

  private List<String> related(String name, String relation) {
    return OptionalFiles.entries(at("/sys/class/block/" + name + "/" + relation), "*").stream()
        .map(entry -> String.valueOf(entry.getFileName()))
        .toList();
  }

  /** The first file is that of NVMe, the second that of SCSI. */
  private String wwid(String disk) {
    return Stream.of("/wwid", "/device/wwid")
        .flatMap(file -> OptionalFiles.text(at("/sys/class/block/" + disk + file)).stream())
        .map(String::strip)
        .filter(UNIQUE_WWID.asMatchPredicate())
        .findFirst()
        .orElse("");
  }

  /** Follows the symbolic links in the part of an absolute path that exists. */
  public String resolve(String path) {
    try {
      return "/" + root.toRealPath().relativize(at(path).toRealPath());
    } catch (IOException e) {
      Path file = Path.of(path);
      Path parent = file.getParent();
      return parent == null
          ? path
          : Path.of(resolve(parent.toString()), String.valueOf(file.getFileName()))
              .normalize()
              .toString();
    }
  }

  private Path at(String path) {
    return root.resolve(path.replaceFirst("^/+", ""));
  }
}
