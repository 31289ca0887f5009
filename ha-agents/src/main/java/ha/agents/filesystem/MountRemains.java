package ha.agents.filesystem;

import ha.agents.AgentCall;
import ha.agents.ResourceNotes;
import ha.agents.ToolRun;
import ha.agents.clusterfs.O2cbKernel;
import ha.agents.command.ProcFs;
import ha.agents.command.ProcessView;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds remnants of a file system that is no longer on its mount point. The resource is stopped
 * only when nothing can still access its device or server.
 */
final class MountRemains {
  private static final Logger LOG = LoggerFactory.getLogger(MountRemains.class);

  /** The prefix of a mount ID in the notes. */
  private static final String MOUNT = "#";

  /** The prefix of the directory in the notes. Notes for a previous directory are ignored. */
  private static final String DIRECTORY = "@";

  /** Marks a bind mount in the notes. Its device is expected to stay in use. */
  private static final String BIND = "bind";

  private final AgentCall call;
  private final Path system;
  private final Path proc;

  /** Persistent, because later operations can no longer see the mount. */
  private final ResourceNotes notes;

  /** Blocked mount(8) processes, which may still complete the mount. */
  private final UnkillableProcesses mounting;

  /**
   * The observed {@link Mount#tree trees}, the device numbers of detached mounts, and the last
   * mount ID, such as {@code #50}.
   */
  private final Set<String> noted = new TreeSet<>();

  /** The names of OCFS2 devices, by device number. */
  private final Map<String, String> beating = new HashMap<>();

  MountRemains(AgentCall call, Path system, ResourceNotes notes, UnkillableProcesses mounting) {
    this.call = call;
    this.notes = notes;
    this.mounting = mounting;
    this.system = system;
    this.proc = system.resolve("proc");
    String here =
        DIRECTORY
            + URLEncoder.encode(
                call.parameter(FilesystemParameters.DIRECTORY).orElse(""), StandardCharsets.UTF_8);
    notes
        .of(call.resource())
        .map(line -> List.of(line.split(" ")))
        .filter(w -> w.contains(here) || w.stream().noneMatch(o -> o.startsWith(DIRECTORY)))
        .ifPresent(noted::addAll);
    noted.add(here);
  }

  /** Records a mount, so that its remnants can be found after it is gone. */
  void saw(Mount mount) {
    if (isBind(mount)) {
      noted.add(BIND);
    } else if (mount.tree().isPresent()) {
      noted.removeIf(word -> word.startsWith(MOUNT));
      noted.addAll(List.of(mount.tree().get(), MOUNT + mount.id()));
    } else {
      return; // A file system without a block device may be shared.
    }
    try {
      note();
    } catch (IOException e) {
      // A full disk must not prevent a stop. This operation still has the data in memory.
      LOG.warn("Cannot record the device of {}: {}", call.resource(), e.toString());
    }
    if (mount.isOf("ocfs2")) {
      String source = mount.source();
      beating.put(mount.device(), source.substring(source.lastIndexOf('/') + 1));
    }
  }

  /** The parameters may be missing, so any mount of a subdirectory is treated as a bind mount. */
  private boolean isBind(Mount mount) {
    return noted.contains(BIND)
        || FilesystemParameters.isBind(call)
        || (mount.root().getNameCount() > 0 && !mount.isOf("btrfs"));
  }

  /**
   * Records a mount before a lazy unmount, after which the kernel may still write to it.
   *
   * @throws IOException if it cannot be recorded; it must not be detached then
   */
  void detaching(Mount mount) throws IOException {
    if (!mount.readOnly()) {
      noted.add(mount.device());
      note();
    }
  }

  private void note() throws IOException {
    notes.put(call.resource(), String.join(" ", noted));
  }

  /**
   * Describes a remnant; empty if there is none. A retry often helps, because many processes with a
   * private copy of the mount table are short-lived.
   */
  Optional<String> find(Mounts mounts) throws IOException, InterruptedException {
    Optional<String> held = held(mounts);
    return held.isPresent() ? held : heartbeat(mounts);
  }

  /** Describes a remnant that could still write to the device or server; empty if there is none. */
  Optional<String> held(Mounts mounts) throws IOException, InterruptedException {
    for (String word : noted) {
      Optional<String> held =
          word.startsWith(Mount.NO_BLOCK_DEVICE) ? detached(word) : claimed(word, mounts);
      if (held.isPresent()) {
        return held;
      }
    }
    notes.forget(call.resource());
    Optional<String> late = mounting.of(call.resource());
    return (late.isPresent() ? late : mountingNow())
        .map(who -> "a process that could not be killed may still mount the file system: " + who);
  }

