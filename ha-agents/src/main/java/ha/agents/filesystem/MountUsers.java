package ha.agents.filesystem;

import ha.agents.command.ProcFs;
import ha.agents.command.ProcessView;
import ha.model.ResourceId;
import ha.model.system.OptionalFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the processes that keep a mount busy. Open files are matched by the unique mount ID.
 * Directories and executables are matched by path, because accessing the file system could hang.
 *
 * @param devices the device numbers of the file system
 * @param seen whether the mount is in this process's mount table
 */
record MountUsers(Path proc, Mounts mounts, long mount, Set<String> devices, boolean seen) {
  /** The environment variables that identify the resource to which a process belongs. */
  private static final List<String> OWNERS = List.of("HA_RESOURCE=", "OCF_RESOURCE_INSTANCE=");

  private static final List<String> PLACES = List.of("cwd", "root", "exe");

  MountUsers(Path proc, Mounts mounts, Mount mount) {
    this(proc, mounts, mount.id(), Set.of(mount.device()), true);
  }

  /** For a mount that was detached while in use, and whose file system has no other mount. */
  static MountUsers outOfSight(Path proc, Mounts mounts, long mount, Set<String> devices) {
    return new MountUsers(proc, mounts, mount, devices, false);
  }

  /**
   * A process that uses the mount.
   *
   * @param sparedBecause why it must not be killed, or empty if it may be
   */
  record User(ProcessView process, Optional<String> sparedBecause) {
    @Override
    public String toString() {
      return process + sparedBecause.map(why -> ", " + why).orElse("");
    }
  }

  /**
   * Lists the processes, on behalf of {@code resource}.
   *
   * @param force whether fencing is the only remaining alternative. Processes of other resources
   *     are not spared then.
   * @throws IOException if processes cannot be listed
   */
  List<User> find(ResourceId resource, boolean force) throws IOException {
    List<User> found = new ArrayList<>();
    for (ProcessView process : new ProcFs(proc).alive()) {
      Path directory = proc.resolve(Long.toString(process.pid()));
      if (uses(directory)) {
        found.add(new User(process, spared(process, directory, resource, force)));
      }
    }
    return List.copyOf(found);
  }

  private static Optional<String> spared(
      ProcessView process, Path directory, ResourceId resource, boolean force) {
    if (process.pid() == 1) {
      return Optional.of("the init process");
    }
    if (process.pid() == ProcessHandle.current().pid()) {
      return Optional.of("the cluster daemon");
    }
    if (isAncestor(process.pid())) {
      return Optional.of("a parent process of the cluster daemon");
    }
    return owner(directory)
        .filter(owner -> !force && !owner.equals(resource.value()))
        .map(owner -> "of resource '" + owner + "'");
  }

  private static boolean isAncestor(long pid) {
    return Stream.iterate(
            ProcessHandle.current().parent(),
            Optional::isPresent,
            p -> p.flatMap(ProcessHandle::parent))
        .anyMatch(p -> p.get().pid() == pid);
  }

  private static Optional<String> owner(Path directory) {
    for (String variable : OptionalFiles.words(directory.resolve("environ")).orElse(List.of())) {
      for (String key : OWNERS) {
        if (variable.startsWith(key)) {
          return Optional.of(variable.substring(key.length()));
        }
      }
    }
    return Optional.empty();
  }

  /** Paths are compared only in our mount namespace, because they differ in a container. */
  private boolean uses(Path process) {
    if (!seen) {
      return (hasOpen(process) && !lists(process)) || standsOnDevice(process) || hasMapped(process);
    }
    boolean sameMounts =
        OptionalFiles.target(process.resolve("ns/mnt"))
            .equals(OptionalFiles.target(proc.resolve("self/ns/mnt")));
    return hasOpen(process) || (sameMounts && (leadsHere(process) || hasMapped(process)));
  }

  /** True if the process has a mount with this ID. IDs are reused after an unmount. */
  private boolean lists(Path process) {
    try {
      return Mounts.seenBy(process).all().stream().anyMatch(m -> m.id() == mount);
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Paths in a detached mount lose their prefix, so the file system must be queried for the device.
   * Network file systems are skipped, because they may hang.
   */
  private boolean standsOnDevice(Path process) {
    return PLACES.stream()
        .map(process::resolve)
        .filter(l ->
            OptionalFiles.target(l)
                .flatMap(mounts::of)
                .filter(m -> m.tree().isPresent())
                .isPresent())
        .anyMatch(l -> BlockDevice.under(l).filter(devices::contains).isPresent());
  }

  private boolean leadsHere(Path process) {
    return PLACES.stream()
        .anyMatch(
            name -> OptionalFiles.target(process.resolve(name)).filter(this::inside).isPresent());
  }

  private boolean inside(Path path) {
    return mounts.of(path).filter(m -> m.id() == mount).isPresent();
  }

  private boolean hasOpen(Path process) {
    try (var files = Files.newDirectoryStream(process.resolve("fdinfo"))) {
      for (Path file : files) {
        if (isOurs(file)) {
          return true;
        }
      }
    } catch (IOException | java.nio.file.DirectoryIteratorException e) {
      // The process has exited.
      return false;
    }
    return false;
  }

  private boolean isOurs(Path file) {
    // This descriptor may have been closed meanwhile, while others are still open.
    return OptionalFiles.text(file)
        .orElse("")
        .lines()
        .filter(line -> line.startsWith("mnt_id:"))
        .map(line -> line.substring("mnt_id:".length()).strip())
        .anyMatch(Long.toString(mount)::equals);
  }

  private static String hexadecimal(String device) {
    String[] numbers = device.split(":", 2);
    return "%02x:%02x".formatted(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]));
  }

  /**
   * Field 4 of a mapping is the file system's device, as hexadecimal numbers (proc_pid_maps(5)).
   */
  private boolean hasMapped(Path process) {
    Set<String> shown = devices.stream().map(MountUsers::hexadecimal).collect(Collectors.toSet());
    try (var lines = Files.lines(process.resolve("maps"), StandardCharsets.ISO_8859_1)) {
      return lines.anyMatch(line -> {
        String[] fields = line.split("\\s+", 6);
        return fields.length == 6
            && shown.contains(fields[3])
            && fields[5].startsWith("/")
            && (!seen || inside(Path.of(fields[5])));
      });
    } catch (IOException | java.io.UncheckedIOException e) {
      return false;
    }
  }
}
