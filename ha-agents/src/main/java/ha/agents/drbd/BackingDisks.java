package ha.agents.drbd;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentResult.Promoted;
import ha.agents.ClusterView;
import ha.agents.Operation;
import ha.agents.drbd.LastCopy.LastCopyFault;
import ha.model.ledger.OutdatedCause;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of the monitor that handles hanging and failing disks. A disk fault only degrades the
 * result: a recovery could not stop a VM that waits for its disk, and would get the node fenced.
 * Calls for different resources may run concurrently.
 */
final class BackingDisks {
  private static final Logger LOG = LoggerFactory.getLogger(BackingDisks.class);

  private final ClusterView cluster;
  private final Path system;
  private final Map<String, WatchedDisk> disks = new ConcurrentHashMap<>();

  private static final class WatchedDisk {
    final StallDetector stalls = new StallDetector();
    final LastCopy lastCopy = new LastCopy();
    Optional<LastCopyFault> fault = Optional.empty();
    String logged = "";
    int minor;
  }

  /**
   * The result of a check. Both texts are empty if the disk works.
   *
   * @param words for the replica's attribute, each with a leading space
   * @param busy whether the local disk has pending requests
   */
  record DiskReport(String words, String problem, boolean busy) {
    AgentResult addTo(AgentResult running) {
      if (problem.isEmpty()) {
        return running;
      }
      String reason = running.reason().isEmpty() ? problem : problem + "; " + running.reason();
      return running instanceof Promoted ? new Promoted(true, reason) : new Ok(true, reason);
    }
  }

  BackingDisks(ClusterView cluster, Path system) {
    this.cluster = cluster;
    this.system = system;
  }

  DiskReport check(AgentCall call, Drbd drbd, DrbdState state, boolean mayRepair)
      throws InterruptedException {
    WatchedDisk disk = disks.computeIfAbsent(state.resource(), _ -> new WatchedDisk());
    disk.minor = state.volumes().isEmpty() ? -1 : state.volumes().getFirst().minor();
    // Other operations are on the path of a failover, and probes also run in maintenance mode.
    Optional<DrbdStatistics> statistics = isRecurring(call) ? drbd.statistics() : Optional.empty();

    if (statistics.isPresent()) {
      disk.stalls.sample(statistics.get(), call.clock().now());
      if (mayRepair && isManaged(state.resource())) {
        boolean outdated = cluster.outdatedReplicas(call.resource()).containsKey(call.node());
        disk.fault =
            disk.lastCopy.recover(
                new DiskCommands(call, state.resource(), disk.minor), statistics.get(), outdated);
        if (disk.fault.equals(Optional.of(LastCopyFault.MISSED_WRITES))) {
          // The fault is reported again until the mark exists.
          var _ = cluster.markOutdated(state.resource(), call.node(), OutdatedCause.WRITES_LOST);
        }
      }
    }
    boolean busy = statistics.filter(now -> now.io().diskPending() > 0).isPresent();
    DiskReport report =
        disk.stalls
            .stall()
            .map(stall -> new DiskReport(stall.word, stall.problem, busy))
            .or(() ->
                disk.fault.map(fault -> new DiskReport(" fault=" + fault, fault.problem, busy)))
            .orElse(new DiskReport("", "", busy));
    if (!report.problem().isEmpty() && !report.problem().equals(disk.logged)) {
      LOG.warn("{}: {}", state.resource(), report.problem());
    }
    disk.logged = report.problem();
    return report;
  }

  /**
   * The result of a monitor that could not query DRBD. DRBD 8.4 runs one command at a time, so a
   * command that waits for a hanging disk blocks the queries for all resources. {@code /proc/drbd}
   * still shows the role then.
   */
  AgentResult unanswered(AgentCall call, String resource, AgentResult failure) {
    WatchedDisk disk = disks.get(resource);
    if (disk == null || !isRecurring(call) || !(failure instanceof AgentResult.TimedOut)) {
      return failure;
    }
    Matcher role =
        Pattern.compile("(?m)^ *" + disk.minor + ": cs:\\S+ ro:(Primary|Secondary)/")
            .matcher(read("/proc/drbd"));
    if (!role.find()) {
      return failure;
    }
    ReplicaAttributes.onlyRoleKnown(call, resource, role.group(1));
    String reason =
        "drbdsetup does not respond, so the replication state is unknown; a disk of this node may"
            + " hang";
    return role.group(1).equals("Primary") ? new Promoted(true, reason) : new Ok(true, reason);
  }

  /** Adds advice if a managed replica could not be brought up. */
  AgentResult withAdvice(AgentCall call, String resource, AgentResult result) {
    return result instanceof AgentResult.Failed failed && isManaged(resource)
        ? new AgentResult.Failed(
            failed.kind(),
            "%s; if the disk is missing or damaged, run: hactl volume replace-disk %s --node %s"
                .formatted(failed.reason(), resource, call.node()))
        : result;
  }

  private boolean isManaged(String resource) {
    return ManagedDrbdFile.isManaged(read(ManagedDrbdFile.path(resource)));
  }

  /** Call this when the replica is stopped. */
  void forget(String resource) {
    disks.remove(resource);
  }

  private static boolean isRecurring(AgentCall call) {
    return call.operation() == Operation.MONITOR && !call.interval().isZero();
  }

  private String read(String path) {
    try {
      return Files.readString(system.resolve(path.substring(1)), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return "";
    }
  }
}
