package ha.core.api.status;

import ha.api.StatusProblem;
import ha.core.api.status.NodeProblems.FileDescriptorsLow;
import ha.core.api.status.NodeProblems.NotEnabledAtBoot;
import ha.core.api.status.NodeProblems.OtherHostProblem;
import ha.core.api.status.NodeProblems.StateDiskProblem;
import ha.core.api.view.ApiView;
import ha.core.controller.state.HostProblem;
import ha.model.NodeName;
import ha.model.message.Fix;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Turns the {@link HostProblem}s that nodes report into warnings of the status. */
final class HostWarnings {
  private HostWarnings() {}

  static List<StatusProblem> problems(ApiView situation) {
    List<StatusProblem> found = new ArrayList<>();
    for (var report : situation.reports().entrySet()) {
      for (var attribute : report.getValue().attributes().entrySet()) {
        if (HostProblem.isAttribute(attribute.getKey())
            && !SensorReport.isAttribute(attribute.getKey())) {
          HostProblem.read(attribute.getValue())
              .ifPresent(
                  problem -> found.add(warning(report.getKey(), attribute.getKey(), problem)));
        }
      }
    }
    return found;
  }

  private static StatusProblem warning(NodeName node, String attribute, HostProblem problem) {
    ProblemKind kind =
        Arrays.stream(HostProblem.Kind.values())
            .filter(known -> known.attribute().equals(attribute))
            .findFirst()
            .map(known -> kind(known, node, problem))
            .orElse(new OtherHostProblem(node, problem.text(), problem.next(), attribute));
    return StatusProblem.of(Problem.Severity.WARNING, node, kind)
        .withFixes(List.of(Fix.advice(problem.remedy())));
  }

  private static ProblemKind kind(HostProblem.Kind kind, NodeName node, HostProblem problem) {
    return switch (kind) {
      case STATE_DISK -> new StateDiskProblem(node, problem.text(), problem.next());
      case FILE_DESCRIPTORS -> new FileDescriptorsLow(node, problem.text(), problem.next());
      case VOLUME_FILES ->
          new NodeProblems.VolumeFilesNotRestored(node, problem.text(), problem.next());
      case MIGRATION_LOGIN ->
          new NodeProblems.MigrationLoginFailed(node, problem.text(), problem.next());
      case TEST_VM -> new NodeProblems.TestVmFailed(node, problem.text(), problem.next());
      case DRBD_SETUP -> new NodeProblems.DrbdSetupBroken(node, problem.text(), problem.next());
      case LOGICAL_VOLUMES ->
          new NodeProblems.LogicalVolumeNotFound(node, problem.text(), problem.next());
      case PEER_PORTS -> new NodeProblems.PeerPortBlocked(node, problem.text(), problem.next());
      case FREE_SPACE ->
          new NodeProblems.SystemDirectoryUnwritable(node, problem.text(), problem.next());
      case NEXT_BOOT -> new NodeProblems.NextBootAtRisk(node, problem.text(), problem.next());
      case BACKUP_ACCESS ->
          new NodeProblems.BackupAccessFailed(node, problem.text(), problem.next());
      case START_AT_BOOT -> new NotEnabledAtBoot(node, problem.text(), problem.next());
    };
  }
}
