package ha.agents.filesystem;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Ok;
import ha.agents.ClusterView;
import ha.agents.MonitorRounds;
import ha.agents.Operation;
import ha.agents.Tools;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.command.ProcFs;
import ha.model.ResourceId;
import ha.model.system.OptionalFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Makes the writes of a VM to its disk files on GFS2 durable (S15). GFS2's fsync(2) flushes the
 * disk only if the inode has changed, which an overwrite does not always cause. A direct write to a
 * file with the attribute {@code S} bypasses the disk's cache instead. Both settings apply to files
 * that are already open. The bypass needs a device with forced unit access (FUA). Since Linux 6.11,
 * DRBD offers that only if its disk does, and this class can then only report the risk.
 *
 * <p>On OCFS2, direct writes are the unsafe ones. An open file cannot be changed there, so this
 * class only reports it; see {@link ha.host.domain.BufferedDisks}.
 */
public final class DiskFileFlushes {
  /**
   * A writable disk of a VM.
   *
   * @param direct whether the hypervisor opens it with O_DIRECT
   */
  public record GuestDisk(String path, boolean direct) {}

  /**
   * The files of a running VM. They are looked up once, because GFS2 blocks during a recovery.
   *
   * @param version the value of the definition from which they were read
   * @param onGfs2 the files on GFS2, by their real paths
   * @param marked the files that have got the attribute
   * @param directOnOcfs2 the files that need a migration or a restart
   */
  private record OpenFiles(
      Object version, Map<Path, Gfs2File> onGfs2, Set<Path> marked, List<Path> directOnOcfs2) {}

  /** {@code device} has the major and minor number of the file system. */
  private record Gfs2File(boolean direct, String device) {}

  private final ClusterView cluster;
  private final Path system;
  private final String directIoFix;
  private final UnkillableProcesses blocked;
  private final Map<ResourceId, OpenFiles> known = new ConcurrentHashMap<>();

  /**
   * @param system the host's root directory
   */
  public DiskFileFlushes(ClusterView cluster, Path system) {
    this(cluster, system, "one live migration fixes that: hactl migrate");
  }

  /** The name of the VM follows {@code directIoFix}. */
  public DiskFileFlushes(ClusterView cluster, Path system, String directIoFix) {
    this.directIoFix = directIoFix;
    this.cluster = cluster;
    this.system = system;
    this.blocked = new UnkillableProcesses(new ProcFs(system.resolve("proc")));
  }

  /**
   * Call this after each operation of a VM's agent. A problem only degrades the result.
   *
   * @param version a value that changes whenever {@code disks} may have changed
   */
  public AgentResult after(
      AgentCall call, AgentResult result, Object version, Supplier<List<GuestDisk>> disks)
      throws InterruptedException {
    boolean arrived = Set.of(Operation.START, Operation.MIGRATE_FROM).contains(call.operation());
    if (arrived) {
      known.remove(call.resource());
    }
    if (call.operation() == Operation.STOP) {
      new FlushReport(cluster, call).set(Optional.empty());
    }
    if (!(result instanceof Ok ok)
        || !(arrived || MonitorRounds.includes(call))
        || OptionalFiles.entries(system.resolve("sys/fs"), "{gfs2,ocfs2}").isEmpty()) {
      return result;
    }
    List<String> problems = new ArrayList<>();
    try {
      OpenFiles files = known.get(call.resource());
      if (files == null || !files.version().equals(version)) {
        files = find(version, disks.get());
        known.put(call.resource(), files);
      }
      for (var entry : files.onGfs2().entrySet()) {
        Path file = entry.getKey();
        protect(call, files, file, entry.getValue())
            .map(why -> "a power loss can lose flushed writes to " + file + " on GFS2: " + why)
            .ifPresent(problems::add);
      }
      for (Path file : files.directOnOcfs2()) {
        problems.add(
            "a crash can lose flushed writes to %s on OCFS2, because the VM uses direct I/O; %s %s"
                .formatted(file, directIoFix, call.resource().base()));
      }
      new FlushReport(cluster, call).set(problems.stream().findFirst());
    } catch (IOException e) {
      problems.add("cannot find the file systems of the disks: " + e);
    }
    if (problems.isEmpty()) {
      return result;
    }
    if (ok.degraded()) {
      problems.addFirst(ok.reason());
    }
    return new Ok(true, String.join("; ", problems));
  }

  private OpenFiles find(Object version, List<GuestDisk> disks) throws IOException {
    Mounts mounts = Mounts.seenBy(system.resolve("proc/self"));
    Map<Path, Gfs2File> onGfs2 = new TreeMap<>();
    List<Path> directOnOcfs2 = new ArrayList<>();
    for (GuestDisk disk : disks) {
      Path file = Path.of(disk.path()).toRealPath();
      Optional<Mount> mount = mounts.of(file);
      String type = mount.map(Mount::type).orElse("");
      if (type.equals("gfs2")) {
        onGfs2.put(file, new Gfs2File(disk.direct(), mount.orElseThrow().device()));
      } else if (type.equals("ocfs2") && disk.direct()) {
        directOnOcfs2.add(file);
      }
    }
    return new OpenFiles(version, onGfs2, ConcurrentHashMap.newKeySet(), directOnOcfs2);
  }

  /** Returns the reason if the file stays unprotected. */
  private Optional<String> protect(AgentCall call, OpenFiles files, Path file, Gfs2File open)
      throws InterruptedException, IOException {
    Path queue = system.resolve("sys/dev/block").resolve(open.device()).resolve("queue");
    if (OptionalFiles.text(queue.resolve("write_cache")).equals(Optional.of("write through"))) {
      return Optional.empty();
    }
    if (OptionalFiles.text(queue.resolve("fua")).equals(Optional.of("0"))) {
      // A buffered loop device still gets most flushes, and a direct one would get none.
      return Optional.of(
          "the disk has a volatile write cache, and no forced unit access (FUA); turn that cache"
              + " off and reboot, or use OCFS2");
    }
    List<Path> loops = new LoopsAndSwaps(call, system).loopsOf(file);
    if (loops.isEmpty() && !open.direct()) {
      return Optional.of("the VM does not use direct I/O; use cache='none', or a raw file on Xen");
    }
    List<Command> commands = new ArrayList<>();
    // Xen creates a new loop device whenever the guest reboots.
    for (Path loop : loops) {
      if (!OptionalFiles.text(loop.resolve("loop/dio")).orElse("").equals("1")) {
        commands.add(Tools.command("losetup", "--direct-io=on", "/dev/" + loop.getFileName()));
      }
    }
    if (!files.marked().contains(file)) {
      commands.add(Tools.command("chattr", "+S", file.toString()));
    }
    if (!commands.isEmpty()
        && MonitorRounds.includes(call)
        && cluster.isUnmanaged(call.resource())) {
      return Optional.of("the cluster changes nothing in maintenance mode");
    }
    for (Command command : commands) {
      Optional<String> problem = run(call, command);
      if (problem.isPresent()) {
        return problem;
      }
    }
    files.marked().add(file);
    return Optional.empty();
  }

  private Optional<String> run(AgentCall call, Command command)
      throws InterruptedException, IOException {
    Optional<String> earlier = blocked.of(call.resource());
    if (earlier.isPresent()) {
      return earlier.map(process -> "an earlier command is blocked: " + process);
    }
    CommandOutcome outcome =
        call.commands().run(command, call.clock().now().plus(call.remaining().dividedBy(2)));
    blocked.keep(call.resource(), outcome);
    AgentResult result = Tools.result(call, command, outcome);
    return result instanceof Ok ? Optional.empty() : Optional.of(result.reason());
  }
}
