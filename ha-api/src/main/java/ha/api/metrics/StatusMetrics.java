package ha.api.metrics;

import ha.api.ClusterProtection;
import ha.api.ClusterStatus;
import ha.api.FailoverReadiness;
import ha.api.ResourceStatus;
import ha.api.StatusProblem;
import ha.api.VerdictAnswer;
import ha.api.VerdictResult;
import ha.api.VmVerdict;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.plan.Problem.Severity;
import java.util.Locale;

/** Status metrics that have no equivalent in ha_cluster_exporter. */
final class StatusMetrics {
  private StatusMetrics() {}

  static void add(ClusterStatus status, MetricFamilies families) {
    families
        .gauge(
            "had_view_of_leader",
            "1 if the metrics show the leader's view; 0 if this node has no leader.")
        .add(status.leader().isPresent());
    MetricFamily versions =
        families.gauge("had_build_info", "Version of the node's daemon; the value is always 1.");
    status
        .nodes()
        .forEach(node ->
            node.version()
                .filter(version -> !version.isEmpty())
                .ifPresent(v -> versions.add(1, "node", node.name().value(), "version", v)));
    families
        .gauge("had_settled", "1 if no action is planned or in progress.")
        .add(status.settled());
    families
        .gauge(
            "had_actions_pending",
            "Number of resource operations and fencing operations in progress.")
        .add(pending(status));
    MetricFamily problems =
        families.gauge("had_problems", "Number of problems that 'hactl status' shows.");
    for (Severity severity : Severity.values()) {
      problems.add(
          status.problems().stream().map(StatusProblem::severity).filter(severity::equals).count(),
          "severity",
          severity.name().toLowerCase(Locale.ROOT));
    }
    MetricFamily byCode =
        families.gauge(
            "had_problem", "A problem that 'hactl status' shows; the value is always 1.");
    status.problems().forEach(problem -> problem(problem, byCode));
    MetricFamily down =
        families.gauge(
            "had_resource_down",
            "1 if the resource should run but is not known to run on any node.");
    status.allResources().stream()
        .filter(resource -> !resource.instances().isEmpty())
        .forEach(resource -> down.add(isDown(resource), "resource", name(resource)));
    MetricFamily failover =
        families.gauge(
            "had_failover_at_risk", "1 if a resource would stay down after the loss of this node.");
    status.failover().stream()
        .flatMap(readiness -> readiness.losses().stream())
        .forEach(loss ->
            failover.add(
                loss.verdict() == FailoverReadiness.Survival.AT_RISK, "node", loss.node().value()));
    MetricFamily overrides =
        families.gauge(
            "had_override_set_timestamp_seconds",
            "Time at which the active override was set, in Unix seconds.");
    status.overrides().forEach(fact -> override(fact, overrides));
    status.protection().ifPresent(verdict -> verdict(verdict, families));
  }

  private static void verdict(ClusterProtection verdict, MetricFamilies families) {
    MetricFamily results =
        families.gauge("had_vm_verdict", "1 for the current answer to this question about the VM.");
    MetricFamily checked =
        families.gauge(
            "had_vm_verdict_timestamp_seconds",
            "Time of the oldest evidence for a yes, in Unix seconds.");
    for (VmVerdict vm : verdict.vms()) {
      String name = vm.vm().value();
      for (VerdictAnswer answer : vm.answers()) {
        String question = answer.question().name().toLowerCase(Locale.ROOT);
        for (VerdictResult result : VerdictResult.values()) {
          String label = result.name().toLowerCase(Locale.ROOT);
          results.add(result == answer.result(), "vm", name, "question", question, "result", label);
        }
        answer
            .checked()
            .ifPresent(
                at -> checked.add(MetricFamilies.seconds(at), "vm", name, "question", question));
      }
    }
  }

  private static void problem(StatusProblem problem, MetricFamily family) {
    String resource = problem.resource().map(ResourceId::base).orElse("");
    String node = problem.node().map(NodeName::value).orElse("");
    problem
        .code()
        .ifPresent(code -> family.add(1, "code", code.value(), "resource", resource, "node", node));
  }

  private static long pending(ClusterStatus status) {
    long operations =
        status.allResources().stream()
            .flatMap(resource -> resource.instances().stream())
            .filter(instance -> instance.running().isPresent())
            .count();
    return operations + status.nodes().stream().filter(n -> n.pending().isPresent()).count();
  }

  private static String name(ResourceStatus resource) {
    return resource.instances().getFirst().id().base();
  }

  private static boolean isDown(ResourceStatus resource) {
    return resource.targetRole() != Role.STOPPED
        && resource.instances().stream().noneMatch(one -> one.state().runs());
  }

  private static void override(OverrideFact fact, MetricFamily overrides) {
    String key = fact.override().key();
    overrides.add(
        MetricFamilies.seconds(fact.since()),
        "kind",
        key.split("/", 2)[0],
        "override",
        key,
        "author",
        fact.author());
  }
}
