package ha.core.api.verdict;

import ha.api.ClusterStatus;
import ha.api.ResourceStatus;
import ha.api.StatusProblem;
import ha.api.VerdictCode;
import ha.api.VerdictQuestion;
import ha.api.VerdictReason;
import ha.backup.BackupProblems;
import ha.core.api.status.DrbdadmFails;
import ha.core.api.view.ApiView;
import ha.core.api.whatif.PredictedMove;
import ha.core.controller.state.HostProblem;
import ha.core.controller.state.IndexedDefinitions;
import ha.core.controller.state.PendingHostChecks;
import ha.core.controller.state.VerdictEffect.AffectedSide;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.ledger.ClusterUplinks;
import ha.model.volume.DrbdToolFault;
import ha.model.yaml.check.ResourceDependencies;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One VM with the facts from which its verdict follows. */
record JudgedVm(
    ApiView view,
    ClusterStatus status,
    ResourceDependencies dependencies,
    ClusterUplinks uplinks,
    Primitive resource,
    ResourceStatus state) {
  static List<JudgedVm> all(ApiView view, ClusterStatus status) {
    List<ResourceStatus> vms = status.vms();
    if (vms.isEmpty()) {
      return List.of();
    }
    Definitions definitions = view.definitions().orElseThrow();
    var dependencies = new ResourceDependencies(definitions);
    var indexed = new IndexedDefinitions(definitions);
    ClusterUplinks uplinks = ClusterUplinks.of(view.record());
    return vms.stream()
        .flatMap(state ->
            indexed
                .primitive(state.id())
                .map(vm -> new JudgedVm(view, status, dependencies, uplinks, vm, state))
                .stream())
        .toList();
  }

  ResourceId name() {
    return resource.id();
  }

  Definitions definitions() {
    return view.definitions().orElseThrow();
  }

  Optional<NodeName> node() {
    return state.activeNode();
  }

  /** The other servers that are online and not in standby. */
  List<NodeName> spares() {
    return status.onlineServers().stream()
        .filter(other ->
            !node().equals(Optional.of(other)) && !status.node(other).orElseThrow().standby())
        .toList();
  }

  /** The scheduler's choice, or else all spare servers. */
  List<NodeName> targets(Optional<PredictedMove> move) {
    return move.flatMap(PredictedMove::target).map(List::of).orElseGet(this::spares);
  }

  /** Empty if the VM has started or moved since the prediction. */
  Optional<PredictedMove> predicted(Map<ResourceId, PredictedMove> moves) {
    return Optional.ofNullable(moves.get(name()))
        .filter(move -> node().equals(Optional.of(move.source())));
  }

  boolean needs(ResourceId other) {
    return other.equals(name())
        || (status.resource(other).isPresent() && dependencies.dependsOn(name(), other));
  }

  /** The problems among {@code effects} that affect this answer. */
  List<VerdictReason> problems(
      VerdictQuestion question,
      List<ProblemEffects.ProblemEffect> effects,
      List<NodeName> targets) {
    return effects.stream()
        .filter(effect -> effect.question() == question)
        .flatMap(effect ->
            status.problems().stream()
                .filter(problem -> problem.code().equals(Optional.of(effect.code())))
                .filter(problem ->
                    problem.node().stream().allMatch(on -> isOn(effect.side(), on, targets))))
        .filter(this::isAffectedBy)
        .map(ProblemEffects::reason)
        .toList();
  }

  /** A reason for each server on which a check that affects this answer has no result. */
  List<VerdictReason> pendingChecks(VerdictQuestion question, List<NodeName> targets) {
    if (view.format() < PendingHostChecks.FORMAT) {
      return List.of();
    }
    List<VerdictReason> reasons = new ArrayList<>();
    view.reports()
        .forEach((server, report) -> {
          List<String> checks =
              PendingHostChecks.in(report.attributes()).kinds().stream()
                  .filter(kind ->
                      kind.effects().stream()
                          .anyMatch(effect ->
                              effect.question() == question
                                  && isOn(effect.side(), server, targets)))
                  .map(HostProblem.Kind::key)
                  .toList();
          if (!checks.isEmpty()) {
            reasons.add(
                VerdictCode.CHECK_PENDING.reason(
                    server,
                    server + " has not finished its host checks: " + Phrases.list(checks),
                    MoveAnswers.WAIT));
          }
        });
    return List.copyOf(reasons);
  }

  private boolean isOn(AffectedSide side, NodeName server, List<NodeName> targets) {
    boolean source = node().equals(Optional.of(server));
    return switch (side) {
      case SOURCE -> source;
      case TARGET -> targets.contains(server);
      case EITHER -> source || targets.contains(server);
    };
  }

  private boolean isAffectedBy(StatusProblem problem) {
    if (problem.is(DrbdadmFails.class)) {
      return DrbdToolFault.on(problem.node().orElseThrow(), view.record().attributes()).stream()
          .anyMatch(fault -> needs(new ResourceId(fault.resource())));
    }
    // Without a resource, these are about a server's own files.
    return problem
        .resource()
        .map(this::needs)
        .orElse(
            !problem.is(BackupProblems.BackupMissed.class)
                && !problem.is(BackupProblems.LastBackupFailed.class)
                && !problem.is(BackupProblems.RestoreTestFailed.class));
  }
}
