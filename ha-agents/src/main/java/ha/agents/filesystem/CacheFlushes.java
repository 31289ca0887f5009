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
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the barriers of a mount on. Without them, fsync(2) sends no flush to the disk, and a power
 * loss loses acknowledged writes (S15). OCFS2 has them off by default.
 */
final class CacheFlushes {
  private static final Logger LOG = LoggerFactory.getLogger(CacheFlushes.class);
  private static final String OCFS2_BARRIER = "barrier=1";

  private final ClusterView cluster;
  private final Path proc;
  private final UnkillableProcesses remounting;

  CacheFlushes(ClusterView cluster, Path proc) {
    this.cluster = cluster;
    this.proc = proc;
    this.remounting = new UnkillableProcesses(new ProcFs(proc));
  }

  /**
   * The options for a new mount. They rely on the default where that is safe, because GFS2 in Linux
   * 6.12 swaps the meanings of {@code barrier} and {@code nobarrier}.
   */
  static List<String> mountOptions(String type, List<String> configured) {
    return Stream.concat(
            configured.stream().filter(option -> !option.matches("(no)?barrier(=.*)?")),
            Stream.of(OCFS2_BARRIER).filter(_ -> type.equals("ocfs2")))
        .toList();
  }

  /**
   * Remounts a responsive file system whose barriers are off. The result is at worst degraded,
   * because a recovery would restart the VMs.
   */
  AgentResult ensure(AgentCall call, Mount mount) throws InterruptedException, IOException {
    AgentResult result = repair(call, mount);
    new FlushReport(cluster, call)
        .set(Optional.of(result.reason()).filter(_ -> !result.equals(AgentResult.OK)));
    return result;
  }

  private AgentResult repair(AgentCall call, Mount mount) throws InterruptedException, IOException {
    if (hasBarriers(mount) || mount.readOnly() || FilesystemParameters.isBind(call)) {
      return AgentResult.OK;
    }
    Optional<String> obstacle = obstacle(call, mount);
    String why = obstacle.isPresent() ? obstacle.get() : remount(call, mount);
    if (Mounts.seenBy(proc.resolve("self"))
        .at(mount.point())
        .filter(CacheFlushes::hasBarriers)
        .isPresent()) {
      LOG.info("Remounted {} with barriers, so that flushes reach the disk", mount);
      return AgentResult.OK;
    }
    return new Ok(
        true,
        "%s is mounted without barriers, so a power loss can lose flushed writes; %s"
            .formatted(mount.point(), why));
  }

  private static boolean hasBarriers(Mount mount) {
    return mount.isOf("ocfs2")
        ? mount.options().contains(OCFS2_BARRIER)
        : !mount.options().contains("nobarrier");
  }

  private Optional<String> obstacle(AgentCall call, Mount mount) throws IOException {
    if (mount.isOf("gfs2")) {
      return Optional.of("put this node into standby and back, so that it mounts GFS2 again");
    }
    // A probe also runs while the whole cluster is in maintenance mode.
    if (call.operation() != Operation.START
        && (!MonitorRounds.includes(call) || cluster.isUnmanaged(call.resource()))) {
      return Optional.of("the next monitor outside maintenance mode remounts it");
    }
    return remounting.of(call.resource()).map(blocked -> "a remount is blocked: " + blocked);
  }

  /** Returns the explanation for the case that the barriers are still off. */
  private String remount(AgentCall call, Mount mount) throws InterruptedException {
    // A remount resets the options that it does not repeat, and /etc/fstab may have other ones.
    Command command =
        Tools.command(
            "mount",
            "--options-source=mtab",
            "-o",
            "remount," + (mount.isOf("ocfs2") ? OCFS2_BARRIER : "barrier"),
            "--",
            mount.point().toString());
    CommandOutcome outcome =
        call.commands().run(command, call.clock().now().plus(call.remaining().dividedBy(2)));
    remounting.keep(call.resource(), outcome);
    AgentResult result = Tools.result(call, command, outcome);
    return "each monitor retries the remount, which "
        + (result instanceof Ok ? "had no effect" : "failed: " + result.reason());
  }
}
