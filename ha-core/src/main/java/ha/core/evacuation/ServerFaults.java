package ha.core.evacuation;

import ha.api.FailoverReadiness;
import ha.api.StatusProblem;
import ha.backup.BackupProblems;
import ha.core.api.status.EvacuationStatus;
import ha.core.api.status.HardwareProblems;
import ha.jobs.MovePlanner.ClusterFault;
import ha.model.NodeName;
import ha.model.event.GuestEvents;
import ha.model.job.FaultId;
import ha.model.message.Code;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Selects the problems that can stop patch day: every error, every warning that names a node, and
 * every failover that would fail. A new kind of problem is included automatically.
 */
final class ServerFaults {
  private static final Code AT_RISK = new Code("failover-at-risk");

  /** These can outlast the reboot of a healthy server. */
  private static final List<Class<? extends ProblemKind>> HARMLESS =
      List.of(
          // Patch day itself delays the backups.
          BackupProblems.BackupMissed.class,
          BackupProblems.LastBackupFailed.class,
          // A BMC that was busy during the boot may be left alone for half an hour.
          HardwareProblems.HardwareUnreadable.class,
          // These follow the VMs. The hardware fault is a problem of its own.
          EvacuationStatus.EvacuationPending.class,
          EvacuationStatus.EvacuationNoTarget.class,
          EvacuationStatus.EvacuationBlocked.class,
          EvacuationStatus.EvacuationHold.class,
          // This is a notice about a past stop.
          GuestEvents.VmForcedOff.class);

  private ServerFaults() {}

  static List<ClusterFault> among(
      List<StatusProblem> problems, List<FailoverReadiness.PredictedLoss> risks) {
    return Stream.concat(
            problems.stream()
                .filter(one -> one.node().isPresent() || one.severity() == Problem.Severity.ERROR)
                .filter(one -> HARMLESS.stream().noneMatch(one::is))
                .map(ServerFaults::ofProblem),
            risks.stream().map(ServerFaults::ofRisk))
        .toList();
  }

  private static ClusterFault ofProblem(StatusProblem problem) {
    // A resource takes its problem along, and each leader names the other end of a link.
    Optional<NodeName> node =
        problem
            .node()
            .filter(_ -> problem.resource().isEmpty() && !problem.fields().containsKey("link"));
    return new ClusterFault(
        new FaultId(problem.code().orElseThrow(), problem.resource(), node, problem.subject()),
        problem.text());
  }

  private static ClusterFault ofRisk(FailoverReadiness.PredictedLoss loss) {
    return new ClusterFault(
        new FaultId(AT_RISK, Optional.empty(), Optional.of(loss.node()), Optional.empty()),
        loss.text());
  }
}
