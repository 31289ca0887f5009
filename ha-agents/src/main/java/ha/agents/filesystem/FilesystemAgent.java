package ha.agents.filesystem;

import ha.agents.AgentCall;
import ha.agents.AgentDescription;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.Kind;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentResult.Unknown;
import ha.agents.AgentSettings;
import ha.agents.ClusterView;
import ha.agents.Operation;
import ha.agents.ParameterValues;
import ha.agents.ResourceAgent;
import ha.agents.ResourceNotes;
import ha.agents.Tools;
import ha.agents.VmStorageFlag;
import ha.agents.WrongParameter;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.command.ProcFs;
import ha.model.Durations;
import ha.model.MonoTime;
import ha.model.ResourceId;
import ha.model.snapshot.Standing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Mounts and unmounts a file system. The kernel's mount table determines its state. */
public final class FilesystemAgent implements ResourceAgent {
  /** The timeout for deleting the probe file, so a hanging file system cannot use up the stop. */
  private static final Duration TIDY_TIME = Duration.ofSeconds(1);

  /** A longer chain of symbolic links is assumed to be a loop. */
  private static final int MAX_LINKS = 8;

  private final ClusterView cluster;
  private final Path system;
  private final Path proc;
  private final ResourceNotes notes;

  /** The time at which each unresponsive file system stopped responding. */
  private final Map<ResourceId, MonoTime> silentSince = new ConcurrentHashMap<>();

  private final UnkillableProcesses probing;
  private final UnkillableProcesses mounting;
  private final CacheFlushes flushes;

  /**
   * @param system the host's root directory
   */
  public FilesystemAgent(AgentSettings settings, Path system) {
    this.notes = new ResourceNotes(settings.runDirectory().resolve("filesystem-detached"));
    this.cluster = settings.cluster();
    this.system = system;
    this.proc = system.resolve("proc");
    this.probing = new UnkillableProcesses(new ProcFs(proc));
    this.mounting = new UnkillableProcesses(new ProcFs(proc));
    this.flushes = new CacheFlushes(cluster, proc);
  }

  @Override
  public AgentDescription describe() {
    return FilesystemParameters.METADATA;
  }

  /** An action that needs the mount table. */
  @FunctionalInterface
  private interface Body {
    AgentResult run(Mounts mounts) throws InterruptedException, IOException;
  }

  private AgentResult withMounts(Body body) throws InterruptedException {
    try {
      return body.run(Mounts.seenBy(proc.resolve("self")));
    } catch (IOException e) {
      return new Unknown("cannot list the mounts: " + e.getMessage());
    }
  }

  @Override
  public AgentResult start(AgentCall call) throws InterruptedException {
    FilesystemParameters p = FilesystemParameters.of(call);
    return withMounts(mounts -> {
      Path directory = real(p.directory(), mounts);
      Optional<Mount> mount = mounts.at(directory);
      if (mount.isPresent()) {
        return judge(call, p, mounts, mount.get());
      }
      AgentResult free = free(call, p, mounts);
      return free instanceof Ok ? mount(call, p, directory) : free;
    });
  }

  /** Whether the device may be mounted. */
  private AgentResult free(AgentCall call, FilesystemParameters p, Mounts mounts)
      throws InterruptedException {
    if (!p.onBlockDevice()) {
      return mountable(call, p, p.device());
    }
    Optional<Path> file = BlockDevice.find(call, p.device());
    if (file.isEmpty()) {
      return noDevice(p);
    }
    Optional<String> number = BlockDevice.number(file.get());
    List<Mount> already =
        mounts.all().stream().filter(m -> number.filter(n -> isSame(n, m, p)).isPresent()).toList();
    return already.isEmpty() || p.shared()
        ? mountable(call, p, file.get().toString())
        : AgentResult.failed(
            "the device is already mounted: " + already.getFirst() + "; unmount the device first");
  }

  private static AgentResult noDevice(FilesystemParameters p) {
    return new Failed(Kind.NOT_INSTALLED, "there is no device " + p.device() + " on this node");
  }

  /**
   * Checks the prerequisites of the file system type. Fails only if one is known to be missing.
   *
   * @param device the device file if there is one, otherwise the configured value
   */
  private AgentResult mountable(AgentCall call, FilesystemParameters p, String device)
      throws InterruptedException {
    return switch (p.type()) {
      case "ocfs2" -> Ocfs2.mountable(call, device, system);
      case "gfs2" -> Gfs2.mountable(call, device, p.optionList(), system);
      case String type when Nfs.isType(type) -> Nfs.mountable(call, p, system);
      case String other -> AgentResult.OK;
    };
  }