  /** Finds a mount(8) that is blocked in the kernel, possibly from a previous daemon. */
  private Optional<String> mountingNow() throws IOException {
    String directory = call.parameter(FilesystemParameters.DIRECTORY).orElse("");
    return FilesystemParameters.isShared(call)
        ? Optional.empty()
        : new ProcFs(proc)
            .alive().stream()
                .filter(p -> p.name().startsWith("mount") && arguments(p).contains(directory))
                .map(ProcessView::toString)
                .findFirst();
  }

  private List<String> arguments(ProcessView process) {
    try {
      Path line = proc.resolve(process.pid() + "/cmdline");
      return List.of(Files.readString(line).split("\0", -1));
    } catch (IOException e) {
      return List.of(); // The process has exited.
    }
  }

  private Optional<String> detached(String device) {
    return Nfs.isHeld(device, proc)
        ? Optional.of(
            "the file system was detached by force, but the kernel may still write to the server"
                + " when the server is reachable again; reboot this node to be safe")
        : Optional.empty();
  }

  private Optional<String> claimed(String tree, Mounts mounts)
      throws IOException, InterruptedException {
    if (noted.contains(BIND) || !isTree(tree)) {
      return Optional.empty();
    }
    List<Mount> more = mounts.ofTree(tree);
    if (!more.isEmpty()) {
      return FilesystemParameters.isShared(more.getFirst().type())
          ? Optional.empty()
          : Optional.of("the same file system is still mounted: " + words(more));
    }
    List<Long> processes = Mounts.elsewhere(proc, tree);
    if (!processes.isEmpty()) {
      return Optional.of(
          "the file system is still mounted in the mount namespaces of processes "
              + words(processes)
              + " (for example a container); stop these processes");
    }
    String device = device(tree);
    boolean otherTree =
        mounts.all().stream()
            .flatMap(m -> m.tree().stream())
            .anyMatch(t -> device(t).equals(device));
    return otherTree ? Optional.empty() : ExclusiveOpen.on(device, system);
  }

  private static boolean isTree(String word) {
    return word.matches("[0-9]+:.*");
  }

  private static String device(String tree) {
    return tree.split("/", 2)[0];
  }

  /**
   * Other mounts on this node that prevent the stop. Includes only the configured device, because
   * any other device found on the mount point may belong to the operating system.
   */
  List<Mount> copies(Mounts mounts) throws InterruptedException {
    Optional<String> device = call.parameter("device").filter(d -> !noted.contains(BIND));
    Optional<String> ours =
        device.isEmpty()
            ? Optional.empty()
            : BlockDevice.find(call, device.get()).flatMap(BlockDevice::number);
    return noted.stream()
        .filter(tree -> ours.filter(device(tree)::equals).isPresent())
        .flatMap(tree -> mounts.ofTree(tree).stream())
        .filter(m -> !FilesystemParameters.isShared(m.type()))
        .toList();
  }

  /** The processes that use a detached mount, for example after {@code umount --lazy}. */
  MountUsers users(Mounts mounts) {
    long last =
        noted.stream()
            .filter(w -> w.startsWith(MOUNT))
            .mapToLong(w -> Long.parseLong(w.substring(MOUNT.length())))
            .findFirst()
            .orElse(0);
    Set<String> devices =
        noted.stream()
            .filter(MountRemains::isTree)
            .map(MountRemains::device)
            .collect(Collectors.toSet());
    return MountUsers.outOfSight(proc, mounts, last, devices);
  }

  /** Stops a leftover OCFS2 heartbeat region, which keeps writing to the device. */
  private Optional<String> heartbeat(Mounts mounts) throws IOException, InterruptedException {
    for (Map.Entry<String, String> device : beating.entrySet()) {
      List<String> regions = new O2cbKernel(system).localRegionsOf(device.getValue());
      // Keep the region if another mount of the device needs it.
      if (!regions.isEmpty() && mounts.ofDevice(device.getKey()).isEmpty()) {
        new ToolRun(call).change("ocfs2_hb_ctl", "-K", "-u", regions.getFirst());
        return Optional.of(
            "this node is still writing its OCFS2 heartbeat in region " + regions.getFirst());
      }
    }
    return Optional.empty();
  }

  static String words(List<?> things) {
    return String.join("; ", things.stream().map(Object::toString).toList());
  }
}
