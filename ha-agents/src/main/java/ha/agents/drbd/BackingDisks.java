package ha.agents.drbd;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentResult.Promoted;
import ha.agents.ClusterView;
import ha.agents.MonitorRounds;
import ha.agents.drbd.LastCopy.LastCopyFault;
import ha.host.drbd.DrbdState;
import ha.host.drbd.DrbdStatistics;
import ha.host.drbd.ProcDrbd;
import ha.model.MonoTime;
import ha.model.ledger.OutdatedCause;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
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

  /** By resource and minor. */
  private final Map<String, SortedMap<Integer, WatchedDisk>> disks = new ConcurrentHashMap<>();

  private final Set<String> hanging = ConcurrentHashMap.newKeySet();

  private static final class WatchedDisk {
    final StallDetector stalls = new StallDetector();
    final LastCopy lastCopy = new LastCopy();
    Optional<LastCopyFault> fault = Optional.empty();
    String logged = "";
  }

  /**
   * The result of a check. Both texts are empty if the disk works.
   *
   * @param words for the replica's attribute, each with a leading space
   * @param busy whether the local disk has pending requests
   */
  record DiskReport(String words, String problem, boolean busy) {
    DiskReport plus(DiskReport other) {
      return new DiskReport(
          words.contains(other.words) ? words : other.words + words,
          problem.isEmpty() ? other.problem : problem,
          busy || other.busy);
    }

    AgentResult addTo(AgentResult running) {
      if (problem.isEmpty()) {
        return running;
      }
      String reason = running.reason().isEmpty() ? problem : problem + "; " + running.reason();
      return running instanceof Promoted ? new Promoted(true, reason) : new Ok(true, reason);
    }
  }

  BackingDisks(ClusterView cluster) {
    this.cluster = cluster;
  }

  DiskReport check(AgentCall call, Drbd drbd, DrbdState state, boolean mayRepair)
      throws InterruptedException {
    SortedMap<Integer, WatchedDisk> watched =
        disks.computeIfAbsent(state.resource(), _ -> new TreeMap<>());
    watched.keySet().retainAll(state.volumes().stream().map(DrbdState.Volume::minor).toList());
    // Other operations are on the path of a failover, and probes also run in maintenance mode.
    String counters = MonitorRounds.includes(call) ? drbd.counters() : "";
    boolean repairs = mayRepair && drbd.isManaged();
    MonoTime deadline = DiskCommands.deadlineOf(call);
    List<DrbdState.Volume> failedFirst =
        state.volumes().stream()
            .sorted(Comparator.comparing(volume -> !volume.disk().equals(DrbdState.DISKLESS)))
            .toList();
    DiskReport report = new DiskReport("", "", false);
    for (DrbdState.Volume volume : failedFirst) {
      WatchedDisk disk = watched.computeIfAbsent(volume.minor(), _ -> new WatchedDisk());
      report =
          report.plus(
              checkDisk(disk, new DiskCommands(call, state, volume, deadline), counters, repairs));
    }
    noteStall(state.resource(), watched);
    return report;
  }

  /** Returns the stall of a resource. A local one outranks a wait for the peer. */
  private Optional<StallDetector.Stall> noteStall(
      String resource, SortedMap<Integer, WatchedDisk> watched) {
    Optional<StallDetector.Stall> worst =
        watched.values().stream()
            .flatMap(disk -> disk.stalls.stall().stream())
            .max(Comparator.comparing(StallDetector.Stall::isLocal));
    if (worst.filter(StallDetector.Stall::isLocal).isPresent()) {
      hanging.add(resource);
    } else {
      hanging.remove(resource);
    }
    return worst;
  }

  /** Whether any replica of this node hangs. An idle one on the same disk shows no stall. */
  boolean isAnyHanging() {
    return !hanging.isEmpty();
  }

  private DiskReport checkDisk(
      WatchedDisk disk, DiskCommands commands, String counters, boolean repairs)
      throws InterruptedException {
    AgentCall call = commands.call();
    DrbdState state = commands.state();
    Optional<DrbdStatistics> statistics =
        DrbdStatistics.parse(
            state.resource(), counters, number -> number == commands.volume().number());
    if (statistics.isPresent()) {
      disk.stalls.sample(statistics.get(), call.clock().now());
      if (repairs) {
        boolean outdated = cluster.outdatedReplicas(call.resource()).containsKey(call.node());
        disk.fault = disk.lastCopy.recover(commands, statistics.get(), outdated);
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
   * still shows the role and the counters then.
   */
  AgentResult unanswered(AgentCall call, Drbd drbd, AgentResult failure) {
    SortedMap<Integer, WatchedDisk> watched = disks.get(drbd.name());
    if (watched == null
        || !MonitorRounds.includes(call)
        || !(failure instanceof AgentResult.TimedOut)) {
      return failure;
    }
    ProcDrbd proc = drbd.proc();
    List<String> roles =
        watched.keySet().stream().flatMap(minor -> proc.role(minor).stream()).toList();
    if (roles.isEmpty()) {
      return failure;
    }
    boolean primary = roles.contains("Primary");
    watched.forEach((minor, disk) ->
        proc.io(minor)
            .ifPresent(io -> disk.stalls.sample(io, proc.isSuspended(minor), call.clock().now())));
    String stall = noteStall(drbd.name(), watched).map(known -> known.word).orElse("");
    ReplicaAttributes.onlyRoleKnown(call, drbd.name(), primary ? "Primary" : "Secondary", stall);
    String reason =
        "drbdsetup does not respond, so the replication state is unknown; a disk of this node may"
            + " hang";
    return primary ? new Promoted(true, reason) : new Ok(true, reason);
  }

  /** Adds advice if a managed replica could not be brought up. */
  AgentResult withAdvice(AgentCall call, Drbd drbd, AgentResult result) {
    return result instanceof AgentResult.Failed failed
            && drbd.isManaged()
            && !drbd.isMisconfigured()
        ? new AgentResult.Failed(
            failed.kind(),
            "%s; if the disk is missing or damaged, and the other replica is up to date, run: hactl volume replace-disk %s --node %s"
                .formatted(failed.reason(), drbd.name(), call.node()))
        : result;
  }

  /** Call this when the replica is stopped. */
  void forget(String resource) {
    disks.remove(resource);
    hanging.remove(resource);
  }
}