  /** True if the mount is of this device, and for btrfs also of the configured subvolume. */
  private static boolean isSame(String number, Mount mount, FilesystemParameters p) {
    return mount.device().equals(number)
        || (mount.tree().filter(t -> t.startsWith(number + "/")).isPresent()
            && mount.isSubvolume(p.optionList()));
  }

  private AgentResult mount(AgentCall call, FilesystemParameters p, Path directory)
      throws InterruptedException, IOException {
    if (!Files.isDirectory(directory)) {
      if (!p.makeDirectory()) {
        return new Failed(Kind.NOT_INSTALLED, "there is no directory " + directory);
      }
      try {
        Files.createDirectories(directory);
      } catch (IOException e) {
        return AgentResult.failed("directory " + directory + " cannot be created: " + e);
      }
    }
    List<String> words = new ArrayList<>(List.of("-t", p.type()));
    List<String> options = CacheFlushes.mountOptions(p.type(), p.optionList());
    if (!options.isEmpty()) {
      words.addAll(List.of("-o", String.join(",", options)));
    }
    words.addAll(List.of("--", p.device(), directory.toString()));
    Command command = Tools.command("mount", words.toArray(String[]::new));
    CommandOutcome outcome = call.run(command);
    if (!p.shared()) {
      // A blocked mount could still succeed after another node has taken over the device.
      mounting.keep(call.resource(), outcome);
    }
    AgentResult result = Tools.result(call, command, outcome);
    if (!(result instanceof Ok)) {
      return result;
    }
    Mounts now = Mounts.seenBy(proc.resolve("self"));
    Optional<Mount> mounted = now.at(directory);
    return mounted.isPresent()
        ? judge(call, p, now, mounted.get())
        : AgentResult.failed("mount(8) succeeded, but nothing is mounted on " + directory);
  }

  @Override
  public boolean provesStopped() {
    return true;
  }

  @Override
  public AgentResult monitor(AgentCall call) throws InterruptedException {
    if (call.parameter("device").isEmpty()) {
      return withMounts(mounts -> look(call, mounts));
    }
    FilesystemParameters p = FilesystemParameters.of(call);
    return withMounts(mounts -> {
      Optional<Mount> mount = mounts.at(real(p.directory(), mounts));
      return mount.isEmpty() ? gone(call, mounts) : judge(call, p, mounts, mount.get());
    });
  }

  /** The monitor for a resource of which only the directory is known. */
  private AgentResult look(AgentCall call, Mounts mounts) throws IOException, InterruptedException {
    Optional<Mount> mount = mounts.at(real(directory(call), mounts));
    mount.ifPresent(leftovers(call)::saw);
    return mount.isPresent() ? AgentResult.OK : gone(call, mounts);
  }

  /** The result if nothing is mounted on the directory. A hidden mount is not a clean stop. */
  private AgentResult gone(AgentCall call, Mounts mounts) throws IOException, InterruptedException {
    return leftovers(call)
        .held(mounts)
        .<AgentResult>map(AgentResult::failed)
        .orElse(AgentResult.NOT_RUNNING);
  }

  private MountRemains leftovers(AgentCall call) {
    return new MountRemains(call, system, notes, mounting);
  }

  private static Path directory(AgentCall call) {
    return FilesystemParameters.directory(
        call.parameter(FilesystemParameters.DIRECTORY).orElse(""));
  }

  /**
   * Resolves symbolic links to get the path that the kernel reports. Never accesses the directory
   * itself if it is a mount point, because that file system may hang.
   */
  static Path real(Path directory, Mounts mounts) {
    Path named = directory;
    try {
      for (int links = 0; links <= MAX_LINKS && named.getParent() != null; links++) {
        named = named.getParent().toRealPath().resolve(String.valueOf(named.getFileName()));
        if (mounts.at(named).isPresent() || !Files.isSymbolicLink(named)) {
          return named;
        }
        named = named.resolveSibling(Files.readSymbolicLink(named)).normalize();
      }
    } catch (IOException e) {
      return named;
    }
    return named;
  }

