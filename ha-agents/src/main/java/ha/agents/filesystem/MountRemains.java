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
 * What is left of a file system when it is not mounted any more where it was. It counts as stopped
 * only when nothing of it may touch its device or server.
 */
final class MountRemains {
  private static final Logger LOG = LoggerFactory.getLogger(MountRemains.class);

  /** Before the number of a mount, in the notes. */
  private static final String MOUNT = "#";

  /** Before the directory: what the resource had elsewhere, it was told to leave there. */
  private static final String DIRECTORY = "@";

  /** Noted of a bind mount, whose device rightly stays in use. */
  private static final String BIND = "bind";

  private final AgentCall call;
  private final Path system;
  private final Path proc;

  /** Outlives this stop: who looks later has to know, too, and sees no mount any more. */
  private final ResourceNotes notes;

  /** Of mount(8): the kernel may be about to mount it. */
  private final UnkillableProcesses mounting;

  /**
   * What was seen: {@link Mount#tree trees} on block devices, numbers of what was detached, and the
   * last mount, as {@code #50}.
   */
  private final Set<String> noted = new TreeSet<>();

  /** Devices of OCFS2: their last names by their numbers. */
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

  /** It is there, and whoever looks when it is not has to know what it was. */
  void saw(Mount mount) {
    if (isBind(mount)) {
      noted.add(BIND);
    } else if (mount.tree().isPresent()) {
      noted.removeIf(word -> word.startsWith(MOUNT));
      noted.addAll(List.of(mount.tree().get(), MOUNT + mount.id()));
    } else {
      return; // What lies on no block device, others may have as well.
    }
    try {
      note();
    } catch (IOException e) {
      // A full disk must not keep us from a stop; this one knows of it all the same.
      LOG.warn("Cannot record the device of {}: {}", call.resource(), e.toString());
    }
    if (mount.isOf("ocfs2")) {
      String source = mount.source();
      beating.put(mount.device(), source.substring(source.lastIndexOf('/') + 1));
    }
  }

  /** Without the definition, what is not the whole of a file system is taken for one. */
  private boolean isBind(Mount mount) {
    return noted.contains(BIND)
        || FilesystemParameters.isBind(call)
        || (mount.root().getNameCount() > 0 && !mount.isOf("btrfs"));
  }

  /**
   * It is about to be taken out of sight, and the kernel may be busy with it afterwards.
   *
   * @throws IOException if that cannot be noted; then it must stay in sight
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
   * What is there yet, in words; empty if nothing is. Programs that made themselves a copy of all
   * mounts are often gone in a moment.
   */
  Optional<String> find(Mounts mounts) throws IOException, InterruptedException {
    Optional<String> held = held(mounts);
    return held.isPresent() ? held : heartbeat(mounts);
  }

  /** What may still write, or come to it, in words; empty if there is nothing. */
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

  /** A mount(8) that waits in the kernel outlives the daemon that began it. */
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
      return List.of(); // It has ended meanwhile.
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
   * Mounts elsewhere on this node that keep it from being stopped. Only of the device that the
   * definition names: whatever else was found in its place may be the system's own.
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

  /** Who uses it though it is out of sight, as after {@code umount --lazy}. */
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

  /** A region that is left keeps the device in use, and this node beating on it. */
  private Optional<String> heartbeat(Mounts mounts) throws IOException, InterruptedException {
    for (Map.Entry<String, String> device : beating.entrySet()) {
      List<String> regions = new O2cbKernel(system).localRegionsOf(device.getValue());
      // Another mount of it needs the region.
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
