package ha.setup.doctor;

import static ha.api.DoctorFinding.notChecked;
import static ha.api.DoctorFinding.warning;

import ha.api.ApiError;
import ha.api.ClusterStatus;
import ha.api.DoctorFinding;
import ha.api.DoctorFinding.Grade;
import ha.api.FailoverReadiness;
import ha.api.FenceIdentity;
import ha.api.NodeStatus;
import ha.api.NodeStatus.FenceDeviceStatus;
import ha.api.StatusProblem;
import ha.api.VerdictCode;
import ha.model.NodeName;
import ha.model.message.Coded;
import ha.model.message.Fix;
import ha.model.plan.Problem;
import ha.model.yaml.syntax.Finding;
import ha.model.yaml.syntax.FindingCode;
import ha.setup.preflight.SetupCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The findings that follow from the cluster status and the configuration. */
final class ClusterDiagnosis {
  private final ClusterStatus status;
  private final List<DoctorFinding> found = new ArrayList<>();

  private ClusterDiagnosis(ClusterStatus status) {
    this.status = status;
  }

  static List<DoctorFinding> of(DoctorFacts facts) {
    ClusterDiagnosis rules = new ClusterDiagnosis(facts.status());
    rules.problems();
    rules.failover();
    for (NodeStatus node : facts.status().nodes()) {
      node.fenceDevices().forEach(device -> rules.fenceDevice(node.name(), device));
    }
    configuration(facts).filter(finding -> !isAdvice(finding)).forEach(rules.found::add);
    facts
        .configuration()
        .failure()
        .ifPresent(
            error -> rules.found.add(failed(SetupCode.CHECK_SKIPPED, "the configuration", error)));
    return rules.found;
  }

  static Stream<DoctorFinding> advice(DoctorFacts facts) {
    return Stream.concat(
        facts.status().protection().stream()
            .flatMap(verdict -> verdict.advice().stream())
            .map(DoctorFinding::advice),
        configuration(facts).filter(ClusterDiagnosis::isAdvice));
  }

  private static boolean isAdvice(DoctorFinding finding) {
    return finding.code().equals(FindingCode.CONFIG_UNUSED_SCHEDULE.code());
  }

  /** The finding for a request that failed. */
  static DoctorFinding failed(Coded code, String subject, ApiError error) {
    return new DoctorFinding(
        Grade.NOT_CHECKED,
        code.code(),
        Optional.empty(),
        "cannot check " + subject + ": " + error.message(),
        error.fixes());
  }

  private void problems() {
    if (!status.quorum().held()) {
      found.add(
          DoctorFinding.of(
              Grade.CRITICAL,
              DoctorCode.CLUSTER_WITHOUT_QUORUM,
              "the cluster has no quorum",
              Fix.hactl("status")));
    }
    for (ClusterStatus.DownService down : status.down()) {
      found.add(
          DoctorFinding.of(
              Grade.CRITICAL,
              DoctorCode.SERVICE_NOT_RUNNING,
              down.text(),
              Fix.hactl("explain", down.service())));
    }
    for (StatusProblem problem : status.problems()) {
      found.add(
          new DoctorFinding(
              problem.severity() == Problem.Severity.ERROR ? Grade.CRITICAL : Grade.WARNING,
              problem.code().orElse(DoctorCode.OTHER_CLUSTER_PROBLEM.code()),
              problem.node(),
              problem.text(),
              problem.fixes()));
    }
  }

  private void failover() {
    if (status.failover().isPresent()) {
      status.failover().get().losses().forEach(this::loss);
    } else if (status.nodes().stream()
            .filter(node -> !status.witnesses().contains(node.name()))
            .count()
        > 1) {
      found.add(
          notChecked(
              VerdictCode.FAILOVER_NOT_CHECKED,
              "cannot check the spare capacity: the cluster has no current failover prediction"));
    }
  }

  private void loss(FailoverReadiness.PredictedLoss loss) {
    switch (loss.verdict()) {
      case READY -> {}
      case UNKNOWN ->
          found.add(
              notChecked(
                      VerdictCode.FAILOVER_NOT_CHECKED,
                      loss.text(),
                      Fix.hactl("config", "edit")
                          .after(
                              "check that the hypervisor responds, or set the memory under"
                                  + " 'utilization'"))
                  .on(loss.node()));
      case AT_RISK ->
          found.add(
              warning(
                      VerdictCode.FAILOVER_AT_RISK,
                      loss.text(),
                      Fix.advice(
                          "fix the cause, or give resources that may stay down a negative"
                              + " priority"))
                  .on(loss.node()));
    }
  }

  /** These findings affect the exit code. */
  private void fenceDevice(NodeName node, FenceDeviceStatus device) {
    Fix test = Fix.hactl("fence", "test", node);
    if (device.state() == NodeStatus.CheckState.UNCHECKED) {
      found.add(
          notChecked(
                  SetupCode.CHECK_SKIPPED,
                  "no other node has checked the fence device " + device.id() + " yet",
                  test)
              .on(node));
    }
    if (device.proof().compareTo(FenceIdentity.Proof.REAL_FENCE) < 0) {
      boolean timed = device.identity().flatMap(FenceIdentity::latency).isPresent();
      found.add(
          warning(
                  VerdictCode.FENCING_NOT_TESTED,
                  "the fence device "
                      + device.id()
                      + " has not been tested with a power cycle"
                      + (timed ? "" : ", and its power-off latency is unknown"),
                  test.with("--power-cycle").after("in a maintenance window, run on another node"))
              .on(node));
    }
  }

  private static Stream<DoctorFinding> configuration(DoctorFacts facts) {
    return facts.configuration().done().stream()
        .flatMap(List::stream)
        .map(ClusterDiagnosis::configuration);
  }

  private static DoctorFinding configuration(Finding finding) {
    String fix =
        finding.fix().isEmpty() && !finding.expected().isEmpty()
            ? "expected " + finding.expected()
            : finding.fix();
    int line = finding.position().line();
    return new DoctorFinding(
        finding.severity() == Finding.Severity.ERROR ? Grade.CRITICAL : Grade.WARNING,
        finding.code().orElse(DoctorCode.OTHER_CLUSTER_PROBLEM.code()),
        Optional.empty(),
        "configuration" + (line > 0 ? ", line " + line : "") + ": " + finding.message(),
        List.of(Fix.advice(fix)));
  }
}