  /** Checks that the mount matches the parameters, responds, and passes flushes on. */
  private AgentResult judge(AgentCall call, FilesystemParameters p, Mounts mounts, Mount mount)
      throws InterruptedException, IOException {
    boolean bind = FilesystemParameters.isBind(call);
    if (bind ? !isBound(p, mounts, mount) : !isDevice(call, p, mount)) {
      return AgentResult.failed("something else is mounted on the directory: " + mount);
    }
    leftovers(call).saw(mount);
    if (!bind && !mount.isOf(p.type())) {
      return AgentResult.failed(
          "the type of the mounted file system is " + mount.type() + ", not " + p.type());
    }
    if (mount.readOnly() && !p.wantsReadOnly()) {
      return AgentResult.failed(mount + " is read-only, probably after I/O errors; see dmesg");
    }
    if (mount.isOf("gfs2") && Gfs2.hasWithdrawn(mount, system)) {
      return AgentResult.failed(
          mount
              + " is in the GFS2 state 'withdrawn' after an error (see dmesg); unmount it, then run"
              + " fsck.gfs2 while no node has it mounted");
    }
    MonoTime began = call.clock().now();
    AgentResult probed = new IoProbe(call, p, probing).run(mount);
    if (probed.equals(AgentResult.OK)) {
      silentSince.remove(call.resource());
      return flushes.ensure(call, mount);
    }
    if (!(probed instanceof Ok silent && silent.degraded())) {
      return probed;
    }
    if (!p.patience(mount).isZero() && isSomebodyMissing()) {
      // No time limit applies, because I/O resumes when the lost node is confirmed off.
      silentSince.remove(call.resource());
      return new Ok(
          true, silent.reason() + "; the file system is waiting for a lost node to be fenced");
    }
    if (VmStorageFlag.isSet(call)
        && call.operation() == Operation.MONITOR
        && p.recoveryTime().isEmpty()) {
      // It is mounted and has reported no error, and a recovery would restart the VMs.
      return silent;
    }
    MonoTime earlier = silentSince.putIfAbsent(call.resource(), began);
    Duration lasted = call.clock().now().since(earlier == null ? began : earlier);
    // A restart would not help while the file system waits for the recovery of a lost node.
    return lasted.compareTo(p.patience(mount)) < 0
        ? new Ok(true, silent.reason() + "; unresponsive for " + Durations.rounded(lasted))
        : AgentResult.failed(silent.reason());
  }

  /** True if a node is lost, or if there is no leader. */
  private boolean isSomebodyMissing() {
    return !cluster.equals(ClusterView.NONE)
        && (cluster.facts().nodes().isEmpty()
            || cluster.facts().nodes().containsValue(Standing.LOST));
  }

  /** True if the mount is a bind mount of the directory in the {@code device} parameter. */
  private static boolean isBound(FilesystemParameters p, Mounts mounts, Mount mount) {
    Path shown = real(Path.of(p.device()), mounts);
    Optional<Mount> below = mounts.of(shown);
    return mount.source().equals(p.device())
        || below.isEmpty()
        || (below.get().device().equals(mount.device())
            && below
                .get()
                .root()
                .resolve(below.get().point().relativize(shown))
                .normalize()
                .equals(mount.root()));
  }

  private static boolean isDevice(AgentCall call, FilesystemParameters p, Mount mount)
      throws InterruptedException {
    if (mount.source().equals(p.device()) || !p.onBlockDevice()) {
      return mount.source().equals(p.device()) || mount.source().equals(p.device() + "/");
    }
    Optional<String> number = BlockDevice.find(call, p.device()).flatMap(BlockDevice::number);
    // A btrfs mount has its own device number, so only its source identifies the device.
    Optional<String> mounted =
        mount.device().startsWith("0:")
            ? BlockDevice.number(Path.of(mount.source()))
            : Optional.of(mount.device());
    // If the device is missing or is not a block device, there is no number to compare.
    return number.isEmpty() || number.equals(mounted);
  }

  @Override
  public AgentResult stop(AgentCall call) throws InterruptedException {
    return stop(call, false);
  }

  @Override
  public AgentResult forceStop(AgentCall call) throws InterruptedException {
    return stop(call, true);
  }

  private AgentResult stop(AgentCall call, boolean force) throws InterruptedException {
    try {
      Path directory = real(directory(call), Mounts.seenBy(proc.resolve("self")));
      boolean endUsers = endsUsers(call);
      if (call.parameter("probe").filter("write"::equals).isPresent()) {
        call.commands()
            .run(
                Tools.command("rm", "-f", "--", IoProbe.trace(directory, call).toString()),
                call.clock().now().plus(TIDY_TIME));
      }
      AgentResult result =
          new Unmounter(call, system, leftovers(call), directory, endUsers, force).run();
      silentSince.remove(call.resource());
      // Probes that are blocked on the old mount must not affect the next one.
      probing.forget(call.resource());
      return result;
    } catch (IOException e) {
      return new Unknown("cannot list the mounts: " + e.getMessage());
    }
  }

  /** Defaults to true, so that a stop works even if the other parameters are missing. */
  private static boolean endsUsers(AgentCall call) {
    try {
      return ParameterValues.of(FilesystemParameters.METADATA, call).flag("kill-processes");
    } catch (WrongParameter e) {
      return true;
    }
  }

  @Override
  public AgentResult validate(AgentCall call) throws InterruptedException {
    FilesystemParameters p = FilesystemParameters.of(call);
    return withMounts(mounts ->
        p.onBlockDevice() && BlockDevice.find(call, p.device()).isEmpty()
            ? noDevice(p)
            : AgentResult.OK);
  }
}
