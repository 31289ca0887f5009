package ha.storage.host;

import ha.api.job.HostInventory.FileSystemUsage;
import ha.host.ToolQuery;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VolumeFileSystem;
import ha.model.volume.VolumeFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A file system that has the disk files of VMs, as this node sees it. */
public record MountedFiles(StorageTools tools, VolumeFiles place) {
  /** A job continues after a reboot before the cluster has mounted the file system again. */
  private static final Duration MAX_WAIT = Duration.ofMinutes(5);

  /** The file system hangs while the other node is lost. */
  private static final Duration USAGE_TIMEOUT = Duration.ofSeconds(10);

  /** A running allocation cannot be interrupted, and blocks the unmount. GFS2 writes each block. */
  private static final long PIECE_BYTES = 1L << 30;

  private record MountEntry(String device, String directory, String type) {}

  public static MountedFiles of(StorageTools tools, ManagedVolume volume) {
    return new MountedFiles(tools, volume.files().orElseThrow());
  }

  /** The sizes of the replicated file systems, by directory. Omits one that does not answer. */
  static SortedMap<String, FileSystemUsage> usages(StorageTools tools)
      throws IOException, InterruptedException {
    SortedMap<String, FileSystemUsage> all = new TreeMap<>();
    for (MountEntry mount : mounts(tools.host())) {
      if (VolumeFileSystem.isClusterType(mount.type()) || mount.device().startsWith("/dev/drbd")) {
        usage(tools, mount.directory()).ifPresent(usage -> all.put(mount.directory(), usage));
      }
    }
    return all;
  }

  /** Empty if the file system does not answer. */
  public Optional<FileSystemUsage> usage() throws InterruptedException {
    return usage(tools, place.directory());
  }

  private static Optional<FileSystemUsage> usage(StorageTools tools, String directory)
      throws InterruptedException {
    try {
      String table =
          tools.query(
              USAGE_TIMEOUT,
              ToolQuery.text(List.of("df", "--block-size=1", "--output=size,avail", directory)));
      String[] numbers = table.strip().lines().toList().getLast().strip().split(" +", 2);
      return Optional.of(
          new FileSystemUsage(Long.parseLong(numbers[0]), Long.parseLong(numbers[1])));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  public static boolean isOnOcfs2(StorageTools tools, String path)
      throws IOException, InterruptedException {
    return mounts(tools.host()).stream()
        .anyMatch(
            mount -> mount.type().equals("ocfs2") && path.startsWith(mount.directory() + "/"));
  }

  public boolean isMounted() throws IOException, InterruptedException {
    return mounts(tools.host()).stream()
        .anyMatch(mount ->
            mount.directory().equals(place.directory()) && mount.type().equals(place.type()));
  }

  /** Without the mount, a step would work on the empty directory below it. */
  public void await() throws IOException, InterruptedException {
    StorageTools.await(
        MAX_WAIT,
        place.directory() + " is not mounted; run: hactl explain " + place.mount(),
        this::isMounted);
  }

  private static List<MountEntry> mounts(StorageHost host)
      throws IOException, InterruptedException {
    return host.read("/proc/mounts")
        .orElse("")
        .lines()
        .map(line -> line.split(" ", 4))
        .filter(fields -> fields.length == 4)
        .map(fields -> new MountEntry(fields[0], fields[1], fields[2]))
        .toList();
  }

  /** Replaces the file with one that has only zeros, and all its space. */
  public void create(String path, long bytes) throws IOException, InterruptedException {
    await();
    tools.run("install", "--mode=600", "/dev/null", path);
    allocate(path, bytes);
  }

  /** Gives an existing file all its space. It changes no data, and never shortens the file. */
  void allocate(String path, long bytes) throws IOException, InterruptedException {
    await();
    var _ = tools.size(path); // fallocate would create a missing file.
    for (long offset = 0; offset + PIECE_BYTES < bytes; offset += PIECE_BYTES) {
      tools.run("fallocate", "--keep-size", "--offset=" + offset, "--length=" + PIECE_BYTES, path);
    }
    tools.run("fallocate", "--length=" + bytes, path);
    flush(List.of(path));
  }

  /** Makes the files and their names durable. */
  public void flush(List<String> paths) throws IOException, InterruptedException {
    tools.run(
        Stream.of(List.of("sync"), paths, List.of(place.directory()))
            .flatMap(List::stream)
            .toList());
  }

  public void delete(List<String> paths) throws IOException, InterruptedException {
    await();
    for (String path : paths) {
      tools.run("rm", "-f", path);
    }
    flush(List.of());
  }

  /** The ID of each snapshot that exists of the volume's disks, by the path of its file. */
  public SortedMap<String, String> snapshots(ManagedVolume volume)
      throws IOException, InterruptedException {
    SortedMap<String, String> ids = new TreeMap<>();
    for (String name : tools.host().list(place.directory())) {
      volume.disks().stream()
          .map(VolumeFiles::snapshotPrefix)
          .filter(name::startsWith)
          .forEach(
              prefix -> ids.put(place.directory() + "/" + name, name.substring(prefix.length())));
    }
    return ids;
  }

  /** Xen attaches a file to its guest through such a device. */
  List<String> loopDevices(String path) throws IOException, InterruptedException {
    List<String> devices = new ArrayList<>();
    for (String name : tools.host().list("/sys/block")) {
      if (tools
          .host()
          .read("/sys/block/" + name + "/loop/backing_file")
          .map(String::strip)
          .equals(Optional.of(path))) {
        devices.add("/dev/" + name);
      }
    }
    return devices;
  }

  boolean isOpen(String path) throws IOException, InterruptedException {
    return !loopDevices(path).isEmpty() || new OpenDevices(tools.host()).userOf(path).isPresent();
  }
}
